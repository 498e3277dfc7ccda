import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { readCanvas, type CanvasParseContext } from '#operator/canvas-intake/read-canvas.ts';

const surroundings: CanvasParseContext = {
  queue: {
    metadata: { name: 'workflows', namespace: 'a' },
    spec: { connection: 'arpeggio', canvases: {} },
  } as TaskQueue,
  declared: {},
  queues: [],
  nowMs: 0,
};

test('a canvas that is nested too deeply to be parsed fails, so that it does not block the messages behind it in the queue', () => {
  const levels = 5_000;
  const open = '{"task": "celery.group", "kwargs": {"tasks": ['.repeat(levels);
  const argsText = `[{"task": "a", "options": {"link": [${open}${']}}'.repeat(levels)}]}}]` as JsonText;
  const draft = { id: 'id', task: 'arpeggio.run', argsText, kwargsText: '{}' as JsonText };
  const text = encodeTaskMessage({ ...draft, queue: 'workflows', deliveryTag: 't' });
  expect(readCanvas(text, surroundings)).toMatchObject({
    is: 'End',
    end: {
      status: 'FAILURE',
      exception: { type: 'CanvasError', messageText: expect.stringContaining('too deeply') as string },
    },
  });
});

test('a canvas larger than 47 MiB is rejected without being parsed', () => {
  const argsText = `[${' '.repeat(48 * 1024 * 1024)}{"task": "a"}]` as JsonText;
  const draft = { id: 'id', task: 'arpeggio.run', argsText, kwargsText: '{}' as JsonText };
  const text = encodeTaskMessage({ ...draft, queue: 'workflows', deliveryTag: 't' });
  expect(readCanvas(text, surroundings)).toMatchObject({
    is: 'End',
    end: { exception: { messageText: expect.stringContaining('larger than 47 MiB') as string } },
  });
});

test.each([
  { traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01', isKept: true },
  { traceparent: 'no trace', isKept: false },
])(
  "a canvas's `traceparent` header is copied to its Workflow only if it is valid ($traceparent is copied: $isKept)",
  ({ traceparent, isKept }) => {
    const draft = {
      id: 'id',
      task: 'arpeggio.run',
      argsText: '[{"task": "a"}]' as JsonText,
      kwargsText: '{}' as JsonText,
    };
    const headers = new Map([['traceparent', JSON.stringify(traceparent) as JsonText]]);
    const read = readCanvas(
      encodeTaskMessage({ ...draft, headers, queue: 'workflows', deliveryTag: 't' }),
      surroundings,
    );
    const { annotations } = (read as { wanted: KubeObject }).wanted.metadata;
    expect(annotations?.['arpeggio.dev/traceparent']).toBe(isKept ? traceparent : undefined);
  },
);
