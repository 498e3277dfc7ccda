// Reads an input file of the CLI up to a size limit, and decodes it as kubectl does.
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { Unusable } from '../exit-code.ts';
import { maxManifestBytes, tooLargeText } from './file-sizes.ts';
import type { SourceFile } from './manifest.ts';

/** Reads a file, or stdin for `-`. Throws `Unusable`. */
export async function readSource(path: string, maxBytes = maxManifestBytes): Promise<SourceFile> {
  const name = path === '-' ? 'stdin' : path;
  const bytes = await readBytes(path, maxBytes);
  if (bytes === undefined) throw new Unusable(`${name} ${tooLargeText(maxBytes)}`);
  return { name, text: decodeText(bytes) };
}

/** Returns undefined as soon as the limit is exceeded. A pipe has no known size, and may never end. */
async function readBytes(path: string, maxBytes: number): Promise<Buffer | undefined> {
  try {
    if (path !== '-' && (await stat(path)).size > maxBytes) return undefined;
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of (path === '-' ? process.stdin : createReadStream(path)) as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > maxBytes) return undefined;
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new Unusable(`there is no file ${path}`);
    if (code === 'EISDIR') throw new Unusable(`${path} is a folder; give a file`);
    throw new Unusable(`${path} cannot be read: ${message}`);
  }
}

/** Decodes UTF-8, or UTF-16 if there is a byte-order mark, as kubectl does. */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (first === 0xfe && second === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  return new TextDecoder().decode(bytes);
}
