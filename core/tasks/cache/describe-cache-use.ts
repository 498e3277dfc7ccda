// Formats the cache fields of a step's status for the CLI and the dashboard, such as "12 cached from nightly-1".
import { plainLine } from '#core/base/plain-text.ts';
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { unknownImage } from './entry-images.ts';

export type CacheFields = Pick<
  StepStatus,
  'cached' | 'cachedFrom' | 'cachedItems' | 'cachedByOtherImage' | 'otherImage' | 'waitsFor' | 'progress'
>;

/** Describes a step's cache hits and the call that it waits for. Undefined if there is neither. */
export function describeCacheUse(row: CacheFields): string | undefined {
  const parts = [
    ...(row.cached === undefined ? [] : [describeHits(row)]),
    ...(row.waitsFor === undefined ? [] : [`waiting for an identical call in ${row.waitsFor}`]),
  ];
  return parts.length === 0 ? undefined : parts.join(', ');
}

function describeHits({
  cached,
  cachedFrom,
  cachedItems,
  cachedByOtherImage,
  otherImage,
  progress,
}: CacheFields): string {
  const items = cachedItems === undefined ? '' : ` (${cachedItems} ${cachedItems === 1 ? 'item' : 'items'})`;
  const from = cachedFrom === undefined ? '' : ` from ${cachedFrom}`;
  // Only the row of a map has both hits and progress, and so needs a count.
  const count = progress === undefined ? '' : `${cached} `;
  return `${count}cached${items}${from}${describeOtherImageHits(cachedByOtherImage, otherImage)}`;
}

/** Says how many hits came from another image. Includes a leading separator, to follow the number of hits. */
export function describeOtherImageHits(count: number | undefined, image: string | undefined): string {
  if (count === undefined) return '';
  if (image === unknownImage) return `, ${count} produced by ${image}`;
  return `, ${count} produced by another image${image === undefined ? '' : ` (${plainLine(image)})`}`;
}
