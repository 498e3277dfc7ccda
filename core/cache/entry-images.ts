// Compares the container image that produced a cache entry with the images that would run the task now, to detect
// results of other code.
import type { CacheOrigin } from './cache-entry.ts';

/** Placeholder for the image of an entry that records none. It cannot be a real image name. */
export const unknownImage = 'an unknown image';

/** Whether an entry was certainly produced by one of the expected images. A task that no pool runs has no image. */
export function isOfImages({ images = [] }: CacheOrigin, wanted: readonly string[]): boolean {
  return images.length === 0 ? wanted.length === 0 : images.every((image) => wanted.includes(image));
}

/**
 * The image that produced an entry, for display. Undefined if it is an expected image, or no expected image is known.
 */
export function otherImageOf(origin: CacheOrigin, wanted: readonly string[]): string | undefined {
  if (wanted.length === 0 || isOfImages(origin, wanted)) return undefined;
  return imageText(origin) ?? unknownImage;
}

export function imageText({ images }: CacheOrigin): string | undefined {
  return images?.join(' or ');
}
