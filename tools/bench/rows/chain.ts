// Benchmark row `chain`: the end-to-end latency of a chain of ten no-op tasks, as seen from Redis (compared with
// Celery) and from the Kubernetes API. Also measures a group of 100 followed by a reduce.
import { chainLength, chainOf, groupOf } from '../canvases.ts';
import { benchQueue, type Bench } from '../bench.ts';
import { celeryQueue } from '../celery-peer.ts';
import { median } from '../percentile.ts';
import { observedMs } from '../redis-observer.ts';
import type { Row, Values } from '../row.ts';
import { formatCount, repeats, sized } from '../size.ts';

const times = 20;
const members = 100;
const warmUps = 10;

export const chainRow: Row = {
  id: 'chain',
  figures: (options) => [
    {
      key: 'redis',
      what: `chain of ${chainLength(options)} no-ops, published → finished`,
      unit: 'ms',
      better: 'Lower',
      target: 12,
      note: "from the first message's push to the announcement of the final result, both seen by one connection; median",
    },
    {
      key: 'api',
      what: `chain of ${chainLength(options)} no-ops, POST accepted → Succeeded seen by a watch`,
      unit: 's',
      better: 'Lower',
      target: 0.15,
    },
    {
      key: 'reduce',
      what: `group of ${formatCount(sized(options, members))}, then a reduce, POST accepted → Succeeded`,
      unit: 's',
      better: 'Lower',
      target: 0.1,
    },
  ],
  ours: async (bench, { measureRounds }) => {
    await ourValues(bench, repeats(bench.options, warmUps));
    return measureRounds(() => ourValues(bench, repeats(bench.options, times)));
  },
  peers: {
    Celery: async (peer, { measureRounds }) => {
      const run = async (count: number): Promise<readonly string[]> =>
        (await peer.drive<{ ids: string[] }>('chains', repeats(peer.options, count), chainLength(peer.options))).ids;
      await run(warmUps);
      return measureRounds(async () => ({ redis: await observedMs(peer.redisUrl, celeryQueue, () => run(times)) }));
    },
  },
};

async function ourValues({ feed, options, redisUrl }: Bench, count: number): Promise<Values> {
  const apiMs: number[] = [];
  const redis = await observedMs(redisUrl, benchQueue, async () => {
    const ids: string[] = [];
    while (ids.length < count) {
      const { status, acceptedToEndMs } = await feed.runNext('chain', chainOf(chainLength(options)));
      ids.push(status.resultTaskId ?? '');
      apiMs.push(acceptedToEndMs);
    }
    return ids;
  });
  const spec = { chain: [groupOf(sized(options, members)), { task: 'count' }] };
  const reduceMs: number[] = [];
  while (reduceMs.length < count / 2) reduceMs.push((await feed.runNext('reduce', spec)).acceptedToEndMs);
  return { redis, api: median(apiMs) / 1000, reduce: median(reduceMs) / 1000 };
}
