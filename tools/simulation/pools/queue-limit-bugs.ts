import { MemoryTraffic } from '#io/brokers/memory/memory-traffic.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { DepthReader } from '#operator/maintenance/depths/depth-reader.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import type { QueueLimits } from './queue-limits.ts';

/**
 * Planted bugs, which the simulation must detect, in the limits of a TaskQueue (`paused`, `maxInFlight`, `rateLimit`)
 * and in how pools scale for them.
 */
export const queueLimitBugs: Readonly<Record<string, PlantedBug>> = {
  pauseUnheard: {
    what: 'workers are not told that a queue is paused',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: limitedBy({ paused: true }),
      spoil: () => storing((rules) => ({ ...rules, isPaused: false })),
    },
  },
  oneMoreInFlight: {
    what: 'maxInFlight is taken for how many tasks may be at workers when one more is taken',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: limitedBy({ maxInFlight: 2 }),
      spoil: () => storing(({ maxInFlight = 0, ...rules }) => ({ ...rules, maxInFlight: maxInFlight + 1 })),
    },
  },
  rateOfEachLook: {
    what: 'nobody notes when the next task may begin, so that the rate holds for each look at the queue alone',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: limitedBy({ rateLimit: '1/s' }),
      spoil: () => patchMethod(MemoryTraffic.prototype, 'recordStart', () => () => undefined),
    },
  },
  podsForThrottled: {
    what: 'pods are started for tasks that the limits of their queue keep back',
    within: 50,
    options: { kinds: [], pools: true, swarm: limitedBy({ maxInFlight: 1 }, 1), reader: withoutRules },
  },
  limitsStoredOnce: {
    what: 'limits that Redis lost are never stored again',
    within: 50,
    options: {
      kinds: ['RedisWiped'],
      pools: true,
      swarm: limitedBy({ maxInFlight: 2 }),
      spoil: storedOnce,
    },
  },
};

/** Many tasks, enough pods for all of them, and a queue that has these limits for half a minute. */
function limitedBy(limits: QueueLimits, minReplicas = 4): (drawn: SwarmConfig) => SwarmConfig {
  return (drawn) => {
    const steps = [
      { atMs: 0, limits },
      { atMs: 30_000, limits: { maxInFlight: 3 } },
    ];
    const sizing = { concurrency: 2, tasksPerSlot: 1, minReplicas, maxReplicas: 4, edits: 0, pause: undefined };
    const pool = drawn.pool && { ...drawn.pool, ...sizing, limits: steps, rolloutAtMs: undefined };
    const undisturbed = { deletes: 0, cancels: 0, deadlines: 0, queueComesLate: false };
    return { ...drawn, ...undisturbed, pool, taskMs: 3_000, size: { ...drawn.size, wide: 8, timers: 0 } };
  };
}

function storing(change: (rules: TrafficRules) => TrafficRules): () => void {
  return patchMethod(
    MemoryTraffic.prototype,
    'setRules',
    (setRules) =>
      function (this: MemoryTraffic, rules) {
        setRules.call(this, new Map([...rules].map(([queue, each]) => [queue, each && change(each)])));
      },
  );
}

function storedOnce(): () => void {
  const stored = new Set<string>();
  return patchMethod(
    MemoryTraffic.prototype,
    'setRules',
    (setRules) =>
      function (this: MemoryTraffic, rules) {
        setRules.call(this, new Map([...rules].filter(([queue]) => !stored.has(queue))));
        for (const queue of rules.keys()) stored.add(queue);
      },
  );
}

function withoutRules(read: DepthReader): DepthReader {
  return async (connection, request) => {
    const reading = await read(connection, request);
    const rules = [...(reading.rules ?? [])].map(([queue, each]) => [queue, { ...each, text: '0 0 0' }] as const);
    return { ...reading, rules: new Map(rules) };
  };
}
