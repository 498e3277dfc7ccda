// Computes the cache keys of a run's due tasks from their name, arguments and cache version. A chunk or batch also gets
// one key for each item. The work per pass (one decide-and-write cycle of the engine) is limited, so that a large map
// cannot block the operator.
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { itemsExceedCache, type CacheLimits } from '#core/cache/cache-entry.ts';
import { cachedItemsOf } from '#core/cache/uses-cache.ts';
import type { CachePolicy } from '#core/canvas/element.ts';
import { stepAt, type MapStep, type TaskStep } from '#core/canvas/plan.ts';
import { joinListItems } from '#core/celery/values/list-parts.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
import { callOf, callWithItems, orByReference, type Call } from '#core/workflow/publish/call.ts';
import { stepMemberOfSlot } from '#core/workflow/state/expanded-map.ts';
import { groupingOf } from '#core/workflow/state/item-groups.ts';
import { slotOf } from '#core/workflow/state/layout.ts';
import { TextsLeft, type UnfetchedTexts } from '#core/workflow/state/unfetched-texts.ts';
import { itemTextsOf } from '#core/workflow/values/member-items.ts';
import { failureOfValue } from '#core/workflow/values/value-failure.ts';
import { cacheKeyOf, itemKeyOf } from '#io/cache/cache-store.ts';
import { withContentDigests } from './list-digests.ts';

/** One member of a task with `cache`. */
export interface CachedTask {
  readonly at: number;
  readonly step: TaskStep;
  readonly member: number;
  readonly policy: CachePolicy;
}

export interface Keys {
  /** Undefined if the call cannot be built. Such a task is handled like an uncached one, and fails or waits there. */
  readonly key: string | undefined;
  /**
   * For a chunk or batch: the key of each item. Its results are stored under these, and `key` only finds older entries.
   */
  readonly items?: readonly string[];
}

export interface KeyedCall extends CachedTask, Keys {}

export interface CallKeys {
  readonly calls: readonly KeyedCall[];
  /** Stored results that must be fetched before further keys can be computed. */
  readonly needs: readonly UnfetchedTexts[];
  /** Whether calls were deferred to the next pass only because of the limit per pass. */
  readonly hasMore: boolean;
}

/** Maximum number of calls that may wait for stored results at a time. */
const maxPendingFetches = 200;

/** Approximate maximum number of keys that one pass computes or looks up. */
export const maxKeysPerPass = 2_000;

/** The keys under which the results of a call are stored. */
export function entryKeysOf({ key, items }: Keys): readonly string[] {
  return items ?? (key === undefined ? [] : [key]);
}

/** Undefined if the task of this state slot has no `cache`. */
export function cachedTaskAt({ plan, state }: RunView, at: number): CachedTask | undefined {
  const { step: index, member } = stepMemberOfSlot(state.maps, at);
  const step = stepAt(plan, index);
  return step.kind === 'Task' && step.cache !== undefined ? { at, step, member, policy: step.cache } : undefined;
}

/** Computes the keys of as many of these tasks as one pass would publish, starting with the first. */
export function keysOf(view: RunView, tasks: readonly CachedTask[], bounds?: CacheLimits): CallKeys {
  const [calls, needs]: [KeyedCall[], UnfetchedTexts[]] = [[], []];
  let [length, count] = [0, 0];
  for (const task of tasks) {
    if (needs.length >= maxPendingFetches) break;
    if (length > limits.publishedBytesPerCall || count >= maxKeysPerPass) return { calls, needs, hasMore: true };
    try {
      const { keys, characters } = keysOfTask(view, task, bounds);
      calls.push({ ...task, ...keys });
      [length, count] = [length + characters, count + (keys.items?.length ?? 0)];
    } catch (error) {
      if (error instanceof TextsLeft) needs.push(error);
      else if (failureOfValue(error) === undefined) throw error;
      else calls.push({ ...task, key: undefined });
    }
  }
  return { calls, needs, hasMore: false };
}

export interface ComputedKeys {
  readonly keys: Keys;
  /** The length of the texts that were read to compute the keys. */
  readonly characters: number;
}

function keysOfTask(view: RunView, task: CachedTask, bounds: CacheLimits | undefined): ComputedKeys {
  const { step, member } = task;
  const map = cachedItemsOf(view.plan, step.map);
  if (map !== undefined && !itemsExceedCache(fullMembersOf(view, map.map, member), map.map.chunk ?? 1, bounds))
    return keysOfItems(view, task, itemTextsOf(view, map.map, member));
  const due = callOf(view, step, member, noOutcome);
  return due.form === 'Plain' ? keysOfCall(view, due.call, task) : { keys: { key: undefined }, characters: 0 };
}

/** How many members a map would have without groups, as `ItemSorter` counted them. */
function fullMembersOf({ plan, state }: RunView, map: MapStep, member: number): number {
  const expanded = state.maps.get(slotOf(plan, state.maps, map.index, member));
  const lacking = groupingOf(map, expanded)?.shortMembers.reduce((sum, each) => sum + each.lacking, 0) ?? 0;
  return (expanded?.count ?? 0) - Math.floor(lacking / (map.chunk ?? 1));
}

/** The keys of a chunk or batch with these items. Its map need not have begun. Throws as `callOf` does. */
export function keysOfItems(view: RunView, task: Omit<CachedTask, 'at'>, items: readonly JsonText[]): ComputedKeys {
  const keysWith = (some: readonly JsonText[]): ComputedKeys => {
    const make = (each: RunView): Call => callWithItems(each, task.step, task.member, joinListItems(some));
    return keysOfCall(view, view.state.hasValueStore === true ? orByReference(view, make) : make(view), task);
  };
  const { keys, characters } = keysWith(items);
  const empty = keys.key === undefined ? undefined : keysWith([]).keys.key;
  if (empty === undefined) return { keys, characters };
  return { keys: { ...keys, items: items.map((item) => itemKeyOf(empty, item)) }, characters };
}

function keysOfCall({ state }: RunView, call: Call, { policy, step }: Omit<CachedTask, 'at'>): ComputedKeys {
  const characters = call.args.reduce((sum, text) => sum + text.length, call.kwargs.length);
  return { keys: { key: cacheKeyOf(withContentDigests(state, call), policy.version, step.binary) }, characters };
}

function noOutcome(): never {
  throw new RangeError('a task in a finally handler cannot be cached');
}
