// Computes the cache keys of a run's due tasks from their name, arguments, headers, queue and cache version. A chunk or
// batch also gets one key for each item. The work per pass (one decide-and-write cycle of the engine) is limited, so
// that a large map cannot block the operator.
import { quote } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { itemsExceedCache, type CacheLimits } from '#core/tasks/cache/cache-entry.ts';
import { cachedItemsOf } from '#core/tasks/cache/uses-cache.ts';
import type { CachePolicy } from '#core/runs/canvas/element.ts';
import { stepAt, type MapStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { joinListItems } from '#core/celery/values/list-parts.ts';
import { baggageHeader } from '#core/reports/telemetry/trace.ts';
import { isEscalated } from '#core/runs/workflow/evaluate/routing-class.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { callOf, callWithItems, orByReference, type Call } from '#core/runs/workflow/publish/call.ts';
import { clientHeadersOf } from '#core/runs/workflow/publish/headers.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { groupingOf } from '#core/runs/workflow/state/item-groups.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { retriesAt } from '#core/runs/workflow/state/slots.ts';
import { TextsLeft, type UnfetchedTexts } from '#core/runs/workflow/state/unfetched-texts.ts';
import { itemTextsOf } from '#core/runs/workflow/values/member-items.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { cacheKeyOf, itemKeyOf } from '#io/cache/cache-store.ts';
import type { Route } from '../ports/route.ts';
import type { RunSettings } from '../ports/run-settings.ts';
import { withContentDigests } from './list-digests.ts';

/** One member of a task with `cache`. */
export interface CachedTask {
  readonly at: number;
  readonly step: TaskStep;
  readonly member: number;
  readonly policy: CachePolicy;
  /** Undefined while the task has no queue. */
  readonly route: CachedRoute | undefined;
}

export type CachedRoute = Pick<Route, 'broker' | 'queue' | 'taskQueue' | 'valuesAbove'>;

/** What cache keys depend on. The run need not exist yet. */
export interface KeyedRun {
  readonly view: RunView;
  readonly settings: Pick<RunSettings, 'trace'>;
  routeOf(slot: number): CachedRoute | undefined;
}

export interface Keys {
  /** Undefined if the call cannot be built. Such a task is handled like an uncached one, and fails or waits there. */
  readonly key: string | undefined;
  /** For a chunk or batch: the key of each item. Its results are stored under these, and not under `key`. */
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

/**
 * Returns a function that finds the task of a state slot, or undefined if it has no `cache`. Use it only briefly: it
 * looks up each route once.
 */
export function cachedTaskFinder(run: KeyedRun): (at: number) => CachedTask | undefined {
  const { plan, state } = run.view;
  const routes = new Map<number, CachedRoute | undefined>();
  return (at) => {
    const { step: index, member } = stepMemberOfSlot(state.maps, at);
    const step = stepAt(plan, index);
    if (step.kind !== 'Task' || step.cache === undefined) return undefined;
    const way = isEscalated(step, retriesAt(state.slots, at)) ? index + plan.steps.length : index;
    if (!routes.has(way)) routes.set(way, run.routeOf(at));
    return { at, step, member, policy: step.cache, route: routes.get(way) };
  };
}

/** Computes the keys of as many of these tasks as one pass would publish, starting with the first. */
export function keysOf(run: KeyedRun, tasks: readonly CachedTask[], bounds?: CacheLimits): CallKeys {
  const calls: KeyedCall[] = [];
  const needs: UnfetchedTexts[] = [];
  let length = 0;
  let count = 0;
  for (const task of tasks) {
    if (needs.length >= maxPendingFetches) break;
    if (length > limits.publishedBytesPerCall || count >= maxKeysPerPass) return { calls, needs, hasMore: true };
    try {
      const { keys, characters } = keysOfTask(run, task, bounds);
      calls.push({ ...task, ...keys });
      length = length + characters;
      count = count + (keys.items?.length ?? 0);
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

function keysOfTask(run: KeyedRun, task: CachedTask, bounds: CacheLimits | undefined): ComputedKeys {
  const { view } = run;
  const { step, member } = task;
  const map = cachedItemsOf(view.plan, step.map);
  if (map !== undefined && !itemsExceedCache(fullMembersOf(view, map.map, member), map.map.chunk ?? 1, bounds))
    return keysOfItems(run, task, itemTextsOf(view, map.map, member));
  const due = callOf(view, step, member, noOutcome);
  if (due.form !== 'Plain') return { keys: { key: undefined }, characters: 0 };
  return keysOfCall(run, due.call, task, step.batch !== undefined);
}

/** How many members a map would have without groups, as `ItemSorter` counted them. */
function fullMembersOf({ plan, state }: RunView, map: MapStep, member: number): number {
  const expanded = state.maps.get(slotOf(plan, state.maps, map.index, member));
  const lacking = groupingOf(map, expanded)?.shortMembers.reduce((sum, each) => sum + each.lacking, 0) ?? 0;
  return (expanded?.count ?? 0) - Math.floor(lacking / (map.chunk ?? 1));
}

/** The keys of a chunk or batch with these items. Its map need not have begun. Throws as `callOf` does. */
export function keysOfItems(run: KeyedRun, task: Omit<CachedTask, 'at'>, items: readonly JsonText[]): ComputedKeys {
  const { view } = run;
  const keysWith = (some: readonly JsonText[]): ComputedKeys => {
    const make = (each: RunView): Call => callWithItems(each, task.step, task.member, joinListItems(some));
    return keysOfCall(run, view.state.hasValueStore === true ? orByReference(view, make) : make(view), task);
  };
  const { keys, characters } = keysWith(items);
  const empty = keys.key === undefined ? undefined : keysWith([]).keys.key;
  if (empty === undefined) return { keys, characters };
  return { keys: { ...keys, items: items.map((item) => itemKeyOf(empty, item)) }, characters };
}

function keysOfCall(
  { view, settings }: KeyedRun,
  call: Call,
  task: Omit<CachedTask, 'at'>,
  isBatch = false,
): ComputedKeys {
  const { policy, step, member, route } = task;
  const characters = call.args.reduce((sum, text) => sum + text.length, call.kwargs.length);
  if (route === undefined) return { keys: { key: undefined }, characters };
  const headers = [...clientHeadersOf(view.plan, { step: step.index, member })];
  if (settings.trace?.baggage !== undefined) headers.push([baggageHeader, quote(settings.trace.baggage)]);
  const key = cacheKeyOf(withContentDigests(view.state, call), {
    version: policy.version,
    isBinary: step.binary === true,
    isBatch,
    queue: [route.broker, route.queue],
    headers,
  });
  return { keys: { key }, characters };
}

function noOutcome(): never {
  throw new RangeError('a task in a finally handler cannot be cached');
}
