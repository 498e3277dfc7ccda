import { MemoryTraffic } from '#io/brokers/memory/memory-traffic.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import { withQueueWeights } from './queue-weights.ts';

/** Planted bugs, which the simulation must detect, in how workers choose among their queues by `weight`. */
export const weightBugs: Readonly<Record<string, PlantedBug>> = {
  firstQueueFirst: {
    what: 'workers search their queues in one order, so that the last one starves',
    within: 10,
    options: {
      kinds: [],
      pools: true,
      swarm: withWork([1, 3]),
      spoil: () => patchMethod(MemoryTraffic.prototype, 'inOrder', () => (queues) => queues),
    },
  },
  lightestFirst: {
    what: 'weights are read the wrong way round',
    within: 10,
    options: {
      kinds: [],
      pools: true,
      swarm: withWork([3, 1]),
      spoil: () =>
        patchMethod(
          MemoryTraffic.prototype,
          'inOrder',
          (inOrder) =>
            function (this: MemoryTraffic, queues, draw) {
              return inOrder.call(this, queues, draw).toReversed();
            },
        ),
    },
  },
};

/** All queues have work for a long time, and a single pod does it. */
function withWork(weights: readonly number[]): (drawn: SwarmConfig) => SwarmConfig {
  return (drawn) => {
    const few = { concurrency: 1, minReplicas: 1, maxReplicas: 1, edits: 0, pause: undefined, limits: undefined };
    const pool = drawn.pool && { ...drawn.pool, ...few, rolloutAtMs: undefined };
    const undisturbed = { deletes: 0, cancels: 0, suspends: 0, deadlines: 0, queueComesLate: false };
    const size = { ...drawn.size, wide: 80, timers: 0, failing: 0 };
    return withQueueWeights({ ...drawn, ...undisturbed, pool, taskMs: 100, size }, weights);
  };
}
