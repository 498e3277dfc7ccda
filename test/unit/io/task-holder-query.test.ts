import { expect, test } from 'vitest';
import { TaskHolderQuery } from '#io/brokers/task-holder-query.ts';
import type { WorkerCommand } from '#io/brokers/worker-inspector.ts';

const pickle = { CELERY_ACCEPT_CONTENT: ['json', 'pickle'] };

test.each([
  ['accepts only JSON', true, true, {}, {}],
  ['holds no delayed task', true, true, pickle, { prefetch_count: 8 }],
  ['is in a pool', true, true, pickle, { arpeggio_replies_safely: true }],
  ['may hold pickles on Redis', false, true, pickle, { broker: { transport: 'redis' } }],
  ['may hold pickles on RabbitMQ', false, false, pickle, { broker: { transport: 'amqp' } }],
])(
  "a search for a task skips a Celery worker's `inspect scheduled` if pickled arguments could break the reply: the worker %s (queried: %s, search complete: %s)",
  async (...row) => {
    const [, isSent, isConclusive, conf, own] = row;
    const stats = { prefetch_count: 9, pool: { 'max-concurrency': 2 }, ...own };
    const answers: Record<string, unknown> = { conf, stats };
    const sent: string[] = [];
    const inspect = (commands: readonly WorkerCommand[]) => {
      sent.push(...commands.map(({ method }) => method));
      const replies = commands.map(({ method }) => [{ nodename: 'w', ticket: '', answer: answers[method] ?? [] }]);
      return Promise.resolve({ recipients: 1, replies });
    };
    const options = { settleMs: 0, refusalIn: () => undefined, refusesJson: () => Promise.resolve(false) };
    const { workers } = await new TaskHolderQuery({ ...options, questions: { inspect } }).queryWorkers(new Set(['a']));
    expect([sent.includes('scheduled'), workers.ok]).toEqual([isSent, isConclusive]);
  },
);
