// Benchmark row `step`: the latency from the end of one step of a chain to the start of the next. It is measured both
// by the tasks themselves and by a bare consumer of the queue.
import { percentile } from '../percentile.ts';
import type { Bench } from '../bench.ts';
import type { Row, Values } from '../row.ts';
import { openProbe } from '../probe.ts';
import { repeats, sized } from '../size.ts';

const chains = 60;
const warmUps = 10;
const length = 10;
const probeChains = 10;
const probeLength = 100;

export const stepRow: Row = {
  id: 'step',
  figures: () => [
    { key: 'claimable50', what: 'task end → next step claimable, p50', unit: 'ms', better: 'Lower', target: 1 },
    { key: 'claimable99', what: 'task end → next step claimable, p99', unit: 'ms', better: 'Lower', target: 10 },
    { key: 'starts50', what: 'task end → next task runs, p50', unit: 'ms', better: 'Lower' },
    { key: 'starts99', what: 'task end → next task runs, p99', unit: 'ms', better: 'Lower' },
  ],
  ours: async (bench, { measureRounds }) => {
    await measureStarts(bench, repeats(bench.options, warmUps));
    return {
      ...(await measureClaimable(bench)),
      ...(await measureRounds(() => measureStarts(bench, sized(bench.options, chains)))),
    };
  },
  peers: {
    Celery: async (peer, { measureRounds }) => {
      await peer.drive('stamped', repeats(peer.options, warmUps), length);
      return measureRounds(async () =>
        startsOf((await peer.drive<{ gaps: number[] }>('stamped', sized(peer.options, chains), length)).gaps),
      );
    },
  },
};

async function measureStarts({ feed }: Bench, count: number): Promise<Values> {
  const gaps: number[] = [];
  const chain = Array.from({ length }, () => ({ task: 'stamp' }));
  for (let index = 0; index < count; index += 1)
    gaps.push(...gapsOf((await feed.runNext('stamped', { chain })).status.result as [number, number][]));
  return startsOf(gaps);
}

function startsOf(gaps: readonly number[]): Values {
  return { starts50: percentile(gaps, 0.5), starts99: percentile(gaps, 0.99) };
}

function gapsOf(stamps: readonly (readonly [began: number, ended: number])[]): number[] {
  return stamps.slice(1).map(([began], index) => began - (stamps[index]?.[1] ?? Number.NaN));
}

/**
 * The benchmark acts as the worker: one connection pops messages and another stores results, so no worker overhead is
 * included.
 */
async function measureClaimable(bench: Bench): Promise<Values> {
  const probe = await openProbe(bench);
  try {
    for (let index = -repeats(bench.options, 2); index < sized(bench.options, probeChains); index += 1) {
      if (index === 0) probe.gapsMs.length = 0;
      const chain = Array.from({ length: Math.max(length, repeats(bench.options, probeLength)) }, () => ({
        task: 'noop',
        immutable: true,
        queue: 'probe',
      }));
      await bench.feed.runNext('probe', { chain });
    }
    return { claimable50: percentile(probe.gapsMs, 0.5), claimable99: percentile(probe.gapsMs, 0.99) };
  } finally {
    await probe.close();
  }
}
