// Passes the outcomes of tasks from the aggregator of attempt events to the controller of the pool that ran them.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { ReleaseTally, TaskProfile } from '#core/tasks/attempts/aggregate/task-profile.ts';
import type { StoredCounts } from '#core/pools/releases/release-history.ts';
import { outcomesOf, type TaskOutcome } from '#core/pools/releases/task-outcome.ts';

export interface TaskOutcomes {
  readonly outcomes: readonly TaskOutcome[];
  /** The stored counts of the task in all pools. Read only if an attempt of the task has just failed. */
  readonly stored: readonly StoredCounts[] | undefined;
}

export interface OutcomeListener {
  /** Returns whether the pool must be reconciled. */
  readonly add: (tasks: readonly TaskOutcomes[]) => boolean;
  /** The tasks that have worked on the pool's current release. */
  readonly workingTasks: () => readonly string[];
}

export class PoolOutcomes {
  readonly #listeners = new Map<string, OutcomeListener>();
  onChange: (poolKey: string) => void = () => undefined;

  listen(poolKey: string, listener: OutcomeListener): void {
    this.#listeners.set(poolKey, listener);
  }

  workingTasksOf(poolKey: string): readonly string[] {
    return this.#listeners.get(poolKey)?.workingTasks() ?? [];
  }

  forget(poolKey: string): void {
    this.#listeners.delete(poolKey);
  }

  /** Takes all attempts of one pass at once, so that no verdict rests on a part of them. */
  record(
    namespace: string,
    byName: ReadonlyMap<string, readonly EndedAttempt[]>,
    profiles: ReadonlyMap<string, TaskProfile>,
    nowMs: number,
  ): void {
    const tasks = [...byName].flatMap(([task, all]) =>
      [...Map.groupBy(all, ({ at }) => at.pool)].map(([pool, attempts]) => {
        const stored = profiles.get(task)?.releases.map(storedCountsOf);
        return { key: `${namespace}/${pool}`, outcomes: outcomesOf(task, attempts, nowMs), stored };
      }),
    );
    for (const [key, ofPool] of Map.groupBy(tasks, (each) => each.key))
      if (this.#listeners.get(key)?.add(ofPool) === true) this.onChange(key);
  }
}

function storedCountsOf({ tally, ...release }: ReleaseTally): StoredCounts {
  return { ...release, failed: tally.failed, total: tally.failed + tally.succeeded };
}
