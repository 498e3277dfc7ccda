import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { noResultMarkerIdOf } from '#core/base/task-id.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { isResultCopy } from '#core/celery/results/result-copy.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeStepIdHeader, stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import type { EndOutcome } from '#core/tasks/execution/outcome.ts';
import { settle } from '#core/tasks/execution/settle.ts';

const text = (value: unknown): JsonText => JSON.stringify(value) as JsonText;
const encodedId = 'aaaaaaaa-bbbb-8000-8000-040000000000';

function metasOf(id: string, outcome: EndOutcome, flags: readonly string[] = []) {
  const headers = new Map([[stepIdHeader, encodeStepIdHeader(encodedId, 'given')]]);
  for (const name of flags) headers.set(name, text(true));
  const draft = { id, headers, task: 't', argsText: text([]), kwargsText: text({}), queue: 'q', deliveryTag: 'd' };
  const message = decodeTaskMessage(encodeTaskMessage(draft));
  if (!message.ok) throw new Error(message.error.message);
  const { store } = settle(message.value, outcome, {
    nowMs: 0,
    newId: () => 'new',
    arityOf: () => undefined,
    origin: 'w',
  });
  return store;
}

function stored(id: string, outcome: EndOutcome) {
  return metasOf(id, outcome).map((meta) => [meta.id, meta.resultText, isResultCopy(encodeResultMeta(meta))]);
}

test("a worker stores a workflow task's result under both the task id that the Celery client chose and the operator's own task id", () => {
  expect(stored('given', { kind: 'Succeeded', resultText: text(1) })).toEqual([
    [encodedId, '1', false],
    ['given', '1', false],
  ]);
  expect(stored('given', { kind: 'Ignored' })).toEqual([[noResultMarkerIdOf(encodedId), 'null', false]]);
});

test("a large result is stored in full under the Celery client's task id, and only as a reference under the operator's task id", () => {
  expect(
    stored('given', { kind: 'Succeeded', resultText: text('url'), isReference: true, valueText: text(1) }),
  ).toEqual([
    [encodedId, '"url"', false],
    ['given', '1', true],
  ]);
});

test("a child task that inherited the message headers of a workflow step does not store its result as the step's result", () => {
  expect(stored('child', { kind: 'Succeeded', resultText: text(1) })).toEqual([['child', '1', false]]);
});

const lost = { kind: 'Lost', message: 'killed' } as const;
const timedOut = { kind: 'TimedOut', hardSeconds: 1 } as const;

test.each([
  ['RETRY', 'a lost task', lost, []],
  ['FAILURE', 'a lost task that runs once', lost, ['arpeggio_on_lost']],
  ['FAILURE', 'a lost task of a run that no engine has taken over', lost, ['arpeggio_canvas']],
  ['FAILURE', 'a failed task', timedOut, []],
  ['RETRY', 'a failed task with a retry policy', timedOut, ['arpeggio_may_retry']],
])(
  'a Celery client sees a failed attempt as RETRY only if the operator may run the task again: %s for %s',
  (given, _, outcome, flags) => {
    const states = Object.fromEntries(metasOf('given', outcome, flags).map(({ id, status }) => [id, status]));
    expect(states).toEqual({ given, [encodedId]: 'FAILURE' });
  },
);
