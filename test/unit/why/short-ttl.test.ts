import { expect, test } from 'vitest';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { at, condition, pool, queue, ready } from '../../support/fixtures/why-objects.ts';

const onRabbit = [ready, condition('MessagesKept', 'Unknown', 'NoManagement')];
const queueWith = (ttlMs: number, conditions = onRabbit) =>
  queue('gpu', { waiting: 0, conditions }, { queueArguments: { 'x-message-ttl': ttlMs } });
const podStart = { usual: '12.5s', latest: ['12.5s'] };
const sleeping = pool('shop', { podStart });
const awake = pool('warm', { podStart }, { autoscaling: { minReplicas: 1, maxReplicas: 2 } });

test("`kubectl arpeggio why` reports a message TTL that is shorter than a pod's startup time, for the queue and for its pool", () => {
  const context = { queues: [queueWith(2_000)], pools: [sleeping] };
  const says = 'drops a task that waits for 2s (x-message-ttl), but a pod of WorkerPool shop usually takes 12.5s';
  expect(JSON.stringify(whyQueue(queueWith(2_000), context))).toContain(says);
  expect(JSON.stringify(whyPool(sleeping, context))).toContain(says);
  expect(findTroubles(context)).toMatchObject([{ level: 'Warning' }]);
});

test.each([
  { when: 'the TTL is longer', queues: [queueWith(60_000)], pools: [sleeping] },
  { when: 'another pool keeps a pod', queues: [queueWith(2_000)], pools: [sleeping, awake] },
  { when: 'no start was measured', queues: [queueWith(2_000)], pools: [pool('shop', {})] },
  { when: 'the broker is Redis', queues: [queueWith(2_000, [ready])], pools: [sleeping] },
])("a queue's message TTL is not reported as a problem if $when", ({ queues, pools }) => {
  expect(findTroubles({ queues, pools })).toEqual([]);
});

test('the advice for tasks that RabbitMQ has dropped names the TTL of their queue', () => {
  const dropped = pool('shop', { expiredTasks: { count: 3, inferred: 3, lastAt: at } });
  const why = whyPool(dropped, { queues: [queueWith(2_000)], pools: [dropped] });
  expect(JSON.stringify(why)).toContain('the x-message-ttl of TaskQueue gpu (2s)');
});
