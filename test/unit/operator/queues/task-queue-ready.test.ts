import { expect, test } from 'vitest';
import { judgeTaskQueueReady } from '#operator/conditions/task-queue-ready.ts';

const facts = { queueName: 'gpu', connection: 'arpeggio', connectionState: 'Ready', isUnserved: true } as const;

test('the status of a TaskQueue that no worker consumes names the separate Redis lists in which its messages with a priority wait', () => {
  const message = judgeTaskQueueReady({ ...facts, priorityLists: ['gpu\x06\x163'] })?.message;
  expect(message).toContain(
    'Messages with a priority are in the Redis lists "gpu\\u0006\\u00163": if an external Celery worker is running but idle',
  );
  expect(message).toContain('prioritySteps and prioritySeparator of connection arpeggio');
  expect(judgeTaskQueueReady({ ...facts, priorityLists: [] })?.message).not.toContain('priority');
  const served = judgeTaskQueueReady({ ...facts, isUnserved: false, priorityLists: ['gpu:3'] });
  expect(served).toMatchObject({ reason: 'Ready', message: 'tasks are sent to queue gpu of connection arpeggio' });
});

test("the status of a TaskQueue that no worker consumes suggests checking Celery's `broker_url` and `global_keyprefix`", () => {
  const message = judgeTaskQueueReady({ ...facts, priorityLists: [] })?.message;
  expect(message).toContain('its broker_url or global_keyprefix does not match connection arpeggio');
});

test("a TaskQueue's status says that `largeValues` has no effect if the connection Secret names no storage for them", () => {
  const message = judgeTaskQueueReady({
    ...facts,
    isUnserved: false,
    lacksValueStore: true,
    priorityLists: [],
  })?.message;
  expect(message).toMatch(/; largeValues has no effect until the connection Secret arpeggio has the key "values"$/);
});

test("a TaskQueue stays Ready when the storage for large results fails, and its status reports the storage's error", () => {
  const verdict = judgeTaskQueueReady({ ...facts, valueStoreProblem: 'the store is full', priorityLists: [] });
  expect(verdict).toMatchObject({ status: 'True', reason: 'ValueStoreUnavailable' });
  expect(verdict?.message).toMatch(/large results cannot be stored: the store is full$/);
});

test("a TaskQueue's status warns that its `weight` has no effect in a Celery pool on RabbitMQ, and names the pool", () => {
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

test("a paused TaskQueue's status still shows warnings, such as tasks left behind in its former broker queue", () => {
  const warnings = [{ reason: 'TasksLeftBehind', message: '3 tasks wait in its former place' }] as const;
  const verdict = judgeTaskQueueReady({ ...facts, isPaused: true, warnings, priorityLists: [] });
  expect(verdict).toMatchObject({ status: 'True', reason: 'Paused' });
  expect(verdict?.message).toMatch(/running tasks continue; 3 tasks wait in its former place$/);
});
