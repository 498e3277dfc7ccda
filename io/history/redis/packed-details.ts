import { inflateRawSync } from 'node:zlib';
import { encodePast, parseDetails, type PastDetails } from '#core/history/past-run.ts';
import { deflate, storedBlock } from '../../compression/deflate.ts';

/** Ours have a fifth of it at most. Whoever owns the Redis may have written something that unpacks to gigabytes. */
const MOST_BYTES = 1024 ** 2;

/** Compressing the details of a small run would save half a kilobyte, and cost a tenth of the run. */
const shortText = 1_500;

export function packDetails(details: PastDetails): Buffer {
  const text = encodePast(details);
  return text.length < shortText ? storedBlock(text) : deflate(text);
}

/** Details without content for anything that `packDetails` has not made. */
export function unpackDetails(packed: Buffer): PastDetails {
  try {
    return parseDetails(inflateRawSync(packed, { maxOutputLength: MOST_BYTES }).toString());
  } catch {
    return parseDetails('');
  }
}
