import { expect, test, vi } from 'vitest';
import { copyTo } from '#operator/maintenance/retention/copy-past-runs.ts';
import { jobHarnessOf } from '../../../support/fixtures/job-harness.ts';

const done = (): Promise<void> => Promise.resolve();

/** Copies for ten minutes. Returns how often old runs were to be dropped. */
async function dropsWith(dropBefore: () => Promise<number>): Promise<number> {
  const postgres = {
    prepare: done,
    addIndexes: done,
    add: done,
    close: done,
    selectMissing: () => Promise.resolve([]),
    dropBefore: vi.fn(dropBefore),
  };
  const history = { monitor: { recordArchive: done }, unwritten: { flush: done } };
  const bench = jobHarnessOf(
    { copy: (deps) => copyTo(postgres, deps) },
    { history, config: { history: { maxAgeMs: 1_000 } } },
  );
  for (const ms of [0, 600_000]) await bench.clock.advance(ms);
  bench.end();
  return postgres.dropBefore.mock.calls.length;
}

test('if deleting old run history from PostgreSQL times out, the operator does not retry at once', async () => {
  expect(await dropsWith(() => Promise.reject(new Error('Query read timeout')))).toBe(1);
});

test('old run history is deleted from PostgreSQL in batches until none is left', async () => {
  const parts = [1_000, 1_000, 3];
  expect(await dropsWith(() => Promise.resolve(parts.shift() ?? 0))).toBe(3);
});
