// Documents the Redis keys that exist only with RabbitMQ as the broker, below `arp:amqp:<vhost>:` in the results Redis:
// what each holds, how long it lives, and what limits its size. Part of the table in `key-families.ts`.
import { days, type KeyFamily } from './key-family.ts';

export const rabbitFamilies: readonly KeyFamily[] = [
  {
    keys: ['arp:call:<call>'],
    holds: 'Which worker holds a task message, or that its task has finished. Used to deduplicate redeliveries',
    owner: 'a message',
    lifetime: 'while the task runs, at most 7 days. Then 10 s, or up to a day if a redelivery is likely',
    cap: 'one for each call in each queue',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:lost:<tag>', 'arp:copies-begun:<call>', 'arp:first-copy:<call>', 'arp:last-copy', 'arp:parked:<call>'],
    holds: 'The state of messages that were redelivered, or moved to per-key queues in Redis (`perKey` or `unique`)',
    owner: 'a message',
    lifetime: '10 s to 7 days',
    cap: 'a few for each such message',
    deletedBy: 'the worker, or Redis',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:unpark-lock:<queue>'],
    holds: 'Which process is returning the messages of per-key queues to RabbitMQ',
    owner: 'a TaskQueue',
    lifetime: '15 s',
    cap: 'one for each queue',
    deletedBy: 'Redis',
    lingerSeconds: 15,
  },
  {
    keys: ['arp:back', 'arp:unparked:<queue>'],
    holds: 'Messages waiting to be republished to RabbitMQ',
    owner: 'a message',
    lifetime: 'until RabbitMQ has confirmed it',
    cap: 'none',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:wishes', 'arp:parked-queues', 'arp:nodes'],
    holds:
      '`wishes`: how each queue is declared and bound in RabbitMQ. `parked-queues`: which queues have messages waiting in ' +
      'Redis (`perKey` or `unique`). `nodes`: the names of workers',
    owner: 'a queue or a worker',
    lifetime:
      'A declaration lasts until 90 days after its TaskQueue is deleted. Entries of the other two keys last 7 ' +
      'days',
    cap: 'one member for each',
    deletedBy: 'the operator, a worker, or Redis',
    lingerSeconds: 90 * days,
    isFixed: true,
  },
  {
    keys: ['arp:batching:<worker>', 'arp:active:<queue>', 'arp:full:<queue>'],
    holds:
      "`batching`: marks a worker that records its running tasks in batches. `active`: a queue's single active " +
      'consumer. `full`: marks a queue that rejects messages',
    owner: 'a queue or a worker',
    lifetime: 'at most a day',
    cap: 'one for each',
    deletedBy: 'the worker, or Redis',
    lingerSeconds: days,
    isFixed: true,
  },
];
