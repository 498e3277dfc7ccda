import { describe, expect, test } from 'vitest';
import { msOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { classifyCanvasMessage, runTask } from '#core/runs/from-celery/classify-canvas-message.ts';

const nowMs = msOf('2030-01-01T12:00:00Z');
const canvas = '{"task": "a", "args": [1]}';
const json = (value: unknown): JsonText => JSON.stringify(value) as JsonText;

function judged(given: Partial<TaskMessageDraft> = {}) {
  const draft = { id: 'id', task: runTask, argsText: `[${canvas}]` as JsonText, kwargsText: '{}' as JsonText };
  const message = decodeTaskMessage(encodeTaskMessage({ ...draft, queue: 'q', deliveryTag: 't', ...given }));
  if (!message.ok) throw new Error(message.error.message);
  return classifyCanvasMessage(message.value, { nowMs });
}

describe('a Celery message in a queue whose canvases the operator runs as Workflows', () => {
  const embed = { callbacks: [], errbacks: [], chain: [], chord: undefined };
  test.each([
    { why: 'becomes the Workflow of its canvas', given: {}, spec: { task: 'a', args: [1] } },
    {
      why: 'gives its own callbacks to the run',
      given: { embed: { ...embed, callbacks: [json({ task: 'on' })], errbacks: [json({ task: 'off' })] } },
      spec: { task: 'a', args: [1], link: [{ task: 'on' }], linkError: [{ task: 'off' }] },
    },
    {
      why: 'with an eta begins at that time',
      given: { eta: '2030-01-02T00:00:00Z' },
      spec: { task: 'a', args: [1], eta: '2030-01-02T00:00:00Z' },
    },
    {
      why: 'with an eta that has passed begins at once',
      given: { eta: '2030-01-01T00:00:00Z' },
      spec: { task: 'a', args: [1] },
    },
    {
      why: 'may set fields of the run, in either spelling and in seconds',
      given: { kwargsText: json({ deadline: 90, ttl_after_finished: '1h', maxParallel: 2 }) },
      spec: { task: 'a', args: [1], deadline: '90s', ttlAfterFinished: '1h', maxParallel: 2 },
    },
  ])("starts a Workflow with the message's options: the message $why", ({ given, spec }) => {
    expect(judged(given)).toMatchObject({ verdict: 'Run', translation: { spec } });
  });

  test.each([
    { given: { task: 'add' }, status: 'FAILURE', type: 'NotRegistered', says: 'add' },
    { given: { expires: '2030-01-01T11:00:00Z' }, status: 'REVOKED', type: 'TaskRevokedError', says: 'expired' },
    {
      given: { argsText: '[]' as JsonText },
      status: 'FAILURE',
      type: 'CanvasError',
      says: 'was given 0 arguments; write send_task',
    },
    {
      given: { embed: { ...embed, chain: [json({ task: 'b' })] } },
      status: 'FAILURE',
      type: 'CanvasError',
      says: 'send the whole canvas to it instead',
    },
    {
      given: { kwargsText: json({ prio: 1 }) },
      status: 'FAILURE',
      type: 'CanvasError',
      says: 'has no argument prio; besides the canvas, it accepts deadline',
    },
    {
      given: { kwargsText: json({ maxParallel: 0 }) },
      status: 'FAILURE',
      type: 'CanvasError',
      says: 'spec.maxParallel: must be 1 or more',
    },
  ])('is marked as failed or revoked at once if it cannot be run: $says', ({ given, status, type, says }) => {
    expect(judged(given)).toMatchObject({
      verdict: 'End',
      status,
      exception: { type, messageText: expect.stringContaining(says) as string },
    });
  });
});
