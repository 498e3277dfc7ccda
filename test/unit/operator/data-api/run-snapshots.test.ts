import { expect, test } from 'vitest';
import { RunSnapshots, type RunSnapshot } from '#data-api/contents/run-gateway.ts';

/** Only its size matters. */
function aRun(workflow: string, steps: number): RunSnapshot {
  const view = { plan: { steps: { length: steps } }, state: { slots: { length: steps * 8 } } };
  return { namespace: 'ml', workflow, readAtMs: Date.now(), specBytes: 0, view } as unknown as RunSnapshot;
}

test("the data API's cache of Workflow runs evicts old entries, so that reading hundreds of Workflows uses bounded memory", () => {
  const snapshots = new RunSnapshots();
  const names = Array.from({ length: 300 }, (_, n) => `w${n}`);
  for (const name of names) snapshots.add(aRun(name, 1_000));
  const known = names.filter((name) => snapshots.get('ml', name) !== undefined);
  expect(known.at(-1)).toBe('w299');
  expect(known.length).toBeGreaterThan(50);
  expect(known.length).toBeLessThan(150);
});

test("the size of a Workflow's arguments counts towards the memory limit of the data API's cache", () => {
  const snapshots = new RunSnapshots();
  for (let n = 0; n < 100; n += 1) snapshots.add({ ...aRun(`w${n}`, 1), specBytes: 1_800_000 });
  expect(snapshots.get('ml', 'w0')?.workflow).toBeUndefined();
});

test('the data API caches the most recently read run, whatever its size', () => {
  const snapshots = new RunSnapshots();
  for (const name of ['a', 'b']) snapshots.add(aRun(name, 1_000_000));
  expect([snapshots.get('ml', 'a'), snapshots.get('ml', 'b')?.workflow]).toEqual([undefined, 'b']);
});
