import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  RoutingProbes,
  probeRetryIntervalMs,
  podStartTimeoutMs,
  type UnreportedPool,
} from '#operator/canvas-intake/routing-probes.ts';
import { workerReplyTimeoutMs } from '#operator/canvas-intake/declared-task-options.ts';

function silent(name: string, spec: object = {}, facts: Partial<UnreportedPool> = {}): UnreportedPool {
  const pool = { metadata: { name, uid: name }, spec } as WorkerPool;
  return { pool, app: 'shop', hasReadyPod: false, stuck: undefined, ...facts };
}

const cpu = silent('cpu');
const gpu = silent('gpu', { accelerator: { count: 1 } });

/** A canvas that waits asks again and again. */
function waitUntil(
  inquiries: RoutingProbes,
  pools: readonly UnreportedPool[],
  [fromMs, untilMs]: [number, number],
): void {
  for (let nowMs = fromMs; nowMs < untilMs; nowMs += 10_000) inquiries.next(pools, nowMs);
}

test("if the operator fails to start a pod to read a Celery app's task routes, it tries again after an hour", () => {
  const inquiries = new RoutingProbes();
  inquiries.next([cpu], 0);
  expect(inquiries.next([cpu], podStartTimeoutMs)).toEqual({ waitsFor: cpu.pool, isNew: true });
  const gaveUpAtMs = 2 * podStartTimeoutMs;
  waitUntil(inquiries, [cpu], [podStartTimeoutMs, gaveUpAtMs + 1]);
  expect(inquiries.next([cpu], gaveUpAtMs + probeRetryIntervalMs - 1)).toHaveProperty('failures');
  expect(inquiries.next([cpu], gaveUpAtMs + probeRetryIntervalMs)).toEqual({ waitsFor: cpu.pool, isNew: true });
});

test("to read a Celery app's task routes, the operator first starts a pod in a pool without GPUs, and tries a GPU pool only after a timeout", () => {
  const inquiries = new RoutingProbes();
  expect(inquiries.next([gpu, cpu], 0)).toEqual({ waitsFor: cpu.pool, isNew: true });
  waitUntil(inquiries, [gpu, cpu], [0, podStartTimeoutMs]);
  expect(inquiries.next([gpu, cpu], podStartTimeoutMs - 1)).toEqual({ waitsFor: cpu.pool, isNew: false });
  expect(inquiries.next([gpu, cpu], podStartTimeoutMs)).toEqual({ waitsFor: gpu.pool, isNew: true });
  waitUntil(inquiries, [gpu, cpu], [podStartTimeoutMs, 2 * podStartTimeoutMs]);
  expect(inquiries.next([gpu, cpu], 2 * podStartTimeoutMs)).toEqual({
    failures: [
      expect.stringContaining('cpu has had no ready pod'),
      expect.stringContaining('gpu has had no ready pod'),
    ],
  });
});

test("if a ready pod does not report its Celery app's task routes in time, later canvases do not wait for that pool again", () => {
  const inquiries = new RoutingProbes();
  const ready = silent('cpu', {}, { hasReadyPod: true });
  expect(inquiries.next([ready], 0)).toHaveProperty('waitsFor');
  expect(inquiries.next([ready], workerReplyTimeoutMs)).toEqual({
    failures: [expect.stringContaining('has not answered')],
  });
  expect(inquiries.next([cpu], workerReplyTimeoutMs + 1)).toHaveProperty('failures');
});

test.each([
  { pool: silent('cpu', { paused: true }), says: 'WorkerPool cpu is paused or limited to 0 pods' },
  {
    pool: silent('cpu', {}, { stuck: { condition: 'Ready', reason: 'AppNotImportable', message: '', running: 0 } }),
    says: 'WorkerPool cpu cannot run a pod (AppNotImportable)',
  },
])("a canvas does not wait for a pool to report its app's task routes if $says", ({ pool, says }) => {
  expect(new RoutingProbes().next([pool], 0)).toEqual({ failures: [says] });
});
