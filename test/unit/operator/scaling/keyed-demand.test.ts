import { describe, expect, test, vi } from 'vitest';
import type { TaskQueueSpec } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { KeyQueuesDepth } from '#io/brokers/broker-depths.ts';
import { findDemand, findQueueCapacities, type DemandSources } from '#operator/controllers/worker-pool/pool-demand.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import { StalledQueues } from '#operator/maintenance/depths/stalled-queues.ts';
import type { JobDeps, JobScope } from '#operator/maintenance/job.ts';
import { maintainKeyedQueues } from '#operator/maintenance/queues/maintain-keyed-queues.ts';
import { queueNameGroup } from '#operator/observed/object-groups.ts';

const ref = { namespace: 'ml', name: 'arpeggio' };
const mutex = { perKey: { key: 'task', maxInFlight: 1 } };

interface Seen {
  readonly spec?: Partial<TaskQueueSpec>;
  readonly lines?: Partial<KeyQueuesDepth>;
  readonly inFlight?: number;
}

/** 100,000 messages wait, and the engine holds a million more. */
function readingOf({ spec = mutex, lines, inFlight = 0 }: Seen): DepthReading {
  const none = { parked: 1_000, unsorted: 99_000, startable: 0, merged: 0, fullKeys: 0, hasMerged: false };
  return {
    waiting: new Map([['q', (lines?.parked ?? 1_000) + (lines?.unsorted ?? 99_000)]]),
    held: new Map([['q', 1_000_000]]),
    keyQueues: new Map(lines === undefined ? [] : [['q', { ...none, ...lines }]]),
    rules: new Map([['q', { text: encodeTrafficRules(trafficRulesOf(spec) ?? {}), nextInMs: 0 }]]),
    taken: [{ podUid: 'p', incarnation: 1, queue: 'q', count: inFlight }],
    leases: [],
  };
}

function poolOf(name: string, tasksPerSlot = 1) {
  const metadata = { namespace: 'ml', name, generation: 1, creationTimestamp: '2026-01-01T00:00:00Z' };
  const spec = { queues: ['q'], image: 'app', concurrency: 1, autoscaling: { maxReplicas: 10, tasksPerSlot } };
  return { pool: { metadata, spec } as unknown as WorkerPool, queues: { ref, queueNames: ['q'] } };
}

const sourcesOf = (seen: Seen): DemandSources => {
  return { reading: readingOf(seen), poolKeyOf: () => 'ml/a', stuckOf: () => undefined, taskMsOf: () => undefined };
};

describe('for a queue with per-key limits or deduplication, the number of tasks that the autoscaler scales for', () => {
  test.each<Seen & { why: string; waiting: number; held?: number; tasksPerSlot?: number }>([
    { why: 'is none before anything is sorted', waiting: 0 },
    { why: 'is what can begin while the rest is being sorted', lines: { startable: 3 }, waiting: 3 },
    { why: 'keeps a pod between two tasks of a mutex', lines: { fullKeys: 2 }, inFlight: 1, waiting: 1 },
    { why: 'is one task if only a worker can park', lines: { parked: 0, needsWorker: true }, waiting: 1 },
    { why: 'keeps the limit of the queue', spec: { ...mutex, maxInFlight: 2 }, lines: { startable: 9 }, waiting: 2 },
    {
      why: 'is one task for merged ones, past the limit of the queue',
      spec: { ...mutex, maxInFlight: 2 },
      lines: { startable: 1, hasMerged: true },
      inFlight: 2,
      waiting: 1,
    },
    {
      why: 'is a slot for each key with a backlog, however many tasks a slot may have',
      lines: { startable: 3, fullKeys: 2 },
      inFlight: 2,
      tasksPerSlot: 100,
      waiting: 498,
    },
    {
      why: 'is no more than what waits',
      lines: { parked: 3, startable: 3 },
      tasksPerSlot: 100,
      waiting: 3,
    },
    {
      why: 'has the held tasks if nothing limits a key',
      spec: { perKey: { key: 'task' } },
      lines: { startable: 1_000 },
      waiting: 1_000,
      held: 1_000_000,
    },
    {
      why: 'lacks the held tasks while most calls are merged',
      spec: { unique: [{ task: 'a' }] },
      lines: { startable: 1 },
      waiting: 1,
    },
  ])(
    'counts only the tasks that the limits allow to start: the demand $why',
    ({ tasksPerSlot, waiting, held = 0, ...seen }) => {
      const own = poolOf('a', tasksPerSlot);
      expect(findDemand(own, [own], sourcesOf(seen))).toEqual({ waiting, held, inFlight: seen.inFlight ?? 0 });
    },
  );

  test("is one task while the operator fails to sort the queue's messages by key", () => {
    const own = poolOf('a');
    const sources = sourcesOf({});
    const reading = { ...sources.reading, failingMaintenance: new Set(['q']) };
    expect(findDemand(own, [own], { ...sources, reading })).toMatchObject({ waiting: 1 });
  });

  test('grows by at most one for tasks that are expected but not yet sent, since they may all have the same key', () => {
    const own = poolOf('a');
    expect([...findQueueCapacities(own, [own], sourcesOf({ lines: {} })).values()]).toEqual([
      { elsewhere: 0, maxStarts: 1 },
    ]);
  });
});

test.each([
  [0, false],
  [1, true],
])(
  'a queue with `perKey` limits is reported as stalled only if the limits allow a waiting task to start (allowed tasks: %i, stalled: %s)',
  (startable, isStalled) => {
    let nowMs = 0;
    const stalled = new StalledQueues(() => nowMs);
    for (nowMs of [0, 60_000]) stalled.record(ref, readingOf({ lines: { unsorted: 0, startable } }));
    expect(stalled.isStalled({ ref, queueName: 'q' })).toBe(isStalled);
  },
);

test.each([
  {
    why: 'works and points to this Redis',
    state: { state: 'Ready', connection: { rulesLocation: 'here' } },
    stay: true,
  },
  {
    why: 'works and points to another Redis',
    state: { state: 'Ready', connection: { rulesLocation: 'there' } },
    stay: false,
  },
  {
    why: 'is unavailable for a moment',
    state: { state: 'Failed', failure: { reason: 'BrokerUnreachable' } },
    stay: true,
  },
  { why: 'does not exist', state: { state: 'Failed', failure: { reason: 'ConnectionNotFound' } }, stay: false },
])(
  "a queue's leftover per-key limits stay in Redis only if a same-named TaskQueue of another namespace may use them: kept is $stay if its connection $why",
  ({ state, stay }) => {
    const namesake = { metadata: { namespace: 'other', name: 'q' }, spec: { connection: 'arpeggio' } };
    const taskQueues = { group: (group: string) => (group === queueNameGroup('q') ? [namesake] : []) };
    const reflectors = { taskQueues, workerPools: { group: () => [] } };
    const config = { sharedConnections: [['ml', 'other']] };
    const deps = { config, reflectors, connections: { get: () => state }, depths: {} } as unknown as JobDeps;
    const attempt = vi.fn();
    const scope = { connection: { ref, rulesLocation: 'here' }, attempt, report: vi.fn() } as unknown as JobScope;
    const reading = { ...readingOf({}), waiting: new Map(), keyedQueues: new Set(['q']) };
    const work = maintainKeyedQueues(deps, () => [])?.onConnection?.(scope);
    work?.see?.({ ref, reading, queues: new Set(), podUids: new Set() });
    expect(attempt).toHaveBeenCalledTimes(stay ? 0 : 1);
  },
);
