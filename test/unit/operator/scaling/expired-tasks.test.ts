import { expect, test } from 'vitest';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { ExpiredTasks } from '#operator/observed/diagnoses/expired-tasks.ts';

const pool = { metadata: { namespace: 'shop', name: 'cpu' } } as WorkerPool;

test.each([
  ['count as expired if nobody took them', [3, 1, 1, 1], 0, 2],
  ['do not count if they return, as after a sample', [3, 1, 3, 3], 0, undefined],
  ['do not count if a worker reports them late', [3, 1, 1, 1], 2, undefined],
])(
  'the operator infers that tasks have expired when a RabbitMQ queue without workers gets shorter: the missing tasks %s',
  (_outcome, lengths, taken, count) => {
    const expired = new ExpiredTasks();
    const shown = lengths.map((waiting, second) => {
      const unconsumed = new Map([['celery', { waiting, takenEver: second < 2 ? 0 : taken }]]);
      return expired.observe(pool, { hasWorker: false, unconsumed }, second * 1_000);
    });
    expect(shown.at(-1)?.count).toBe(count);
  },
);

test("a pool's status counts the tasks that expired while they waited for the pool to scale up from zero, and drops the count later", () => {
  const expired = new ExpiredTasks();
  const observe = (hasWorker: boolean, atMs: number) =>
    expired.observe(pool, { hasWorker, unconsumed: new Map() }, atMs);
  const attempts = ['expired', 'revoked'].map(
    (error) => ({ state: 'Revoked', error, at: { pool: 'cpu' } }) as EndedAttempt,
  );
  observe(false, 0);
  observe(true, 60_000);
  for (const atMs of [61_000, 120_000]) expired.recordAttempts('shop', attempts, atMs);
  expect(observe(true, 121_000)).toMatchObject({ count: 1, inferred: 0 });
  expect(observe(true, expired.recheckAtMs('shop/cpu'))).toBeUndefined();
});
