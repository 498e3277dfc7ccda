// Benchmark row `leader`: the failover time of the operator. The leader is killed or stopped between two steps of a
// run, and the row measures how long it takes until the standby publishes the next step.
import type { Bench } from '../bench.ts';
import { ManualWorker } from '../manual-worker.ts';
import type { Row } from '../row.ts';
import { rowTimeoutMs, repeats } from '../size.ts';

const times = 3;

export const leaderRow: Row = {
  id: 'leader',
  figures: (options) => [
    {
      key: 'killed',
      what: `leader killed → next step published by the one that stood by, worst of ${repeats(options, times)}`,
      unit: 's',
      better: 'Lower',
      target: 5,
      note: 'the task ends just after; the Lease has to run out first',
    },
    {
      key: 'stopped',
      what: `leader stopped → next step published by the one that stood by, worst of ${repeats(options, times)}`,
      unit: 's',
      better: 'Lower',
      target: 0.5,
      note: 'from the signal; the task ends when the leader is gone',
    },
  ],
  ours: async (bench) => {
    const tookMs = { SIGKILL: [] as number[], SIGTERM: [] as number[] };
    for (let index = 0; index < repeats(bench.options, times); index += 1) {
      for (const signal of ['SIGKILL', 'SIGTERM'] as const) tookMs[signal].push(await failoverMs(bench, signal, index));
    }
    return { killed: Math.max(...tookMs.SIGKILL) / 1000, stopped: Math.max(...tookMs.SIGTERM) / 1000 };
  },
};

async function failoverMs(bench: Bench, signal: 'SIGKILL' | 'SIGTERM', index: number): Promise<number> {
  const { feed, operators, options, redisUrl } = bench;
  const name = `leader-${signal.toLowerCase()}-${index}`;
  const worker = new ManualWorker(redisUrl);
  try {
    await operators.startStandby();
    await feed.create(name, {
      chain: [
        { task: 'noop', queue: 'probe' },
        { task: 'noop', queue: 'probe' },
      ],
    });
    const first = await worker.claim(1, rowTimeoutMs(options));
    const startedMs = performance.now();
    await operators.stopLeader(signal);
    await worker.complete(first);
    const second = await worker.claim(1, rowTimeoutMs(options));
    const tookMs = performance.now() - startedMs;
    await worker.complete(second);
    await feed.ended(name, rowTimeoutMs(options));
    return tookMs;
  } finally {
    worker.close();
  }
}
