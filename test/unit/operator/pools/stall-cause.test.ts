import { expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { causeOfStall } from '#operator/observed/diagnoses/stall-cause.ts';
import { fakeReflectorsOf } from '../../../support/fixtures/fake-reflectors.ts';

test.each([
  ['Unschedulable', 'False', 'Unschedulable'],
  ['SchedulingGated', 'False', undefined],
  ['AllScheduled', 'True', undefined],
])(
  "when tasks wait for a pool's pod, scheduling is named as the cause only if the pod is Unschedulable: %s",
  (reason, status, cause) => {
    const metadata = { namespace: 'ml', name: 'gpu', generation: 1 };
    const queue = { metadata, spec: { connection: 'arpeggio' } } as TaskQueue;
    const conditions = [{ type: 'PodsSchedulable', status, reason, message: 'no GPU' }];
    const pool = { metadata, spec: { queues: ['gpu'], replicas: 1 }, status: { conditions } } as unknown as WorkerPool;
    const sources = { reflectors: fakeReflectorsOf([queue], [pool]), stuckPools: new Map() };
    const stalled = { ref: { namespace: 'ml', name: 'arpeggio' }, queueName: 'gpu' };
    expect(causeOfStall(sources as unknown as Parameters<typeof causeOfStall>[0], stalled)?.poolReason).toBe(cause);
  },
);
