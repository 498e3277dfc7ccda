// Records which images the steps of a run ran, from the attempts that workers report, and describes them for the
// kubectl plugin and the dashboard.
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { numberedElements, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import {
  olderReleaseCondition,
  releaseLimits,
  type RanImage,
  type RunImage,
} from '#core/resources/workflow/releases.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

/** How many characters of a release's id tell it from the others of its pool. */
const shownIdLength = 7;

export function isSameImage(one: RanImage, other: RanImage): boolean {
  return one.release === other.release && one.pool === other.pool && one.image === other.image;
}

/** Returns one entry for each release, in the order of their first mention, with the steps of all its entries. */
export function mergeImages(...lists: readonly (readonly RunImage[] | undefined)[]): RunImage[] {
  const merged: { readonly ran: RanImage; readonly steps: Set<number> }[] = [];
  for (const ran of lists.flatMap((list) => list ?? [])) {
    const known = merged.find((each) => isSameImage(each.ran, ran));
    if (known === undefined) merged.push({ ran, steps: new Set(ran.steps) });
    else for (const step of ran.steps) known.steps.add(step);
  }
  const ascending = (one: number, other: number): number => one - other;
  return merged.map(({ ran, steps }) => runImageOf(ran, [...steps].sort(ascending)));
}

/** Names each field, because the operator calls it for every step, and a spread with a further field is slow. */
export function runImageOf({ pool, image, release }: RanImage, steps: number[]): RunImage {
  return { pool, image, release, steps };
}

/** Truncates images to what is stored. */
export function storedImages(images: readonly RunImage[]): RunImage[] {
  return images.slice(0, releaseLimits.images).map(({ pool, image, release, steps }) => ({
    pool,
    image: image.slice(0, releaseLimits.imageCharacters),
    release,
    steps: steps.slice(0, limits.statusSteps),
  }));
}

/** Validates images from Redis, where others can write. */
export function parseImages(value: unknown): RunImage[] {
  const isImage = (each: Partial<RunImage> | null): each is RunImage =>
    [each?.pool, each?.image, each?.release].every((text) => typeof text === 'string') &&
    Array.isArray(each?.steps) &&
    each.steps.every((step) => Number.isSafeInteger(step) && step >= 0);
  return Array.isArray(value) ? storedImages(value.filter(isImage)) : [];
}

export function imagesOfStep(images: readonly RunImage[], step: number): RanImage[] {
  return images.flatMap(({ steps, ...ran }) => (steps.includes(step) ? [ran] : []));
}

/** Returns the images of each pool in which the steps ran on more than one release. */
export function mixedPoolsOf(images: readonly RunImage[] = []): readonly (readonly RunImage[])[] {
  const known = images.filter(({ release }) => release !== '');
  return [...Map.groupBy(known, ({ pool }) => pool).values()].filter((ofPool) =>
    ofPool.some(({ release }) => release !== ofPool[0]?.release),
  );
}

/** Adds the release to the name of an image if `all` has it in two, as after a change of `env`. */
export function imageLabel(ran: RanImage, all: readonly RanImage[]): string {
  const isAmbiguous = all.some((each) => each.pool === ran.pool && each.image === ran.image && !isSameImage(each, ran));
  return plainLine(isAmbiguous ? `${ran.image} (release ${ran.release.slice(0, shownIdLength)})` : ran.image);
}

/** Names the images of each element of a run's graph that has any, by the element's path. */
export function imageLabelsByPath(graph: GraphElement, images: readonly RunImage[]): ReadonlyMap<string, string> {
  const elements = numberedElements(graph);
  const labels = new Map<string, string>();
  for (const ran of images) {
    for (const path of new Set(ran.steps.flatMap((step) => elements[step]?.path ?? [])))
      labels.set(path, [labels.get(path) ?? [], imageLabel(ran, images)].flat().join(', '));
  }
  return labels;
}

/** Says that a run has used older pods than it waited for, or that its steps in one pool ran on several releases. */
export function releaseWarnings(
  { conditions = [], releases = [] }: Pick<WorkflowStatus, 'conditions' | 'releases'>,
  images: readonly RunImage[] = [],
): readonly string[] {
  const mixed = mixedPoolsOf(images).map((ofPool) => {
    const labels = ofPool.map((each) => imageLabel(each, ofPool)).join(', ');
    return `steps ran on ${ofPool.length} releases of WorkerPool ${plainLine(ofPool[0]?.pool ?? '')}: ${labels}`;
  });
  const older = conditions.filter(({ type }) => type === olderReleaseCondition);
  if (older.length > 0) return [...older.map(({ message }) => plainLine(message)), ...mixed];
  // A release that is undone after the run has started leaves no condition, so only the images show the older code.
  const replaced = images
    .filter((ran) => releases.some(({ pool, replaces }) => pool === ran.pool && replaces.includes(ran.release)))
    .map(
      (ran) =>
        `steps ran on an older release of WorkerPool ${plainLine(ran.pool)} than the run waited for: ` +
        imageLabel(ran, images),
    );
  return [...replaced, ...mixed];
}
