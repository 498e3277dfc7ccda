// Benchmark row `every-task`: the cost of recording every task attempt. It writes and aggregates a million attempt
// events, and measures the CPU time, the memory in Redis, and the time to query them.
import { bucketsSince } from '#core/tasks/attempts/show/show-summary.ts';
import { attemptRings, searchRing } from '#io/attempts/find-attempts.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { seedAttempts } from '../seed-attempts.ts';
import { isBaseline } from '../baseline.ts';
import type { Row } from '../row.ts';
import { formatCount, sized } from '../size.ts';

const COUNT = 1_000_000;
/** No connection has this prefix, so the benchmark's operator ignores these keys. */
const PREFIX = 'every-task:';

export const everyTaskRow: Row = {
  id: 'every-task',
  isHeavy: true,
  figures: (options) => [
    {
      key: 'fold',
      what: `${formatCount(sized(options, COUNT))} recorded tasks: processor time to write and fold one`,
      unit: 'µs',
      better: 'Lower',
    },
    {
      key: 'memory',
      what: `${formatCount(sized(options, COUNT))} recorded tasks: memory in Redis`,
      unit: 'MB',
      better: 'Lower',
    },
    {
      key: 'search',
      what: `${formatCount(sized(options, COUNT))} recorded tasks: a search that finds nothing`,
      unit: 'ms',
      better: 'Lower',
    },
    {
      key: 'counts',
      what: `${formatCount(sized(options, COUNT))} recorded tasks: reading the counts of two days`,
      unit: 'ms',
      better: 'Lower',
    },
  ],
  ours: async ({ redis: client, options }) => {
    if (isBaseline(options)) return {};
    const count = sized(options, COUNT);
    const location = { client, prefix: PREFIX, namespaceUid: 'bench' };
    const before = process.cpuUsage();
    await seedAttempts({ ...location, namespace: 'bench', count });
    const { user, system } = process.cpuUsage(before);
    const stats = new AttemptStatsStore(location);
    const all = { sinceMs: 0, untilMs: Infinity, maxMatches: 1, isWanted: () => false };
    const search = await elapsedMs(attemptRings.map((ring) => searchRing(stats, ring, all)));
    const counts = await elapsedMs(
      bucketsSince(Date.now() - 48 * 3_600_000, Date.now()).map((step) => stats.tallies(step)),
    );
    const keys = await client.keys(`${PREFIX}*`);
    const sizes = await Promise.all(keys.map((key) => client.memory('USAGE', key, 'SAMPLES', 0)));
    await client.del(keys);
    const memory = sizes.reduce((sum: number, bytes) => sum + (bytes ?? 0), 0) / 1e6;
    return { fold: (user + system) / count, memory, search, counts };
  },
};

/** The time from now until all these promises have resolved. */
async function elapsedMs(work: readonly Promise<unknown>[]): Promise<number> {
  const begunAtMs = performance.now();
  await Promise.all(work);
  return performance.now() - begunAtMs;
}
