import { expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { NamespaceRoutes } from '#operator/controllers/workflow/workflow-router.ts';

const queue = { metadata: { name: 'work' }, spec: { connection: 'arpeggio' } } as TaskQueue;
const poolOf = (runtime: 'Celery' | 'TypeScript', served = 'work') =>
  ({ spec: { runtime, queues: [served] } }) as unknown as WorkerPool;

// The plain call reaches a Celery worker as JSON, in which the request is a dict without `id`.
test.each([
  { workers: 'Celery workers outside of pools', pools: [], carries: true },
  { workers: 'a Celery pool', pools: [poolOf('Celery')], carries: true },
  { workers: 'a TypeScript pool', pools: [poolOf('TypeScript'), poolOf('Celery', 'other')], carries: false },
  { workers: 'both, while one replaces the other', pools: [poolOf('TypeScript'), poolOf('Celery')], carries: true },
])(
  'the operator sends errbacks in a Celery-compatible wrapper message only to queues that Celery workers may consume: for $workers, wrapping is $carries',
  ({ pools, carries }) => {
    const found = new NamespaceRoutes([queue], pools).find({ task: 'on_fail', queue: 'work' });
    expect(found).toMatchObject({ carriesErrbacks: carries });
  },
);
