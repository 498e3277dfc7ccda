import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { retryPatchOf } from '#core/reports/why/runs/next-round.ts';

const startedAt = '2026-12-24T01:00:00Z';
const after = (minutes: number): number => Date.parse(startedAt) + minutes * 60_000;
const run = (spec: object, status: object = { startedAt }) =>
  ({ spec: { task: 'a', ...spec }, status }) as unknown as Workflow;

test('the command that is suggested for retrying a run increments `retryFailed` and clears `cancel`', () => {
  expect(retryPatchOf(run({}), after(999))).toEqual({ retryFailed: 1 });
  expect(retryPatchOf(run({ retryFailed: 2, cancel: true }), after(1))).toEqual({ retryFailed: 3, cancel: false });
  expect(retryPatchOf(run({ retryItems: true }), after(1))).toEqual({ retryFailed: 1, retryItems: false });
  expect(retryPatchOf(run({}), after(1), true)).toEqual({ retryFailed: 1, retryItems: true });
});

test('the command that is suggested for retrying a run removes a deadline that has passed, which would end the retry at once', () => {
  expect(retryPatchOf(run({ deadline: '2h' }), after(119))).toEqual({ retryFailed: 1 });
  expect(retryPatchOf(run({ deadline: '2h' }), after(120))).toEqual({ retryFailed: 1, deadline: null });
  expect(retryPatchOf(run({ deadline: '2h' }, {}), after(999))).toEqual({ retryFailed: 1 });
});
