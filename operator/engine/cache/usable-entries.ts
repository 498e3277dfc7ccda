// Reads entries from the task result cache, and filters out those that a task cannot use: too old, too large, made by
// another release, or with a large value that no longer exists.
import { chunksOf } from '#core/base/chunks.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { CacheEntry } from '#core/tasks/cache/cache-entry.ts';
import { acceptsRelease, type KnownRelease } from '#core/tasks/cache/entry-release.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { tasksReadByConditions } from '#core/runs/canvas/read-values.ts';
import { storedReferences } from '#core/celery/values/large-value.ts';
import { resultLimitOf } from '#core/runs/workflow/decide/result-limit.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { joinFor } from '#core/runs/workflow/publish/join.ts';
import { arraysOf, valuesAboveOf } from '../ports/values-above.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import { maxKeysPerPass, type CachedRoute, type CachedTask } from './call-keys.ts';

/** A cache key, and the requirements of the task that would use its entry. */
export interface CacheLookup {
  readonly key: string;
  readonly wants: EntryRequirements;
}

/** The conditions under which a task can use an entry. */
export interface EntryRequirements extends ServingCode {
  readonly maxAgeMs: number;
  /**
   * Whether the task could return this result in the current run. A condition, for example, cannot read a large value.
   */
  readonly fits: (entry: CacheEntry) => boolean;
}

/** How many large values are checked for existence concurrently. */
const valueCheckConcurrency = 32;

/** The release that would run a task, and the images of its pools. */
export interface ServingCode extends KnownRelease {
  readonly images: readonly string[];
}

export async function servingCodeOf(
  { images, releases }: CachePorts['cache'],
  route?: CachedRoute,
): Promise<ServingCode> {
  const taskQueue = route?.taskQueue;
  return { images: images?.wanted(taskQueue) ?? [], ...((await releases?.current(taskQueue)) ?? { release: '' }) };
}

export function entryRequirementsOf(
  { view }: CachingRun,
  { step, member, policy, route }: CachedTask,
  code: ServingCode,
): EntryRequirements {
  const maxBytes = resultLimitOf(view.plan, step.index, view.payloadLimits);
  const storedAbove = Math.min(valuesAboveOf(view, step, route) ?? Infinity, alsoStoredAbove(view, step, member));
  const needsPreview = mayBeBinary(view, step) && tasksReadByConditions(view.plan).has(step.index);
  const fits = ({ result, folder, largeBytes, origin }: CacheEntry): boolean => {
    if (!acceptsRelease(policy, origin, code.release)) return false;
    if (needsPreview && storedReferences(result).some(({ preview }) => preview === undefined)) return false;
    return folder === '' ? !isLongerThan(result, maxBytes) : largeBytes > storedAbove;
  };
  return { maxAgeMs: policy.ttlMs, ...code, fits };
}

/**
 * The size above which a result may go to the value store for other reasons than its route. A binary result may
 * at any size, and so may a part of a list, because that depends on the other parts.
 */
function alsoStoredAbove(view: RunView, step: TaskStep, member: number): number {
  if (mayBeBinary(view, step)) return 0;
  const join = joinFor(view, step, member);
  if (join === undefined) return Infinity;
  return tasksReadByConditions(view.plan).has(step.index) ? join.above : 0;
}

function mayBeBinary(view: RunView, step: TaskStep): boolean {
  return step.binary === true || arraysOf(view, step)?.mayStore === true;
}

/**
 * Yields the entry for each lookup in order, or undefined if it is not usable. The cache is read lazily, in batches.
 */
export async function* usableEntries(
  { identity }: CachingRun,
  lookups: readonly CacheLookup[],
  { cache }: CachePorts,
): AsyncGenerator<CacheEntry | undefined, undefined> {
  const checked = new Map<string, boolean>();
  for (let from = 0; from < lookups.length;) {
    const part = lookups.slice(from, from + maxKeysPerPass);
    const queries = part.map(({ key, wants }) => ({ key, maxAgeMs: wants.maxAgeMs }));
    const entries = await cache.store.find(queries, identity.uid);
    const missing = await missingFolders(entries, checked, cache);
    if (missing.size > 0) await cache.store.dropValues([...missing]);
    for (const [index, entry] of entries.entries())
      yield entry !== undefined && !missing.has(entry.folder) && part[index]?.wants.fits(entry) === true
        ? entry
        : undefined;
    from += entries.length;
  }
}

/**
 * Finds the folders whose values no longer exist. While the value store is unreachable, values count as present,
 * because the task could not store a new one either. `checked` memoizes the results by URL, because the items of a
 * batch share one value.
 */
async function missingFolders(
  entries: readonly (CacheEntry | undefined)[],
  checked: Map<string, boolean>,
  { hasValue }: CachePorts['cache'],
): Promise<ReadonlySet<string>> {
  const large = entries.flatMap((entry) => (entry === undefined || entry.folder === '' ? [] : [entry]));
  const folders = new Map(large.map(({ result, folder }) => [storedReferences(result)[0]?.url ?? '', folder]));
  const urls = [...folders.keys()].filter((url) => !checked.has(url));
  const check = async (url: string) => checked.set(url, await hasValue(url));
  for (const part of chunksOf(urls, valueCheckConcurrency)) {
    const outcomes = await Promise.allSettled(part.map(check));
    if (outcomes.some(({ status }) => status === 'rejected')) break;
  }
  return new Set([...folders].flatMap(([url, folder]) => (checked.get(url) === false ? [folder] : [])));
}
