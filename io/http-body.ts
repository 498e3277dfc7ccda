import type { IncomingMessage } from 'node:http';

/** Reads the body of an HTTP request or response. Throws what `tooLong` returns as soon as it exceeds `maxBytes`. */
export async function readBody(message: IncomingMessage, maxBytes: number, tooLong: () => Error): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw tooLong();
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
