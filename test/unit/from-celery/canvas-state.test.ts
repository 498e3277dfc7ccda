import { describe, expect, test } from 'vitest';
import { encodeCanvasOutcome, encodeCanvasProgress } from '#core/runs/from-celery/canvas-state.ts';

const steps = [
  { id: 1, path: 'spec.chain[0]', state: 'Succeeded', taskId: 'one' },
  { id: 2, path: 'spec.chain[1]', state: 'Waiting' },
];
const finishedAt = '2030-01-01T00:00:00Z';
const read = (text: string) =>
  JSON.parse(text) as { status: string; result: unknown; children: unknown; task_id: string };
const stored = (status: string, result: unknown) =>
  JSON.stringify({ status, result, traceback: 'lines', task_id: 'root' });

test('a Celery client sees a running canvas as PROGRESS, with the number of finished tasks and the ids of its tasks', () => {
  expect(read(encodeCanvasProgress('id', { status: { done: 3, total: 6, steps }, total: 0 }))).toMatchObject({
    status: 'PROGRESS',
    result: { done: 3, total: 6 },
    children: [[['one', null], null]],
    task_id: 'id',
    date_done: null,
  });
  expect(read(encodeCanvasProgress('id', { status: {}, total: 6 })).result).toEqual({ done: 0, total: 6 });
});

describe('the result that a Celery client reads for a finished canvas', () => {
  const error = { exc_type: 'ValueError', exc_message: ['no'], exc_module: 'builtins' };
  test.each([
    {
      why: 'has the result of its run',
      status: { state: 'Succeeded', result: 1 },
      stored: stored('SUCCESS', [1]),
      want: { status: 'SUCCESS', result: [1] },
    },
    {
      why: 'has the result that status shows, if the store lost it',
      status: { state: 'Succeeded', result: null },
      want: { status: 'SUCCESS', result: null },
    },
    {
      why: 'reports that its result is gone',
      status: { state: 'Succeeded' },
      want: { status: 'FAILURE', result: { exc_type: 'ResultLost' } },
    },
    {
      why: 'raises the error of the failed task',
      status: { state: 'Failed' },
      stored: stored('FAILURE', error),
      want: { status: 'FAILURE', result: error, traceback: 'lines' },
    },
    {
      why: 'raises the failure that status shows, if the store lost it',
      status: { state: 'Failed', failures: [{ step: 1, path: 'spec', type: 'KeyError', message: 'x' }] },
      want: { status: 'FAILURE', result: { exc_type: 'KeyError', exc_message: ['x'] } },
    },
    {
      why: 'reports that it was revoked',
      status: { state: 'Cancelled' },
      stored: stored('REVOKED', error),
      want: { status: 'REVOKED', result: { exc_type: 'TaskRevokedError' } },
    },
    {
      why: 'reports that it took too long',
      status: { state: 'DeadlineExceeded' },
      want: { status: 'FAILURE', result: { exc_type: 'DeadlineExceeded' } },
    },
    {
      why: 'reports that it could not run',
      status: {
        state: 'Invalid',
        conditions: [
          {
            type: 'Succeeded',
            status: 'False' as const,
            reason: 'Invalid',
            message: 'spec.x: why',
            lastTransitionTime: finishedAt,
          },
        ],
      },
      want: { status: 'FAILURE', result: { exc_type: 'Invalid', exc_message: ['spec.x: why'] } },
    },
  ])(
    "has the Celery state and value that match the outcome of the canvas's Workflow: it $why",
    ({ status, stored: text, want }) => {
      expect(read(encodeCanvasOutcome('id', { status: { ...status, finishedAt }, stored: text }))).toMatchObject({
        ...want,
        date_done: '2030-01-01T00:00:00+00:00',
      });
    },
  );
});
