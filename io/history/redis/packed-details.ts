// Compresses the details of an ended run for the history in Redis, and decompresses them with a size limit.
import { inflateRawSync } from 'node:zlib';
import { encodePastRunPart, parseDetails, type PastDetails } from '#core/runs/history/past-run.ts';
import { deflate, storedBlock } from '../../compression/deflate.ts';

/**
 * Real details reach a fifth of this at most. The limit stops a decompression bomb, which the owner of the Redis could
 * write.
 */
const MAX_UNPACKED_BYTES = 1024 ** 2;

/**
 * Shorter details are stored uncompressed: compression would save half a kilobyte, and cost a tenth as much as the run
 * itself.
 */
const minCompressedLength = 1_500;

export function packDetails(details: PastDetails): Buffer {
  const text = encodePastRunPart(details);
  return text.length < minCompressedLength ? storedBlock(text) : deflate(text);
}

/** Returns empty details for anything that `packDetails` did not produce. */
export function unpackDetails(packed: Buffer): PastDetails {
  try {
    return parseDetails(inflateRawSync(packed, { maxOutputLength: MAX_UNPACKED_BYTES }).toString());
  } catch {
    return parseDetails('');
  }
}
