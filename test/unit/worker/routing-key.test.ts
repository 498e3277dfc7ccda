import { expect, test } from 'vitest';
import { current } from '#worker/tasks/task-api.ts';
import { json, open } from './batching-worker.ts';

test('a call that an exchange has routed knows its queue, and is retried there', async () => {
  const queues: string[] = [];
  const { broker, send, ends } = open({}, (items) => {
    queues.push(current().request.queue);
    if (queues.length === 1) current().retry({ countdown: 0 });
    return items;
  });
  await send([1], () => ({ queue: 'media.video', argsText: json([[1]]) }));
  await ends([1]);
  expect([queues, broker.count('media.video')]).toEqual([['q', 'q'], 0]);
});
