import { markLost } from '#core/celery/headers/redelivery.ts';
import type { WorkerEnd } from '#io/brokers/broker.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { messagePriority } from '#io/brokers/message-text.ts';
import type { PlantedBug } from './planted-bug.ts';
import { withDrains, type SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from './patch-method.ts';

/**
 * Planted bugs, which the simulation must detect, in deciding which tasks are blamed when a worker dies. Each one
 * patches a method of the in-memory broker.
 */
export const workerDeathBugs: Readonly<Record<string, PlantedBug>> = {
  neighboursPay: {
    what: 'whoever was there when a worker died is taken to be the reason',
    within: 20,
    options: { kinds: [], swarm: withGreedy, spoil: blameAllTasks },
  },
  poolForgetsDeaths: {
    what: 'in a pool, no death of a worker is counted',
    within: 20,
    options: { kinds: [], pools: true, swarm: withGreedyInPool, spoil: () => endingAs('Stopped') },
  },
  stopsAreDeaths: {
    what: 'a pod that was asked to go is taken to have died of what it ran',
    within: 100,
    options: { kinds: [], swarm: drained, spoil: () => endingAs('Died') },
  },
};

const undisturbed = { isCelery: false, pool: undefined, workers: 1, deletes: 0, cancels: 0, suspends: 0, deadlines: 0 };

/** Tasks run concurrently, and some run their worker out of memory. */
function withGreedy(drawn: SwarmConfig): SwarmConfig {
  drawn.strengths.set('TaskGreedy', 0.2);
  return { ...drawn, ...undisturbed, slots: 4, size: { ...drawn.size, wide: 8 } };
}

/** The pool keeps its pods, so none is removed before its death is counted. */
function withGreedyInPool(drawn: SwarmConfig): SwarmConfig {
  const steady = {
    minReplicas: 1,
    maxReplicas: 1,
    concurrency: 1,
    edits: 0,
    pause: undefined,
    rolloutAtMs: undefined,
  };
  return { ...withGreedy(drawn), pool: drawn.pool && { ...drawn.pool, ...steady } };
}

function drained(drawn: SwarmConfig): SwarmConfig {
  drawn.strengths.set('PodDrained', 20);
  return withDrains({ ...drawn, ...undisturbed });
}

function blameAllTasks(): () => void {
  return patchMethod(
    MemoryBroker.prototype,
    'requeueFromDeadWorkers',
    (original) =>
      function (this: MemoryBroker, podUid, end = 'Died') {
        if (end === 'Stopped') return original.call(this, podUid, end);
        const held = this.heldWithTagPrefix(workerTagPrefix(`${podUid}.`).slice(0, -1));
        for (const { tag, queue, text } of held) {
          this.release(tag);
          const marked = markLost(text, { isDeath: true }) ?? text;
          void this.publish([{ queue, priority: messagePriority(text), text: marked }]);
        }
        return Promise.resolve(held.length);
      },
  );
}

/** Makes the broker assume that every worker that disappears has ended in this way. */
function endingAs(end: WorkerEnd): () => void {
  return patchMethod(
    MemoryBroker.prototype,
    'requeueFromDeadWorkers',
    (original) =>
      function (this: MemoryBroker, podUid) {
        return original.call(this, podUid, end);
      },
  );
}
