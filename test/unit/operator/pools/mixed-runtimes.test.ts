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
  { why: 'the younger of two on one queue', pool: poolOf('py', 'Celery', 2), isRefused: true },
  { why: 'the second by name, of one moment', pool: poolOf('zz', 'Celery', 1), isRefused: true },
  { why: 'not the older', pool: poolOf('py', 'Celery', 0), isRefused: false },
  { why: 'not one on another queue', pool: poolOf('py', 'Celery', 2, ['other']), isRefused: false },
  { why: 'not one of the same runtime', pool: poolOf('ts-2', 'TypeScript', 2), isRefused: false },
])('Celery and TypeScript on one queue: refused is $why', ({ pool, isRefused }) => {
  const problem = findRuntimeConflict(pool, [typescript, pool]);
  if (!isRefused) expect(problem).toBeUndefined();
  else
    expect(problem?.message).toMatch(
      /^TaskQueue work is already served by WorkerPool ts, which has a different runtime \(TypeScript\)/,
    );
});
