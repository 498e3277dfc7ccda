// Planted bugs, which the simulation must detect, in keyed queues (`perKey`, `unique`) and in how pools scale for them.
// Most patch a method of the in-memory implementation.
import type { KeyRules } from '#core/queues/traffic/key-rules.ts';
import type { DepthReader } from '#operator/maintenance/depths/depth-reader.ts';
import { MemoryDeduplication } from '../memory-keyed-queues/memory-deduplication.ts';
import { MemoryKeyQueues } from '../memory-keyed-queues/memory-key-queues.ts';
import { MemoryRoundRobin } from '../memory-keyed-queues/memory-round-robin.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import type { QueueLimits } from '../pools/queue-limits.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import type { SeedOptions } from '../runner/run-seed.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import type { KeyedCallsConfig } from './call-config.ts';
import { uniqueTask } from './keyed-queue-config.ts';

const key = 'kwargs.tenant';
const mutex = keyedWorlds({ perKey: { key, maxInFlight: 1 } }, { unique: 0 });
const first = keyedWorlds({ perKey: { key }, unique: [{ task: uniqueTask, key: 'args[0]' }] }, { troubled: 0.15 });
const last = keyedWorlds({ unique: [{ task: uniqueTask, key: 'args[0]', keep: 'Last' }] }, {});

export const keyBugs: Readonly<Record<string, PlantedBug>> = {
  placesUncounted: bug(
    'a key is never full',
    keyedWorlds({ perKey: { key, maxInFlight: 1 } }, {}, { minReplicas: 6 }),
    () => patchMethod(MemoryRoundRobin.prototype, 'freePermitsOf', () => () => Infinity),
  ),
  keyRateUnnoted: bug(
    'nobody notes when the next task of a key may begin',
    keyedWorlds({ perKey: { key, rateLimit: '1/s' } }, {}),
    () => patchMethod(MemoryRoundRobin.prototype, 'nextStartOf', () => () => 0),
  ),
  returnedGoesLast: bug(
    'the task of a worker that died joins the end of its key',
    { ...mutex, kinds: ['WorkerDiesBeforeResult'] },
    () => patchMethod(MemoryRoundRobin.prototype, 'permitIfRequeued', () => () => undefined),
  ),
  keysInOneLine: bug(
    'the oldest message goes first, whatever its key',
    keyedWorlds({ perKey: { key } }, { unique: 0 }),
    () => admitting((rules) => ({ ...rules, key: ['task'] })),
  ),
  survivorForgotten: bug('an equal call may begin as soon as a worker has the survivor', last, () =>
    patchMethod(MemoryDeduplication.prototype, 'recordClaim', (real) => {
      return function (this: MemoryDeduplication, entry, tag) {
        const isPrimary = real.call(this, entry, tag);
        this.endPrimary(entry.call?.name ?? '', entry.id, undefined);
        return isPrimary;
      };
    }),
  ),
  keysMerge: bug('calls of different keys are merged', first, () =>
    patchMethod(MemoryDeduplication.prototype, 'admit', (real) => {
      return function (this: MemoryDeduplication, entry, call) {
        Object.assign(call, { name: 'all' });
        real.call(this, entry, call);
      };
    }),
  ),
  lastKeepsFirst: bug('with keep: Last, the newest call is merged into an older one', last, () =>
    admitting((rules) => ({ ...rules, unique: { [uniqueTask]: { key: ['args', 0] } } })),
  ),
  noHeir: bug('merged calls wait for ever if their survivor is revoked or expires', first, () =>
    patchMethod(MemoryDeduplication.prototype, 'lose', () => (group, which) => (group[which] = undefined)),
  ),
  parkedDropped: bug(
    'parked messages are not returned when the rule is removed',
    keyedWorlds({ perKey: { key, maxInFlight: 1 } }, {}, { later: {} }),
    () => patchMethod(MemoryKeyQueues.prototype, 'returnAll', () => () => undefined),
  ),
  podsForParked: {
    what: 'pods are started for tasks that wait for their key',
    within: 20,
    options: { ...mutex, reader: allStartable },
  },
};

function bug(what: string, options: SeedOptions, spoil: () => () => void): PlantedBug {
  return { what, within: 20, options: { ...options, spoil } };
}

/**
 * Worlds with many calls, and without Workflows or faults. `later` has the rules that apply from the middle of the work
 * on.
 */
function keyedWorlds(
  rules: QueueLimits,
  change: Partial<KeyedCallsConfig>,
  { later, minReplicas = 0 }: { readonly later?: QueueLimits; readonly minReplicas?: number } = {},
): SeedOptions {
  const keys = { calls: 30, fromMs: 3_000, withinMs: 3_000, unique: 0.8, troubled: 0, priorities: [0], ...change };
  const limits = [{ atMs: 0, limits: rules }, ...(later === undefined ? [] : [{ atMs: 5_000, limits: later }])];
  const size = { concurrency: 1, tasksPerSlot: 1, minReplicas, maxReplicas: 6, edits: 0, pause: undefined };
  const swarm = (drawn: SwarmConfig): SwarmConfig => ({
    ...drawn,
    keys,
    workflows: 0,
    taskMs: 2_000,
    faultsEndMs: 20_000,
    hasLease: false,
    pool: drawn.pool && {
      ...drawn.pool,
      ...size,
      limits,
      pollIntervalMs: 1_000,
      scaleDownDelayMs: 0,
      idleTimeoutMs: 0,
    },
  });
  return { kinds: [], keys: true, swarm };
}

function admitting(change: (rules: KeyRules) => KeyRules): () => void {
  return patchMethod(MemoryKeyQueues.prototype, 'admit', (real) => {
    return function (this: MemoryKeyQueues, text, from, rules) {
      real.call(this, text, from, change(rules));
    };
  });
}

function allStartable(read: DepthReader): DepthReader {
  return async (connection, question) => {
    const reading = await read(connection, question);
    const lines = [...(reading.keyQueues ?? [])].map(
      ([name, each]) => [name, { ...each, startable: each.parked }] as const,
    );
    return { ...reading, keyQueues: new Map(lines) };
  };
}
