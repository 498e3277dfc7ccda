import { describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { reportDueMs, statusDue } from '#core/runs/workflow/status/status-due.ts';
import { condition } from '../../support/fixtures/why-objects.ts';

const running: WorkflowStatus = {
  state: 'Running',
  round: 0,
  done: 10,
  total: 100,
  running: 5,
  failed: 0,
  step: 'add',
};
const reporting = (progress: string): WorkflowStatus => ({
  ...running,
  steps: [{ id: 1, path: 'spec', state: 'Running', report: 'PROGRESS', progress }],
});
const handled: WorkflowStatus = { ...running, handlers: [{ kind: 'Link', path: 'spec', task: 'a', state: 'Running' }] };
const finalizing = (state: string): WorkflowStatus => ({
  ...running,
  state: 'Finalizing',
  handlers: [{ kind: 'Link', path: 'spec.link[0]', task: 'a', state }],
});
const heldBy = (reason: string, ...details: string[]): WorkflowStatus => ({
  ...running,
  stuckPool: 'a',
  conditions: [
    condition('Succeeded', 'Unknown', 'Running', {
      message: '',
      causes: details.map((detail) => ({ reason, detail })),
    }),
  ],
});
const hour = 3_600_000;

describe('the status of a Workflow is written', () => {
  test.each([
    { why: 'when the run is first seen', shown: undefined, next: running, age: 0, since: 0, want: 'Now' },
    { why: 'at the end, however soon', shown: running, next: { ...running, finishedAt: 'now' }, since: 1, want: 'Now' },
    { why: 'not when nothing changed', shown: running, next: { ...running }, since: hour, want: 'No' },
    {
      why: 'when the state changes',
      shown: running,
      next: { ...running, state: 'NoQueue' },
      since: 1_000,
      want: 'Now',
    },
    { why: 'never twice a second', shown: running, next: { ...running, state: 'NoQueue' }, since: 400, want: 600 },
    {
      why: 'when the last running task of a suspended run ends',
      shown: { ...running, state: 'Suspended' },
      next: { ...running, state: 'Suspended', running: 0, done: 11 },
      since: 500,
      want: 1_500,
    },
    {
      why: 'soon after a queue is resumed',
      shown: heldBy('QueuePaused', 'TaskQueue a is paused'),
      next: running,
      age: hour,
      since: 500,
      want: 1_500,
    },
    {
      why: 'soon after one of two pools is resumed',
      shown: heldBy('PoolPaused', 'WorkerPool a is paused', 'WorkerPool b is paused'),
      next: heldBy('PoolPaused', 'WorkerPool a is paused'),
      age: hour,
      since: 2_000,
      want: 'Now',
    },
    {
      why: 'at a further cause',
      shown: heldBy('PoolBroken', 'no node'),
      next: heldBy('PoolBroken', 'no node', 'a quota'),
      age: 0,
      since: 5_000,
      want: 'Now',
    },
    {
      why: 'at another cause',
      shown: heldBy('PoolBroken', 'no node'),
      next: heldBy('PoolScaledToZero', 'no pods'),
      age: 0,
      since: 5_000,
      want: 'Now',
    },
    {
      why: 'not at a further restart',
      shown: heldBy('PoolBroken', 'it ends (2 restarts)'),
      next: heldBy('PoolBroken', 'it ends (3 restarts)'),
      since: hour,
      want: 'No',
    },
    { why: 'at another round', shown: running, next: { ...running, round: 1 }, since: 1_000, want: 'Now' },
    { why: 'at the first failure', shown: running, next: { ...running, failed: 1 }, since: 1_000, want: 'Now' },
    {
      why: 'when a handler fails, however the run goes on',
      shown: running,
      next: { ...running, failedHandler: 'tell' },
      since: 1_000,
      want: 'Now',
    },
    {
      why: 'later at the next failure',
      shown: { ...running, failed: 1 },
      next: { ...running, failed: 2 },
      since: 1_000,
      want: 599_000,
    },
    {
      why: 'soon after a progress of five percentage points in a new run',
      shown: running,
      next: { ...running, done: 15 },
      age: 900,
      since: 900,
      want: 100,
    },
    {
      why: 'less soon after a progress of five percentage points in an older run',
      shown: running,
      next: { ...running, done: 15 },
      age: 6_000,
      since: 1e3,
      want: 3e3,
    },
    {
      why: 'after a progress of five percentage points in an old run',
      shown: running,
      next: { ...running, done: 15 },
      age: hour,
      since: 5_000,
      want: 'Now',
    },
    {
      why: 'late after a progress of four percentage points in a new run',
      shown: running,
      next: { ...running, done: 14 },
      since: 1_000,
      want: 19_000,
    },
    {
      why: 'much later after a progress of four percentage points in an old run',
      shown: running,
      next: { ...running, done: 14 },
      age: hour,
      since: 0,
      want: 600_000,
    },
    {
      why: "for a task's progress report",
      shown: reporting('1/9'),
      next: reporting('2/9'),
      age: 9_000,
      since: 1_000,
      want: 4_000,
    },
    { why: 'not for the same report', shown: reporting('1/9'), next: reporting('1/9'), since: hour, want: 'No' },
    { why: 'for an old report', shown: reporting('1/9'), next: reporting('2/9'), age: 60_000, since: 0, want: 20_000 },
    {
      why: 'soon when a handler ends',
      shown: finalizing('Running'),
      next: finalizing('Failed'),
      since: 1e3,
      want: 1e3,
    },
    { why: 'not for its handlers while it runs', shown: running, next: handled, since: hour, want: 'No' },
    { why: 'when only a timer is left', shown: running, next: { ...running, nextDueAt: 'x' }, since: 5e3, want: 'Now' },
    {
      why: 'when it is found that it waits for a worker',
      shown: running,
      next: { ...running, unservedQueue: 'nobody' },
      since: 10_000,
      want: 'Now',
    },
    {
      why: 'for another step',
      shown: running,
      next: { ...running, step: 'sub' },
      age: 30_000,
      since: 4_000,
      want: 6_000,
    },
    {
      why: 'soon when the first task runs',
      shown: { ...running, done: 0, running: 0 },
      next: { ...running, done: 0 },
      since: 1_500,
      want: 500,
    },
    {
      why: 'soon when the first task runs of a further round',
      shown: { ...running, running: 0 },
      next: running,
      since: 1_500,
      wasTransition: true,
      want: 500,
    },
    {
      why: 'not soon for the next task',
      shown: { ...running, running: 0 },
      next: running,
      since: 1_500,
      want: 598_500,
    },
    {
      why: 'eventually for a minor change',
      shown: running,
      next: { ...running, running: 4 },
      since: 600_000,
      want: 'Now',
    },
  ])(
    'promptly for important changes, and later or never for others: $why',
    ({ shown, next, age = 1_000, since, wasTransition, want }) => {
      const due = statusDue(shown, next, { nowMs: 1e9, begunAtMs: 1e9 - age, writtenAtMs: 1e9 - since, wasTransition });
      expect(due).toEqual(typeof want === 'number' ? { write: 'Later', afterMs: want } : { write: want });
    },
  );
});

/** Writes of a run that changes ten times a second, from its first to its last. */
function writesOf(seconds: number, at: (share: number, nowMs: number) => WorkflowStatus): number {
  let shown = at(0, 0);
  let writtenAtMs = 0;
  let writes = 1;
  for (let nowMs = 100; nowMs < seconds * 1_000; nowMs += 100) {
    const next = at(nowMs / (seconds * 1_000), nowMs);
    if (statusDue(shown, next, { nowMs, begunAtMs: 0, writtenAtMs }).write !== 'Now') continue;
    shown = next;
    writtenAtMs = nowMs;
    writes += 1;
  }
  return writes + 1;
}

describe("the writes of one Workflow's status", () => {
  const many = (share: number): WorkflowStatus => ({ ...running, total: 100_000, done: Math.floor(share * 100_000) });

  test.each([
    { seconds: 0.9, most: 2 },
    { seconds: 5, most: 5 },
    { seconds: 60, most: 20 },
    { seconds: 3_600, most: 31 },
    { seconds: 36_000, most: 85 },
  ])('are throttled to at most $most in $seconds s', ({ seconds, most }) => {
    expect(writesOf(seconds, many)).toBeLessThanOrEqual(most);
    const worse = (share: number): WorkflowStatus => ({ ...many(share), failed: Math.floor(share * 900) });
    expect(writesOf(seconds, worse)).toBeLessThanOrEqual(most);
    expect(writesOf(seconds, (share, nowMs) => ({ ...many(share), step: String(nowMs) }))).toBeLessThanOrEqual(most);
    const oneByOne = (share: number, nowMs: number): WorkflowStatus => ({ ...many(share), running: (nowMs / 100) % 2 });
    expect(writesOf(seconds, oneByOne)).toBeLessThanOrEqual(most);
  });

  test('are few even if a task reports progress constantly', () => {
    expect(writesOf(3_600, (_, nowMs) => reporting(`${nowMs}/9`))).toBeLessThanOrEqual(31);
  });
});

test('progress of steps that were cut from an oversized Workflow status does not trigger a status write', () => {
  const step = (id: number, progress: string) => ({ id, path: 'spec', state: 'Running', report: 'PROGRESS', progress });
  const shown: WorkflowStatus = { ...running, steps: [step(1, '1/9')] };
  const next = (first: string): WorkflowStatus => ({ ...running, steps: [step(1, first), step(2, '5/9')] });
  expect(reportDueMs(shown, next('1/9'))).toBeUndefined();
  expect(reportDueMs(shown, next('2/9'))).toBe(30_000);
});
