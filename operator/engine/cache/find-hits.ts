// Looks up a run's due tasks in the result cache, so that they need not run, and stores hits as their tasks' Celery
// results.
import { defined } from '#core/base/defined.ts';
import { isoOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { CacheEntry } from '#core/tasks/cache/cache-entry.ts';
import { otherImageOf } from '#core/tasks/cache/entry-images.ts';
import { endsWithRelease, isOfRelease } from '#core/tasks/cache/entry-release.ts';
import { keepsCopy } from '#core/tasks/cache/result-copies.ts';
import { withoutMarks, hasListParts, hasReference } from '#core/celery/values/large-value.ts';
import { joinListItems } from '#core/celery/values/list-parts.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { resultLimitOf } from '#core/runs/workflow/decide/result-limit.ts';
import { taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import { maxCacheReplyBytes } from '#io/cache/cache-store.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import { entryKeysOf, type CachedTask, type Keys } from './call-keys.ts';
import type { CallWithKey } from './due-calls.ts';
import {
  usableEntries,
  entryRequirementsOf,
  servingCodeOf,
  type CacheLookup,
  type EntryRequirements,
  type ServingCode,
} from './usable-entries.ts';

/** A due task whose result is in the cache. */
export interface Hit extends CachedTask {
  readonly result: JsonText;
  /** The Workflow that produced the result, or its last item. */
  readonly workflow: string;
  /** An image that produced part of the result, and that would not run the task now. */
  readonly otherImage: string | undefined;
}

/** Looks up due tasks in the cache. Calls that are among neither the hits nor the misses must be looked up again. */
export async function findHits(
  run: CachingRun,
  calls: readonly CallWithKey[],
  ports: CachePorts,
): Promise<{ readonly hits: readonly Hit[]; readonly misses: readonly CallWithKey[]; readonly problem?: string }> {
  const requested = await withRequirements(run, calls, ports);
  const lookups = requested.flatMap(({ call, wants }) => lookupsOf(call, wants));
  const replies = usableEntries(run, lookups, ports);
  const hits: Hit[] = [];
  const misses: CallWithKey[] = [];
  let length = 0;
  for (const { call, wants } of requested) {
    if (length > maxCacheReplyBytes) break;
    const found = await resultOf(run, call, replies);
    if (found === undefined) misses.push(call);
    else hits.push(hitOf(call, found, wants));
    length += found?.result.length ?? 0;
  }
  const hindered = requested.find(({ call, wants }) => wants.problem !== undefined && endsWithRelease(call.policy));
  return { hits, misses, ...defined({ problem: hindered?.wants.problem }) };
}

async function withRequirements(run: CachingRun, calls: readonly CallWithKey[], { cache }: CachePorts) {
  const codes = new Map<string | undefined, ServingCode>();
  const requested: { call: CallWithKey; wants: EntryRequirements }[] = [];
  for (const call of calls) {
    const code = codes.get(call.route?.taskQueue) ?? (await servingCodeOf(cache, call.route));
    codes.set(call.route?.taskQueue, code);
    requested.push({ call, wants: entryRequirementsOf(run, call, code) });
  }
  return requested;
}

/** The lookups for a call: its key, or the key of each item of a chunk or batch. */
export function lookupsOf(keys: Keys, wants: EntryRequirements): readonly CacheLookup[] {
  return entryKeysOf(keys).map((key) => ({ key, wants }));
}

interface Found {
  readonly result: JsonText;
  readonly entries: readonly CacheEntry[];
}

/** Consumes the replies to `lookupsOf`. A chunk or batch is a hit only if all its items are. */
async function resultOf(
  { view }: CachingRun,
  { step, items }: CallWithKey,
  replies: ReturnType<typeof usableEntries>,
): Promise<Found | undefined> {
  if (items !== undefined)
    return listOf(items.length, resultLimitOf(view.plan, step.index, view.payloadLimits), replies);
  const entry = (await replies.next()).value;
  return entry && { result: entry.result, entries: [entry] };
}

/**
 * Joins the next `count` entries into a list. Undefined if one is missing, or if the list is longer than the task could
 * return.
 */
async function listOf(
  count: number,
  maxBytes: number,
  replies: ReturnType<typeof usableEntries>,
): Promise<Found | undefined> {
  const entries: CacheEntry[] = [];
  for (let remaining = count, length = 0; remaining > 0; remaining -= 1) {
    const entry = (await replies.next()).value;
    length += entry?.folder === '' ? entry.result.length : 0;
    if (entry !== undefined && length <= maxBytes) entries.push(entry);
  }
  if (entries.length < count) return undefined;
  const result = joinListItems(entries.map((each) => each.result));
  return isLongerThan(result, maxBytes) ? undefined : { result, entries };
}

function hitOf(
  { at, step, member, policy, route }: CachedTask,
  { result, entries }: Found,
  { images, release }: EntryRequirements,
): Hit {
  const otherImage = entries
    .filter(({ origin }) => !isOfRelease(origin, release))
    .map(({ origin }) => otherImageOf(origin, images))
    .find((each) => each !== undefined);
  return { at, step, member, policy, route, result, otherImage, workflow: entries.at(-1)?.origin.workflow ?? '' };
}

/**
 * Stores results under the ids of their tasks, as a worker would have, so that `AsyncResult` finds them until the run is
 * deleted. A list that contains slices of stored lists is skipped: no worker can return one, so it would be read back as
 * plain text.
 */
export async function storeHits(
  { identity, view }: CachingRun,
  hits: readonly Hit[],
  { results, clock }: CachePorts,
): Promise<void> {
  const dateDone = isoOf(clock.nowMs());
  const whole = hits.filter((hit) => keepsCopy(view, hit, 'Hit') && !hasListParts(hit.result));
  const writes = whole.map(({ at, step, member, result: kept }) => {
    const { attempt } = readSlot(view.state.slots, at);
    const id = taskIdOf(identity, { step: step.index, member, attempt });
    const result = { resultText: withoutMarks(kept), isReference: hasReference(kept) };
    return { id, text: encodeResultMeta({ id, status: 'SUCCESS', dateDone, ...result }) };
  });
  const expiresSeconds = view.plan.resultExpiry?.seconds;
  if (writes.length > 0) await results.store(writes.map((write) => ({ ...write, expiresSeconds })));
}
