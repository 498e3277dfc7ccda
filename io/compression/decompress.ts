// Decompresses message bodies and results in each format that Celery's kombu library supports.
import { brotliDecompressSync, unzipSync, zstdDecompressSync } from 'node:zlib';
import { unbzip2 } from './unbzip2.ts';
import { unxz } from './unxz.ts';

/**
 * Limits the size of the output: a small message or result may decompress into more than the process has memory for.
 */
const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;

type Decompress = (bytes: Buffer, options: { readonly maxOutputLength: number }) => Buffer;

/** Decompressors by kombu's names. */
const decompressors: ReadonlyMap<string, Decompress> = new Map<string, Decompress>([
  // kombu uses this name for both zlib and gzip. `unzipSync` tells them apart by their first bytes.
  ['application/x-gzip', unzipSync],
  ['application/x-bz2', unbzip2],
  ['application/x-lzma', unxz],
  ['application/x-brotli', brotliDecompressSync],
  ['application/zstd', zstdDecompressSync],
]);

/** Decompresses text that kombu compressed as this type. Returns undefined when that is not possible within `maxBytes`. */
export function decompressedText(type: string, bytes: Buffer, maxBytes = MAX_OUTPUT_BYTES): string | undefined {
  const decompress = decompressors.get(type);
  if (decompress === undefined) return undefined;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(decompress(bytes, { maxOutputLength: maxBytes }));
  } catch {
    return undefined;
  }
}
