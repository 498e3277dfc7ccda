// Produces raw DEFLATE data with little overhead for short texts, such as stored canvases and run details.
import { deflateRawSync } from 'node:zlib';

const shortTextLength = 4_096;
/** With its default settings zlib first clears 256 KiB, which takes longer than compressing a short text. */
const shortTextOptions = { windowBits: 12, memLevel: 3, chunkSize: 2_048 } as const;

/** Compresses for `inflateRawSync`. */
export function deflate(text: string): Buffer {
  return deflateRawSync(text, text.length <= shortTextLength ? shortTextOptions : {});
}

/** Wraps a text of less than 64 KiB so that `inflateRawSync` reads it, without compressing it (RFC 1951, 3.2.4). */
export function storedBlock(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const block = Buffer.allocUnsafe(5 + length);
  block[0] = 1;
  block.writeUInt16LE(length, 1);
  block.writeUInt16LE(0xffff - length, 3);
  block.write(text, 5);
  return block;
}
