// Turns the results of succeeded tasks into entries of the result cache, and writes them to the cache store.
import { chunksOf } from '#core/base/chunks.ts';
import { sizeOfResult, type NewEntry } from '#core/cache/cache-entry.ts';
import { listItems } from '#core/celery/values/list-parts.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import type { CacheStore, CacheWriteResult } from '#io/cache/cache-store.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import { entryKeysOf, maxKeysPerPass, type KeyedCall } from './call-keys.ts';

/** The entries for the success of a call: one, or one for each item of a chunk or batch. */
export function entriesOf(
  run: CachingRun,
  call: KeyedCall,
  { result: whole, worker }: Extract<Observation, { seen: 'Succeeded' }>,
  { cache }: CachePorts,
): readonly NewEntry[] {
  const keys = entryKeysOf(call);
  const results = call.items === undefined ? [whole] : listItems(whole);
  if (results?.length !== keys.length) return [];
  const { version, ttlMs } = call.policy;
  const images = cache.images?.possible(run.routeOf(call.at)?.taskQueue, worker) ?? [];
  const made = { task: call.step.task, version, workflow: run.settings.run.name };
  const origin = images.length === 0 ? made : { ...made, images };
  return results.flatMap((result, at) => {
    const size = sizeOfResult(result);
    return size === undefined ? [] : [{ key: keys[at] ?? '', result, ttlMs, origin, ...size }];
  });
}

/** Stores entries in batches that are small enough for Redis to serve other clients in between. */
export async function storeEntries(
  store: CacheStore,
  all: readonly NewEntry[],
): Promise<CacheWriteResult & { stored: number }> {
  // If a redelivered message produced two results, the run retains the first, and so does the cache.
  const entries = [...Map.groupBy(all, ({ key }) => key).values()].flatMap(([first]) => first ?? []);
  let [refused, evicted] = [0, 0];
  for (const part of chunksOf(entries, maxKeysPerPass)) {
    const kept = await store.put(part);
    [refused, evicted] = [refused + kept.refused, evicted + kept.evicted];
  }
  return { refused, evicted, stored: entries.length - refused };
}
