import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { logTaskFailure } from '#worker/runtime/reporting/log-failure.ts';
import type { CallHost, TaskRequest } from '#worker/tasks/calls/call.ts';
import { registryOf } from '#worker/tasks/registry.ts';
import { runCall } from '#worker/tasks/calls/run-call.ts';

function told(outcome: Outcome, key = '"uid/3/0"'): unknown[] {
  const argsText = '["secret"]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const headers = new Map([['arpeggio_key', key as JsonText]]);
  const decoded = decodeTaskMessage(
    encodeTaskMessage({ id: 'i', task: 'load', argsText, kwargsText, headers, queue: 'q', deliveryTag: 't' }),
  );
  if (!decoded.ok) throw new Error(decoded.error.message);
  const lines: unknown[] = [];
  const write =
    (level: string) =>
    (fields: object, text: string): void =>
      void lines.push({ level, ...fields, text });
  logTaskFailure(
    { debug: write('debug'), info: write('info'), warn: write('warn'), error: write('error') },
    decoded.value,
    outcome,
  );
  return lines;
}

const raised = {
  exception: { type: 'ValueError', messageText: '["secret"]' as JsonText, module: 'builtins' },
  traceback:
    'ValueError: secret\n    at parse (file:///app/tasks/rows.ts:7:1)\n    at load (file:///app/tasks/tasks.ts:3:9)\n    at calledByWorker (file:///app/worker.mjs:1:1)\n    at run (file:///app/worker.mjs:1:1)',
};

describe('the log of a worker', () => {
  test('shows what failed and where for a failed task, and none of its arguments', () => {
    const [line] = told({ kind: 'Failed', ...raised });
    expect(line).toEqual({
      level: 'error',
      task: 'load',
      taskId: 'i',
      key: 'uid/3/0',
      type: 'ValueError',
      text: 'a task failed',
      at: ['parse (file:///app/tasks/rows.ts:7:1)', 'load (file:///app/tasks/tasks.ts:3:9)'],
    });
    expect(JSON.stringify(line)).not.toContain('secret');
  });

  test("shows the stack frames of a task's own code, and none of the worker's", async () => {
    const fails = (): never => {
      throw new RangeError('secret');
    };
    const request = { id: 'i', task: 'fails', key: undefined, headers: {} } as unknown as TaskRequest;
    const call = { request, argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
    const outcome = await runCall(registryOf([{ name: 'tasks', exports: { fails } }]), call, {} as CallHost);
    expect(told(outcome)).toMatchObject([{ at: [expect.stringMatching(/^(?:Object\.)?fails .*log-failure\.test/)] }]);
  });

  test.each(['NaN', '{"a":1}'])(
    'still reports a failure if the header that identifies the workflow step is malformed: %s',
    (key) => {
      const [line] = told({ kind: 'Failed', ...raised }, key);
      expect(line).toMatchObject({ task: 'load', taskId: 'i' });
      expect(line).not.toHaveProperty('key');
    },
  );

  test.each([
    { kind: 'Ignored', text: 'a task raised Ignore, so no result is stored' },
    { kind: 'Requeued', text: 'a task raised Reject or got no thread, so its message was requeued' },
  ] as const)(
    'has a line for a task that raised Ignore or Reject, because no result records that (outcome $kind)',
    ({ kind, text }) => {
      expect(told({ kind })).toEqual([{ level: 'info', task: 'load', taskId: 'i', key: 'uid/3/0', text }]);
    },
  );

  test('does not mistake a line of an error message for a stack frame', () => {
    const traceback = 'ValueError: not\n    at secret\n    at parse (file:///app/tasks/rows.ts:7:1)';
    expect(told({ kind: 'Failed', ...raised, traceback })).toMatchObject([
      { at: ['parse (file:///app/tasks/rows.ts:7:1)'] },
    ]);
  });

  test('does not repeat the message of an error that ended a thread', () => {
    const lost = { message: 'its thread ended with Error: secret', logMessage: 'its thread ended with Error' };
    expect(told({ kind: 'Lost', ...lost })).toMatchObject([{ text: 'a task was lost: its thread ended with Error' }]);
  });

  test.each<{ outcome: Outcome; says: string }>([
    {
      outcome: { kind: 'Retried', afterSeconds: 1, maxRetries: 3, isBare: false, ...raised },
      says: 'a task failed and requested a retry',
    },
    {
      outcome: { kind: 'NotRegistered' },
      says: 'received an unregistered task: no module of this worker exports a task of this name',
    },
    { outcome: { kind: 'Lost', message: 'exit code 3' }, says: 'a task was lost: exit code 3' },
    {
      outcome: { kind: 'TimedOut', hardSeconds: 3 },
      says: 'a task ran longer than its time limit of 3 s, and was terminated',
    },
    {
      outcome: { kind: 'Poisonous', deaths: 3 },
      says: 'a task will not run again in this queue: 3 workers died while running only this task',
    },
  ])('explains why a task did not succeed, for the outcome $outcome.kind', ({ outcome, says }) => {
    expect(told(outcome)).toMatchObject([{ task: 'load', taskId: 'i', text: says }]);
  });

  test.each<Outcome>([
    { kind: 'Succeeded', resultText: '1' as JsonText },
    { kind: 'Revoked', reason: 'revoked' },
  ])('has no line for a task with the outcome $kind', (outcome) => {
    expect(told(outcome)).toEqual([]);
  });
});
