// Looks up what the task result cache has for the unfinished steps of a run, and for how long. Predictive scaling
// (`startAhead`) uses this to avoid starting pods for steps that will be cache hits.
import type { CacheEntryMetadata } from '#core/tasks/cache/cache-entry.ts';
import { argumentSourcesOf } from '#core/tasks/cache/call-sources.ts';
import { acceptsRelease } from '#core/tasks/cache/entry-release.ts';
import type { CacheOutlook } from '#core/pools/scaling/ahead/expected-cache-miss.ts';
import { isDone, isOver } from '#core/runs/workflow/evaluate/element-state.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { outermostOf } from '#core/runs/canvas/prerequisites.ts';
import { keysOf, type CachedTask, type KeyedRun } from '../engine/cache/call-keys.ts';
import { servingCodeOf } from '../engine/cache/usable-entries.ts';
import type { RunsCache } from '../engine/ports/run-ports.ts';

/** Maximum number of unfinished cached steps that are looked up per run. */
const maxSteps = 100;

/** Returns the outlook of each unfinished cached step. Throws if the cache does. */
export async function cacheOutlooksOf(run: KeyedRun, cache: RunsCache): Promise<ReadonlyMap<number, CacheOutlook>> {
  const { view } = run;
  const tasks = unfinishedCachedTasks(view)
    .slice(0, maxSteps)
    .map((task) => ({ ...task, route: run.routeOf(task.at) }));
  const { calls } = keysOf(
    run,
    tasks.filter((task) => hasKnownArguments(view, task)),
  );
  const keys = new Map(calls.map(({ at, key }) => [at, key]));
  const queries = tasks.map(({ at, step, policy }) => ({
    task: step.task,
    version: policy.version,
    key: keys.get(at),
  }));
  const entries = queries.length === 0 ? [] : await cache.store.peek(queries);
  const codes = await Promise.all(tasks.map(({ route }) => servingCodeOf(cache, route)));
  return new Map(
    tasks.map((task, index) => {
      const untilMs = usableUntilMs(task, entries[index], codes[index]?.release);
      return [task.at, { untilMs, isExact: keys.get(task.at) !== undefined }];
    }),
  );
}

function unfinishedCachedTasks({ plan, evaluation }: RunView): readonly Omit<CachedTask, 'route'>[] {
  return plan.steps.flatMap((step) => {
    if (step.kind !== 'Task' || step.cache === undefined) return [];
    const isOpen = !isOver(evaluation.states[outermostOf(plan, step).index] ?? 'Waiting');
    return isOpen ? [{ at: step.index, step, member: 0, policy: step.cache }] : [];
  });
}

/** Whether a step makes a single call whose arguments are all known. */
function hasKnownArguments({ plan, evaluation }: RunView, { step }: CachedTask): boolean {
  return step.map === -1 && argumentSourcesOf(plan, step).every((each) => isDone(evaluation.states[each] ?? 'Waiting'));
}

function usableUntilMs(
  { policy }: CachedTask,
  entry: CacheEntryMetadata | undefined,
  release: string | undefined,
): number {
  if (entry === undefined || !acceptsRelease(policy, entry.origin, release)) return -Infinity;
  return Math.min(entry.expiresAtMs, entry.storedAtMs + policy.ttlMs);
}
