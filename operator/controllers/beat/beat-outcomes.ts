// Tracks whether the tasks that a pool's Celery beat sends succeed or fail, so that `status.beat` can show the entries
// that keep failing.
import {
  beatEntryRunsOf,
  mayBeEvicted,
  withDeletedRuns,
  withEndedRuns,
  withLatestRun,
  type BeatEntryRuns,
  type PendingBeatRun,
} from '#core/tasks/attempts/beat-entry-runs.ts';
import { otherTasks } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { unpackAttempts, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { defined } from '#core/base/defined.ts';
import type { BeatEntry, BeatStatus } from '#core/resources/worker-pool/beat-status.ts';
import { searchRing } from '#io/attempts/find-attempts.ts';
import type { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';

/** Maximum normal delay between the end of an attempt and its appearance in the aggregated attempt data. */
const maxAggregationDelayMs = 30_000;

/**
 * The outcomes of the tasks of one beat. It reads attempt data that is stored anyway, and only for runs whose outcome
 * is still unknown, so it adds no work for workers.
 */
export class BeatOutcomes {
  readonly #showsErrors: boolean;
  #runs: ReadonlyMap<string, BeatEntryRuns>;
  readonly #searchedUntilMs = new WeakMap<PendingBeatRun, number>();

  constructor(shown: BeatStatus | undefined, showsErrors: boolean) {
    this.#showsErrors = showsErrors;
    this.#runs = new Map(shown?.entries.map((entry) => [entry.name, beatEntryRunsOf(entry)]));
  }

  /** Looks up the outcomes of the pending runs. Throws `BrokerUnavailable`, in which case they stay pending. */
  async refresh(
    entries: readonly BeatEntry[],
    attemptStore: AttemptStatsStore,
    nowMs: number,
    deletions: Parameters<typeof withDeletedRuns>[2] = [],
  ): Promise<void> {
    const runs = new Map(
      entries.map((entry) => [
        entry.name,
        withDeletedRuns(withLatestRun(this.#runs.get(entry.name), entry), entry, deletions),
      ]),
    );
    this.#runs = runs;
    const waiting = [...runs].filter(([, { open }]) => open.length > 0);
    if (waiting.length === 0) return;
    const profiles = await attemptStore.read('profiles', [...new Set(waiting.map(([, { task }]) => task)), otherTasks]);
    const latest = new Map([...profiles].map(([task, profile]) => [task, unpackAttempts(profile.latest)]));
    const latestOf = (task: string): readonly EndedAttempt[] => latest.get(task) ?? latest.get(otherTasks) ?? [];
    const possiblyEvicted = waiting.flatMap(([, { task, open }]) =>
      open.filter((run) => mayBeEvicted(run, latestOf(task))),
    );
    const others = await this.#search(possiblyEvicted, attemptStore, nowMs);
    for (const [name, entryRuns] of waiting)
      runs.set(
        name,
        withEndedRuns(
          entryRuns,
          { latest: latestOf(entryRuns.task), others },
          { nowMs, showsErrors: this.#showsErrors },
        ),
      );
  }

  withFailing(entries: readonly BeatEntry[]): readonly BeatEntry[] {
    return entries.map((entry) => {
      const { failing, expired } = this.#runs.get(entry.name) ?? {};
      return { ...entry, ...defined({ failing, expired }) };
    });
  }

  /**
   * Searches the ring buffer of unsuccessful attempts, from which a success never evicts a failure. Each search reads
   * only the new entries.
   */
  async #search(
    runs: readonly PendingBeatRun[],
    attemptStore: AttemptStatsStore,
    nowMs: number,
  ): Promise<readonly EndedAttempt[]> {
    if (runs.length === 0) return [];
    const ids = new Set(runs.map(({ id }) => id));
    const fromMs = runs.reduce(
      (earliest, run) => Math.min(earliest, this.#searchedUntilMs.get(run) ?? run.sentAtMs),
      nowMs,
    );
    const times = { sinceMs: fromMs - maxAggregationDelayMs, untilMs: Infinity };
    const found = await searchRing(attemptStore, 'others', {
      ...times,
      maxMatches: Infinity,
      isWanted: ({ id }) => ids.has(id),
    });
    for (const run of runs) this.#searchedUntilMs.set(run, nowMs);
    return found;
  }
}
