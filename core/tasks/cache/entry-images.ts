// Compares the container image that produced a cache entry with the images that would run the task now, so that
// status can name the results of other code.
import type { CacheOrigin } from './cache-entry.ts';

/** Placeholder for the image of an entry that records none. It cannot be a real image name. */
export const unknownImage = 'an unknown image';

/** Whether an entry was certainly produced by one of the expected images. A task that no pool runs has no image. */
function isProducedByImages({ images = [] }: CacheOrigin, expected: readonly string[]): boolean {
  return images.length === 0 ? expected.length === 0 : images.every((image) => expected.includes(image));
}

/**
 * The image that produced an entry, for display. Undefined if it is an expected image, or no expected image is known.
 */
export function otherImageOf(origin: CacheOrigin, expected: readonly string[]): string | undefined {
  if (expected.length === 0 || isProducedByImages(origin, expected)) return undefined;
  return formatOriginImages(origin) ?? unknownImage;
}

export function formatOriginImages({ images }: CacheOrigin): string | undefined {
  return images?.join(' or ');
}
