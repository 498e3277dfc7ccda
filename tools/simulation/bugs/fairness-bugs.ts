import { RoundRobin } from '#operator/engine/backpressure/round-robin.ts';
import type { Bid } from '#operator/engine/backpressure/bid.ts';
import { QueueLimiter } from '#operator/engine/backpressure/queue-limiter.ts';
import type { PlantedBug } from './planted-bug.ts';
import { patchMethod } from './patch-method.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';

/**
 * Planted bugs, which the simulation must detect, in how runs share a queue: round-robin and priorities. Backpressure
 * has no port to wrap, so each bug patches its methods.
 */
export const fairnessBugs: Readonly<Record<string, PlantedBug>> = {
  oneFirst: {
    what: 'only whoever waits first is looked at, and nobody notes whose turn it was',
    within: 50,
    options: { kinds: [], swarm: (drawn) => withCompetingRuns(drawn, [5, 5]), spoil: oneFirst },
  },
  lessUrgentFirst: {
    what: 'priorities are read the wrong way round',
    within: 50,
    options: { kinds: [], swarm: (drawn) => withCompetingRuns(drawn, [9, 5]), spoil: lessUrgentFirst },
  },
};

function withCompetingRuns(drawn: SwarmConfig, crowd: readonly number[]): SwarmConfig {
  const size = { ...drawn.size, wide: 120 };
  return { ...drawn, crowd, size, workflows: crowd.length, taskMs: 20, deletes: 0, cancels: 0, suspends: 0 };
}

function oneFirst(): () => void {
  const undo = [
    patchMethod(RoundRobin.prototype, 'serve', () => () => undefined),
    patchMethod(
      RoundRobin.prototype,
      'first',
      (first) =>
        function (this: RoundRobin<unknown>): readonly unknown[] {
          return first.call(this, 1);
        },
    ),
  ];
  return () => {
    for (const each of undo) each();
  };
}

function lessUrgentFirst(): () => void {
  const inverted = new WeakSet<Bid>();
  return patchMethod(
    QueueLimiter.prototype,
    'request',
    (request) =>
      function (this: QueueLimiter, bid: Bid, wanted: number): void {
        if (!inverted.has(bid)) Object.assign(bid, { priority: 9 - bid.priority });
        inverted.add(bid);
        request.call(this, bid, wanted);
      },
  );
}
