import { isoOf } from '#core/base/iso-date.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { CacheEntry } from '#core/cache/cache-entry.ts';
import { describedReferences, keptReferences } from '#core/celery/large-value.ts';
import { encodeResultMeta } from '#core/celery/result-meta.ts';
import { taskIdOf } from '#core/workflow/publish/message.ts';
import { readSlot } from '#core/workflow/state/slots.ts';
import { resultLimitOf } from '#core/workflow/decide/result-limit.ts';
import { valuesAboveOf } from '../ports/values-above.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import type { CachedTask } from './call-keys.ts';

/** A due task whose result the cache has. */
export interface Hit extends CachedTask {
  readonly entry: CacheEntry;
}

type Asked = CachedTask & { readonly key: string };

/** So many large values are looked for at the same time. */
const valuesAtOnce = 32;

/** Asks the cache about due tasks. Those that are neither among the hits nor the misses have to be asked about again. */
export async function findHits(
  run: CachingRun,
  tasks: readonly Asked[],
  { cache }: CachePorts,
): Promise<{ readonly hits: readonly Hit[]; readonly misses: readonly Asked[] }> {
  const questions = tasks.map(({ key, policy }) => ({ key, maxAgeMs: policy.ttlMs }));
  const entries = await cache.store.find(questions, run.identity.uid);
  const gone = await goneFolders(entries, cache);
  if (gone.size > 0) await cache.store.dropValues([...gone]);
  const [hits, misses]: [Hit[], Asked[]] = [[], []];
  for (const [index, task] of tasks.slice(0, entries.length).entries()) {
    const entry = entries[index];
    if (entry === undefined || gone.has(entry.folder) || !fits(run, task, entry)) misses.push(task);
    else hits.push({ ...task, entry });
  }
  return { hits, misses };
}

/** Stores each result under the id of its task, as a worker would have, so that `AsyncResult` finds it. */
export async function storeHits(
  { identity, view }: CachingRun,
  hits: readonly Hit[],
  { results, clock }: CachePorts,
): Promise<void> {
  const dateDone = isoOf(clock.nowMs());
  const writes = hits.map(({ at, step, member, entry }) => {
    const { attempt } = readSlot(view.state.slots, at);
    const id = taskIdOf(identity, { step: step.index, member, attempt });
    const result = { resultText: describedReferences(entry.result), isReference: entry.folder !== '' };
    return { id, text: encodeResultMeta({ id, status: 'SUCCESS', dateDone, ...result }) };
  });
  const expiresSeconds = view.plan.resultExpiry?.seconds;
  if (writes.length > 0) await results.store(writes.map((write) => ({ ...write, expiresSeconds })));
}

/** Whether the task could return this result here and now. A condition, for example, cannot read a large value. */
function fits(run: CachingRun, { at, step }: CachedTask, { result, folder, largeBytes }: CacheEntry): boolean {
  if (folder === '') return !isLongerThan(result, resultLimitOf(run.view.plan, step.index, run.view.payloadLimits));
  return largeBytes > (valuesAboveOf(run.view, step, run.routeOf(at)) ?? Infinity);
}

/** While the value store does not answer, values count as there: the task could not store a new one either. */
async function goneFolders(
  entries: readonly (CacheEntry | undefined)[],
  { hasValue }: CachePorts['cache'],
): Promise<ReadonlySet<string>> {
  const gone = new Set<string>();
  const large = entries.flatMap((entry) => (entry === undefined || entry.folder === '' ? [] : [entry]));
  const look = async ({ result, folder }: CacheEntry): Promise<void> => {
    if (!(await hasValue(keptReferences(result)[0]?.url ?? ''))) gone.add(folder);
  };
  for (let at = 0; at < large.length; at += valuesAtOnce) {
    const answers = await Promise.allSettled(large.slice(at, at + valuesAtOnce).map(look));
    if (answers.some(({ status }) => status === 'rejected')) break;
  }
  return gone;
}
