import { expect, test } from 'vitest';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import type { ObservedPool, ObservedQueue } from '#core/reports/why/why.ts';
import { withRestarts } from '#operator/conditions/restarting-workers.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';

const nowMs = Date.parse('2026-01-01T12:00:00Z');
const ago = (minutes: number): string => new Date(nowMs - minutes * 60_000).toISOString();

/** What `why` and `doctor` say about a backlog in a pool at its maximum size, whose only worker has restarted. */
function explain({ restartCount = 3, ranMinutes = 2, readyMinutes = 1, waiting = 9, status = {} }) {
  const terminated = { exitCode: 1, startedAt: ago(readyMinutes + ranMinutes), finishedAt: ago(readyMinutes) };
  const pod = podFactsOf({
    metadata: { name: 'work-1' },
    status: {
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: ago(readyMinutes) }],
      containerStatuses: [{ name: 'worker', restartCount, lastState: { terminated } }],
    },
  });
  const ready = { type: 'Ready', status: 'True', reason: 'Ready', message: '1 pod is ready' } as const;
  const conditions = [withRestarts(ready, [pod], nowMs), { type: 'ScalingLimited', reason: 'TooManyReplicas' }];
  const pool = {
    metadata: { name: 'work', namespace: 'ml' },
    spec: { queues: ['jobs'], autoscaling: { maxReplicas: 1 } },
    status: { conditions, replicas: 1, readyReplicas: 1, slots: { busy: 1, free: 0 }, ...status },
  } as unknown as ObservedPool;
  const queue = {
    metadata: { name: 'jobs', namespace: 'ml' },
    spec: { connection: 'arpeggio' },
    status: { conditions: [ready], waiting },
  } as unknown as ObservedQueue;
  const context = { pools: [pool], queues: [queue] };
  return [whyPool(pool, context), whyQueue(queue, context), ...findTroubles(context).map(({ why }) => why)];
}

test('`kubectl arpeggio why` does not describe a pool as too small when its worker keeps exiting', () => {
  const why = {
    sentence:
      '9 tasks wait: in WorkerPool work, the worker in pod work-1 keeps exiting (3 restarts, the last after exit code 1)',
    command: 'kubectl logs -n ml work-1 -c worker --previous --tail=50',
  };
  expect(explain({})).toMatchObject([why, why, why]);
});

test('the log command for a following pool names no container, because its worker keeps its own name', () => {
  const [why] = explain({ status: { workload: { name: 'shop' } } });
  expect(why?.command).toBe('kubectl logs -n ml work-1 --previous --tail=50');
});

test('a worker that keeps exiting is reported as a problem even if no task waits', () => {
  const [ofPool, , ...findings] = explain({ waiting: 0 });
  expect(ofPool).toMatchObject({ cause: 'WorkerRestarts' });
  expect(ofPool?.others).toBeUndefined();
  expect(findings).toMatchObject([{ sentence: ofPool?.sentence }]);
});

test.each([{ restartCount: 1 }, { ranMinutes: 600 }, { readyMinutes: 11 }])(
  'a rare restart of a worker is not blamed for waiting tasks: %j',
  (pod) => {
    expect(explain(pod).map(({ cause }) => cause)).toEqual(['PoolTooSmall', 'PoolTooSmall', 'PoolTooSmall']);
  },
);
