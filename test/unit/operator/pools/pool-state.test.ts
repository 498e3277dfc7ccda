import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { WorkerPoolController } from '#operator/controllers/worker-pool/worker-pool.ts';
import { DeviceClaims } from '#operator/observed/device-claims.ts';
import { PoolOutcomes } from '#operator/observed/releases/pool-outcomes.ts';
import { ExpiredTasks } from '#operator/observed/diagnoses/expired-tasks.ts';
import { StuckPools } from '#operator/observed/diagnoses/stuck-pools.ts';

const spec = { queues: ['missing'], concurrency: 1, accelerator: { count: 1 } };

/**
 * Reconciles the pool `ml/gpu` once a minute with each of these UIDs; undefined means that there is no such pool. Returns
 * the minute since which the last status counts device time.
 */
async function countedSince(uids: readonly (string | undefined)[]): Promise<number> {
  let nowMs = 0;
  let pool: object | undefined;
  let written: WorkerPool | undefined;
  const adopt = (object: WorkerPool): void => {
    written = object;
  };
  const controller = new WorkerPoolController({
    client: { call: () => Promise.resolve('{"metadata":{}}') },
    reflectors: {
      workerPools: { get: () => pool, group: () => [], adopt },
      taskQueues: { get: () => undefined },
      deployments: { get: () => ({ metadata: {}, spec: { replicas: 0 } }) },
      pods: { group: () => [] },
    },
    config: { workerImage: 'worker:1' },
    heldPods: { setHolds: () => undefined },
    deviceClaims: new DeviceClaims(),
    expiredTasks: new ExpiredTasks(),
    poolOutcomes: new PoolOutcomes(),
    stuckPools: new StuckPools(),
    taskTimes: { meanOf: () => undefined, forget: () => undefined },
    lastTasks: { forget: () => undefined },
    nowMs: () => nowMs,
    timers: { nowMs: () => nowMs },
  } as never);
  for (const uid of uids) {
    pool = uid === undefined ? undefined : { metadata: { namespace: 'ml', name: 'gpu', uid, generation: 1 }, spec };
    await controller.reconcile('ml/gpu');
    nowMs += 60_000;
  }
  return Date.parse(written?.status?.deviceTime?.since ?? '') / 60_000;
}

test.each([
  { what: 'lasts from one reconciliation to the next', uids: ['a', 'a', 'a'], since: 0 },
  { what: 'is dropped when the pool is gone', uids: ['a', undefined, 'a'], since: 2 },
  { what: 'does not pass to a new pool of the same name', uids: ['a', 'b', 'b'], since: 1 },
])("the operator's in-memory state of a worker pool lives as long as that pool: it $what", async ({ uids, since }) => {
  expect(await countedSince(uids)).toBe(since);
});
