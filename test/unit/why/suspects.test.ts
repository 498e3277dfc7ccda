import { expect, test } from 'vitest';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import type { ObservedPool, ObservedQueue } from '#core/reports/why/why.ts';

/** A pool of at most two pods with eight slots each. Each ready pod runs a suspect. */
function explain(replicas: number, readyReplicas: number, waiting = 2, spec = {}) {
  const conditions = [{ type: 'Ready', status: 'True', reason: 'Ready', message: '' }];
  const slots = { busy: readyReplicas, free: 0, closedForSuspects: 7 * readyReplicas };
  const pool = {
    metadata: { name: 'work', namespace: 'ml' },
    spec: { queues: ['jobs'], autoscaling: { maxReplicas: 2 }, ...spec },
    status: { conditions, replicas, readyReplicas, slots },
  } as unknown as ObservedPool;
  const queue = {
    metadata: { name: 'jobs', namespace: 'ml' },
    spec: { connection: 'arpeggio' },
    status: { conditions, waiting },
  } as unknown as ObservedQueue;
  const context = { pools: [pool], queues: [queue] };
  return { ofPool: whyPool(pool, context), ofQueue: whyQueue(queue, context) };
}

test('`kubectl arpeggio why` advises raising `maxReplicas` when tasks wait because a pod is reserved for a task suspected of killing a worker', () => {
  const { ofPool, ofQueue } = explain(2, 2);
  expect(ofQueue.cause).toBe('SuspectRunsAlone');
  expect(ofQueue.command).toContain('"maxReplicas":4');
  expect(ofQueue.sentence).toMatch(/^2 tasks wait: a worker of WorkerPool work died, .* closes 14 slots .* to 2 pods/);
  expect(ofPool.cause).toBe('SuspectRunsAlone');
});

test('while another pod starts, `kubectl arpeggio why` still says that a task suspected of killing a worker is running alone', () => {
  expect(explain(2, 1).ofQueue.sentence).toMatch(/1 pod of WorkerPool work is starting; .* runs alone/);
});

test('`kubectl arpeggio why` shows how many worker slots are blocked while a task suspected of killing a worker runs alone', () => {
  expect(explain(1, 1, 0).ofPool.sentence).toContain('1 of 8 slots busy, and 7 closed');
});

test("`kubectl arpeggio why` names a pool's model server as a possible cause of its suspects", () => {
  const { sentence } = explain(1, 1, 2, { neededSidecars: ['model'] }).ofQueue;
  expect(sentence).toContain('a worker of WorkerPool work or its server model died');
});
