import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { findRuntimeConflict } from '#operator/observed/diagnoses/mixed-runtimes.ts';

const poolOf = (name: string, runtime: string, second: number, queues = ['work']) =>
  ({
    metadata: { name, creationTimestamp: `2026-01-01T00:00:0${second}Z` },
    spec: { runtime, queues },
  }) as unknown as WorkerPool;

const typescript = poolOf('ts', 'TypeScript', 1);

test.each([
  { why: 'the newer pool is refused', pool: poolOf('py', 'Celery', 2), isRefused: true },
  { why: 'at equal age, the second by name is refused', pool: poolOf('zz', 'Celery', 1), isRefused: true },
  { why: 'the older pool is accepted', pool: poolOf('py', 'Celery', 0), isRefused: false },
  { why: 'a pool on another queue is accepted', pool: poolOf('py', 'Celery', 2, ['other']), isRefused: false },
  { why: 'a pool of the same runtime is accepted', pool: poolOf('ts-2', 'TypeScript', 2), isRefused: false },
])(
  'if a Celery pool and a TypeScript pool serve the same queue, only the newer pool is rejected: $why',
  ({ pool, isRefused }) => {
    const problem = findRuntimeConflict(pool, [typescript, pool]);
    if (!isRefused) expect(problem).toBeUndefined();
    else
      expect(problem?.message).toMatch(
        /^TaskQueue work is already served by WorkerPool ts, which has a different runtime \(TypeScript\)/,
      );
  },
);
