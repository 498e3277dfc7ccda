// Reads the past of some tasks from the aggregated attempts in Redis, for the diagnosis of a backlog. It caches the
// minutes that have ended, so that repeated reads for the same tasks cost a few commands.
import { bucketResolutions, bucketStartOf } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import type { Tally } from '#core/tasks/attempts/aggregate/tally.ts';
import type { TaskHistory } from '#core/reports/why/backlog/task-history.ts';
import type { AttemptStatsStore } from './attempt-stats-store.ts';

const [{ stepMs, reachMs }] = bucketResolutions;

interface CachedMinutes {
  readonly minutes: TaskHistory['minutes'];
  /** The minutes from here on may have changed since they were read. */
  readonly openFromMs: number;
}

/** One instance serves one namespace. It remembers only the tasks of the latest read. */
export class TaskHistoryReader {
  #cache: ReadonlyMap<string, CachedMinutes> = new Map();

  /** Throws `BrokerUnavailable`. */
  async read(store: AttemptStatsStore, tasks: readonly string[], nowMs: number): Promise<Map<string, TaskHistory>> {
    const firstMs = bucketStartOf(nowMs - reachMs, stepMs);
    const lastMs = bucketStartOf(nowMs, stepMs);
    const fromMsOf = (task: string): number => Math.max(firstMs, this.#cache.get(task)?.openFromMs ?? 0);
    const starts = Array.from({ length: (lastMs - firstMs) / stepMs + 1 }, (_, at) => firstMs + at * stepMs);
    const readMinute = async (startMs: number): Promise<readonly [number, ReadonlyMap<string, Tally>]> => {
      const names = tasks.filter((task) => fromMsOf(task) <= startMs);
      return [startMs, await store.tallies({ stepMs, startMs }, names)];
    };
    const [profiles, read] = await Promise.all([store.read('profiles', tasks), Promise.all(starts.map(readMinute))]);
    const cache = new Map<string, CachedMinutes>();
    for (const task of tasks) {
      const known = this.#cache.get(task)?.minutes.filter(([atMs]) => atMs >= firstMs && atMs < fromMsOf(task)) ?? [];
      const fresh = read.flatMap(([startMs, tallies]) => {
        const tally = tallies.get(task);
        return tally === undefined ? [] : [[startMs, tally] as const];
      });
      cache.set(task, { minutes: [...known, ...fresh], openFromMs: lastMs - stepMs });
    }
    this.#cache = cache;
    return new Map(
      [...cache].map(([task, { minutes }]) => [task, { minutes, releases: profiles.get(task)?.releases ?? [] }]),
    );
  }
}
