import { describe, expect, test } from 'vitest';
import type { StoredEjection } from '#core/tasks/attempts/ejection.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { ControllerDeps } from '#operator/controllers/controller-deps.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { observePool } from '#operator/controllers/worker-pool/pool-observation.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';

const metadata = { namespace: 'ml', name: 'gpu', uid: 'u', generation: 1, creationTimestamp: '2026-01-01T00:00:00Z' };
const pool = { metadata, spec: { queues: ['train'], concurrency: 2 } } as unknown as WorkerPool;

function aPod(uid: string, ready: 'True' | 'False', more: object = {}): Pod {
  const conditions = [{ type: 'Ready', status: ready }];
  return { metadata: { name: uid, namespace: 'ml', uid, ...more }, status: { phase: 'Running', conditions } };
}

function observe(pods: readonly Pod[], reading: DepthReading | undefined) {
  const queue = { metadata: { name: 'train' }, spec: { connection: 'arpeggio' } };
  const deps = {
    reflectors: {
      taskQueues: { get: () => queue, group: () => [queue] },
      workerPools: { group: () => [pool] },
      pods: { group: (key: string) => (key === 'ml/gpu' ? pods : []) },
    },
    config: { showResults: true },
    connections: { get: () => ({ state: 'Opening' }) },
    depths: { get: () => reading, remoteControl: new Map() },
    probedPools: { has: () => false },
    stuckPools: { get: () => undefined },
  } as unknown as ControllerDeps;
  const taskTimes = { meanOf: () => undefined };
  return observePool(pool, undefined, { ...deps, taskTimes, lastTasks: { atMsOf: () => undefined } });
}

const depths = { waiting: new Map([['train', 3]]), held: new Map([['train', 1]]) };
const lease = { podUid: 'a', slots: 2, busy: 1 };

describe('the busy and free task slots of a worker pool', () => {
  test.each([
    { why: 'are none without pods', pods: [], leases: [], want: { busy: 0, free: 0 } },
    {
      why: 'are those that its workers report',
      pods: [aPod('a', 'True')],
      leases: [lease],
      want: { busy: 1, free: 1 },
    },
    {
      why: 'are not counted as more than full when a worker also holds messages with an eta',
      pods: [aPod('a', 'True')],
      leases: [{ ...lease, busy: 50 }],
      want: { busy: 2, free: 0 },
    },
    {
      why: 'count a batch of single calls once',
      pods: [aPod('a', 'True')],
      leases: [{ ...lease, busy: 50, done: { ended: 0, workedMs: 0, running: 1, batchSize: 64 } }],
      want: { busy: 1, free: 1 },
    },
    {
      why: 'are limited to those that may be used beside a suspect',
      pods: [aPod('a', 'True')],
      leases: [{ ...lease, room: 1 }],
      want: { busy: 1, free: 0 },
    },
    {
      why: 'include those that are closed for a suspect',
      pods: [aPod('a', 'True')],
      leases: [{ ...lease, slots: 8, room: 1, isolatesSuspect: true as const }],
      want: { busy: 1, free: 0, closedForSuspects: 7 },
    },
    { why: 'are those of its own pods', pods: [], leases: [lease], want: { busy: 0, free: 0 } },
    { why: 'are unknown until a ready pod has reported', pods: [aPod('a', 'True')], leases: [], want: undefined },
    {
      why: 'are unknown while only some pods have reported',
      pods: [aPod('a', 'True'), aPod('b', 'True')],
      leases: [lease],
      want: undefined,
    },
    {
      why: 'are known without a report from a pod that does not run',
      pods: [aPod('a', 'True'), aPod('b', 'False')],
      leases: [lease],
      want: { busy: 1, free: 1 },
    },
    {
      why: 'are known without a report from a terminating pod',
      pods: [aPod('a', 'True'), aPod('b', 'True', { deletionTimestamp: '2026-01-01T00:00:00Z' })],
      leases: [lease],
      want: { busy: 1, free: 1 },
    },
  ])('are counted from the reports of its workers: they $why', ({ pods, leases, want }) => {
    expect(observe(pods, { ...depths, taken: [], leases }).slots).toEqual(want);
  });
});

test("a pod's other 7 task slots count as unavailable while it runs a task in isolation because that task may be crashing workers", () => {
  const leases = [
    { ...lease, slots: 8, room: 1 },
    { ...lease, podUid: 'of another', room: 1 },
  ];
  expect(observe([aPod('a', 'True')], { ...depths, taken: [], leases }).closedSlots).toBe(7);
  expect(observe([aPod('a', 'True')], { ...depths, taken: [], leases: [lease] }).closedSlots).toBeUndefined();
});

test.each([
  ['Ejected', 0, 8],
  ['Restarting', 1, 7],
  ['Restarting', 0, undefined],
  ['Probation', 1, undefined],
])(
  'the idle task slots of a pod that is out of service count as unavailable (pod state: %s, busy slots: %i of 8, unavailable: %s)',
  (state, busy, closed) => {
    const ejections = new Map([[lease.podUid, { state } as StoredEjection]]);
    const reading = { ...depths, taken: [], leases: [{ ...lease, slots: 8, busy }], ejections };
    expect(observe([aPod('a', 'True')], reading).closedSlots).toBe(closed);
  },
);

describe('the number of tasks that a worker pool scales for', () => {
  test.each([
    { why: 'is what its queues hold', reading: { ...depths, taken: [] }, want: { waiting: 3, held: 1, inFlight: 0 } },
    { why: 'is not known while nothing could be read', reading: undefined, want: undefined },
    { why: 'is not known while the tasks in flight are unknown', reading: depths, want: undefined },
    {
      why: 'is not known before the queue was read',
      reading: { ...depths, taken: [], waiting: new Map<string, number>() },
      want: undefined,
    },
  ])('is the number of waiting and running tasks last read from the broker: it $why', ({ reading, want }) => {
    expect(observe([], reading && { ...reading, leases: [] }).demand).toEqual(want);
  });
});

test("computing a pool's load again from the same broker reading does not iterate over the workers of other pools", () => {
  let reads = 0;
  const counted = <T extends object>(item: T): T =>
    new Proxy(item, { get: (target, name) => ((reads += 1), Reflect.get(target, name)) });
  const taken = [counted({ podUid: 'other', incarnation: 1, queue: 'other', count: 1 })];
  const reading = { ...depths, taken, leases: [lease, counted({ ...lease, podUid: 'other' })] };
  observe([aPod('a', 'True')], reading);
  reads = 0;
  expect(observe([aPod('a', 'True')], reading).slots).toEqual({ busy: 1, free: 1 });
  expect(reads).toBe(0);
});
