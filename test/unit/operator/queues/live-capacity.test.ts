import { beforeEach, expect, test } from 'vitest';
import type { Reflectors } from '#operator/observed/reflectors.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import { LiveCapacity } from '#operator/maintenance/depths/live-capacity.ts';

const ref = { namespace: 'ml', name: 'arpeggio' };
let nowMs: number;
let readyReplicas: number;
let leases: DepthReading['leases'];

beforeEach(() => {
  nowMs = 0;
  readyReplicas = 0;
  leases = [];
});

function openCapacity(connection = 'arpeggio'): LiveCapacity {
  const queues = new Map(
    ['train', 'score'].map((name) => [`ml/${name}`, { metadata: { name }, spec: { connection } }]),
  );
  const pool = { metadata: { namespace: 'ml', name: 'gpu' }, spec: { queues: ['train', 'score'], concurrency: 4 } };
  const reflectors = {
    taskQueues: { get: (key: string) => queues.get(key) },
    workerPools: { group: () => [pool] },
    deployments: { get: () => ({ status: { readyReplicas } }) },
    pods: { group: () => [{ metadata: { uid: 'pod-1' } }, { metadata: { uid: 'pod-2' } }] },
  } as unknown as Reflectors;
  return new LiveCapacity({
    reflectors,
    readingOf: () => ({ waiting: new Map(), held: new Map(), leases }),
    nowMs: () => nowMs,
  });
}

test("a queue's capacity is the number of ready pods times their concurrency, for each queue of the pool", () => {
  readyReplicas = 3;
  const slots = openCapacity();
  expect([slots.capacityOf(ref, 'train'), slots.capacityOf(ref, 'score')]).toEqual([12, 12]);
});

test("a queue's capacity is the concurrency that its pool's workers report, whether or not their pods are ready", () => {
  readyReplicas = 1;
  leases = [
    { podUid: 'pod-1', slots: 64, busy: 0 },
    { podUid: 'pod-2', slots: 64, busy: 3 },
    { podUid: 'somebody', slots: 99, busy: 0 },
  ];
  expect(openCapacity().capacityOf(ref, 'train')).toBe(128);
});

test("a queue's capacity counts the batches of a new worker before its pool's status has their size", () => {
  leases = [{ podUid: 'pod-1', slots: 2, busy: 1, done: { ended: 0, workedMs: 0, running: 1, batchSize: 32 } }];
  expect(openCapacity().capacityOf(ref, 'train')).toBe(64);
});

test("a queue's capacity is unknown if it has no worker, has no pool, or is on a different broker than the pool", () => {
  expect(openCapacity().capacityOf(ref, 'train')).toBeUndefined();
  readyReplicas = 1;
  expect(openCapacity().capacityOf(ref, 'elsewhere')).toBeUndefined();
  expect(openCapacity('other').capacityOf(ref, 'train')).toBeUndefined();
});

test("a new pod counts towards a queue's capacity within 200 ms", () => {
  const slots = openCapacity();
  expect(slots.capacityOf(ref, 'train')).toBeUndefined();
  readyReplicas = 1;
  nowMs += 200;
  expect(slots.capacityOf(ref, 'train')).toBe(4);
});
