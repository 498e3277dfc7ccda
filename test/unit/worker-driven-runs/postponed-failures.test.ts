import { expect, test } from 'vitest';
import type { RecordedClaim, RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { BacklogEntry, RecordPoll } from '#io/worker-driven-runs/record-store.ts';
import type { AuditScope } from '#operator/worker-driven-runs/audit-scope.ts';
import { PostponedFailures } from '#operator/worker-driven-runs/postponed-failures.ts';

const first = { step: 1, queue: 'q', needs: [] };
const second = { step: 2, queue: 'q', needs: [1] };
const failed = {
  name: 'run',
  id: 'canvas',
  owner: 'Workers',
  resultBy: 'Workers',
  sentAtMs: 0,
  steps: [first, second],
  claims: new Map<number, RecordedClaim>([[1, { outcome: 'Failed', atMs: 0 }]]),
} as Partial<RunRecord> as RunRecord;

/** `failedIds` have a failure in the result store. Workers end `steps` steps in the first 100 ms. */
function auditWith(failedIds: readonly string[], steps: number) {
  const backlog: BacklogEntry[] = [];
  const preview = (ids: readonly string[]) =>
    ids.map((id) => (failedIds.includes(id) ? { head: '{"status": "FAILURE", "result": null}' } : undefined));
  const records = { defer: (entry: BacklogEntry) => backlog.push(entry) };
  const scope = { engine: { ports: { results: { preview } } }, store: { records } } as unknown as AuditScope;
  const failures = new PostponedFailures(scope);
  const observe = (nowMs: number, done: number): void =>
    failures.observe({ nowMs, records: [], counts: { done } } as unknown as RecordPoll);
  observe(0, 1_000);
  observe(100, 1_000 + steps);
  return { failures, backlog, observe };
}

test.each([
  ['postponed if its workers are busy and its client has the failure', {}, ['canvas'], 100],
  ['immediate if a new run may reuse the id of a step', { steps: [first, { ...second, id: 'last' }] }, ['canvas'], 100],
  ['immediate if its workers are not busy', {}, ['canvas'], 99],
  ['immediate if the client gets the failure only after the engine has called errbacks', {}, [], 100],
  ['immediate if it has a group', { steps: [first, { ...first, step: 3 }, second] }, ['canvas'], 100],
  ['immediate if it has already begun', { owner: 'Operator' }, ['canvas'], 100],
])('the takeover of a failed run is %s', async (outcome, fields, failedIds, steps) => {
  const { failures, backlog } = auditWith(failedIds, steps);
  const urgent = await failures.postpone([{ ...failed, ...fields } as RunRecord], 100);
  expect([backlog.length, urgent.length]).toEqual(outcome.startsWith('postponed') ? [1, 0] : [0, 1]);
});

test.each([
  ['after half a second if the workers have become idle', 0, 600],
  ['five seconds after its failure if the workers stay busy', 100, 5_000],
])('a postponed run is taken over %s', async (_, stepsPerPoll, expectedMs) => {
  const { failures, backlog, observe } = auditWith(['canvas'], 100);
  await failures.postpone([failed], 100);
  let nowMs = 100;
  while (backlog.some((entry) => failures.isHeld(entry, nowMs)) && nowMs < 10_000) {
    nowMs += 100;
    observe(nowMs, 1_100 + (stepsPerPoll * nowMs) / 100);
  }
  expect(nowMs).toBe(expectedMs);
});
