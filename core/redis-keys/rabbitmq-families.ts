// Documents the Redis keys that exist only with RabbitMQ as the broker, below `arp:amqp:<vhost>:` in the results Redis:
// what each holds, how long it lives, and what limits its size. Part of the table in `key-families.ts`.
import { days, type KeyFamily } from './key-family.ts';

export const rabbitFamilies: readonly KeyFamily[] = [
  {
    keys: ['arp:call:<call>'],
    holds: 'Which worker has a call, or that its task is over. It deduplicates redeliveries',
    owner: 'a message',
    lifetime: 'while the task runs, at most 7 days. Then 10 s, or up to a day if a redelivery is likely',
    cap: 'one for each call',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:lost:<tag>', 'arp:copies-begun:<call>', 'arp:first-copy:<call>', 'arp:last-copy', 'arp:parked:<call>'],
    holds: 'What is known about redelivered and parked messages',
    owner: 'a message',
    lifetime: '10 s to 7 days',
    cap: 'a few for each such message',
    deletedBy: 'the worker, or Redis',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:back', 'arp:unparked:<queue>'],
    holds: 'Messages on their way back to RabbitMQ',
    owner: 'a message',
    lifetime: 'until RabbitMQ has confirmed it',
    cap: 'none',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:wishes', 'arp:parked-queues', 'arp:nodes'],
    holds: 'How each queue is declared, the queues with parked messages, and the names of workers',
    owner: 'a queue or a worker',
    lifetime: '90 days after the TaskQueue is deleted, and 7 days for a member of the others',
    cap: 'one member for each',
    deletedBy: 'the operator, a worker, or Redis',
    lingerSeconds: 90 * days,
    isFixed: true,
  },
  {
    keys: ['arp:batching:<worker>', 'arp:active:<queue>', 'arp:full:<queue>'],
    holds: 'Workers that record tasks in batches, the single active consumer, and queues that refuse messages',
    owner: 'a queue or a worker',
    lifetime: 'at most a day',
    cap: 'one for each',
    deletedBy: 'the worker, or Redis',
    lingerSeconds: days,
    isFixed: true,
  },
  {
    keys: ['arp:attempts', 'arp:retried', 'arp:done'],
    holds: 'What `arp:call` holds, for workers of 0.3.0 and before',
    owner: 'a message',
    lifetime: 'as `arp:call` while workers run, and 90 days after the last renewal',
    cap: 'one member for each call',
    deletedBy: 'workers, or Redis',
    lingerSeconds: 90 * days,
  },
];
