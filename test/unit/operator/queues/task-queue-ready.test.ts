import { expect, test } from 'vitest';
import { judgeTaskQueueReady } from '#operator/conditions/task-queue-ready.ts';

const facts = { queueName: 'gpu', connection: 'arpeggio', connectionState: 'Ready', isUnserved: true } as const;

test('a queue that nobody serves names the lists in which messages with a priority wait', () => {
  const message = judgeTaskQueueReady({ ...facts, priorityLists: ['gpu\x06\x163'] })?.message;
  expect(message).toContain(
    'Messages with a priority are in the Redis lists "gpu\\u0006\\u00163": if an external Celery worker is running but idle',
  );
  expect(message).toContain('prioritySteps and prioritySeparator of connection arpeggio');
  expect(judgeTaskQueueReady({ ...facts, priorityLists: [] })?.message).not.toContain('priority');
  const served = judgeTaskQueueReady({ ...facts, isUnserved: false, priorityLists: ['gpu:3'] });
  expect(served).toMatchObject({ reason: 'Ready', message: 'tasks are sent to queue gpu of connection arpeggio' });
});

test('a queue that nobody serves names the settings of Celery that lead a worker elsewhere', () => {
  const message = judgeTaskQueueReady({ ...facts, priorityLists: [] })?.message;
  expect(message).toContain('its broker_url or global_keyprefix does not match connection arpeggio');
});

test('a queue reports that its largeValues have no store', () => {
  const message = judgeTaskQueueReady({
    ...facts,
    isUnserved: false,
    lacksValueStore: true,
    priorityLists: [],
  })?.message;
  expect(message).toMatch(/; largeValues has no effect until the connection Secret arpeggio has the key "values"$/);
});

test("a queue whose store for large values does not work stays usable, and reports the store's error", () => {
  const verdict = judgeTaskQueueReady({ ...facts, valueStoreProblem: 'the store is full', priorityLists: [] });
  expect(verdict).toMatchObject({ status: 'True', reason: 'ValueStoreUnavailable' });
  expect(verdict?.message).toMatch(/large results cannot be stored: the store is full$/);
});

test('a queue whose weight a pool cannot keep names the pool', () => {
  const message = judgeTaskQueueReady({
    ...facts,
    isUnserved: false,
    ignoresWeight: { pool: 'python', brokerName: 'RabbitMQ' },
    priorityLists: [],
  })?.message;
  expect(message).toMatch(
    /; weight has no effect in WorkerPool python, because on RabbitMQ Celery consumes from all its queues at once$/,
  );
});

test('a paused queue still warns of settings that lose tasks', () => {
  const warnings = [{ reason: 'TasksLeftBehind', message: '3 tasks wait in its former place' }] as const;
  const verdict = judgeTaskQueueReady({ ...facts, isPaused: true, warnings, priorityLists: [] });
  expect(verdict).toMatchObject({ status: 'True', reason: 'Paused' });
  expect(verdict?.message).toMatch(/running tasks continue; 3 tasks wait in its former place$/);
});
