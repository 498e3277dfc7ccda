// Decompresses message bodies and results in each format that Celery's kombu library supports.
import { brotliDecompressSync, unzipSync, zstdDecompressSync } from 'node:zlib';
import bunzip from 'seek-bzip';
import { unxz } from './unxz.ts';

/**
 * Limits the size of the output: a small message or result may decompress into more than the process has memory for.
 */
const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;

const initialBufferBytes = 16 * 1024;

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

/** Decompresses bzip2, one of the compressions that Celery offers. Throws if the output exceeds `maxOutputLength`. */
export function unbzip2(bytes: Buffer, { maxOutputLength }: { readonly maxOutputLength: number }): Buffer {
  let read = 0;
  let written = 0;
  let output = Buffer.alloc(initialBufferBytes);
  const readByte = (): number => {
    const byte = bytes[read];
    if (byte === undefined) throw new RangeError('the compressed data ends too early');
    read += 1;
    return byte;
  };
  const writeByte = (byte: number): void => {
    if (written === maxOutputLength) throw new RangeError(`the data is larger than ${maxOutputLength} bytes`);
    if (written === output.length) output = Buffer.concat([output], written * 2);
    output[written] = byte;
    written += 1;
  };
  bunzip.decode(Object.assign(new bunzip.Stream(), { readByte }), { writeByte });
  return output.subarray(0, written);
}
