// The data API's schemas for keyed queues (TaskQueues with `perKey` or `unique`). Their messages are parked in one
// queue per key. These fields say why a parked task is waiting, and which keys are the busiest.
import { z } from 'zod';

const count = () => z.int().min(0);

const keyFields = {
  line: z
    .enum(['Key', 'NoKey', 'Unreadable'])
    .describe(
      'Key: the messages have a key. NoKey: they have no value at the path perKey.key. Unreadable: their ' +
        'arguments cannot be read, and they count as one key.',
    ),
  key: z
    .string()
    .describe('The key, as a JSON string without the quotes. A long key is truncated. Backlogs omit it.')
    .exactOptional(),
};

export const parkedSchema = z
  .strictObject({
    reason: z
      .enum([
        'Turn',
        'MaxInFlight',
        'RateLimit',
        'Debounce',
        'EqualTask',
        'Merged',
        'Outcome',
        'Suspended',
        'Eta',
        'StrictOrder',
      ])
      .describe(
        'Why the task is waiting. Turn: no per-key limit blocks it. MaxInFlight and RateLimit: that limit of ' +
          'perKey blocks it. Debounce: its debounce period has not passed. EqualTask: it starts after an equal ' +
          'call (see survivor). Merged: it gets the outcome of that call. Outcome: that call has ended, and a ' +
          'worker must still store its outcome for this task. Suspended: its Workflow is suspended. Eta: it is a ' +
          'unique call that is not due yet. StrictOrder: an earlier task of its key is waiting for a retry.',
      ),
    ...keyFields,
    ahead: count().describe('How many tasks with the same key start before this one.').exactOptional(),
    running: count().describe('How many tasks with the same key are in flight.').exactOptional(),
    limit: z.string().describe('The value of the limit that blocks the task.').exactOptional(),
    survivor: z.string().describe('The id of the task that this task is waiting for.').exactOptional(),
    soonestSeconds: count()
      .describe('The minimum remaining delay from the rate limit, debounce or eta.')
      .exactOptional(),
  })
  .describe('Why the task is waiting. Present if it is in a per-key queue of a TaskQueue with perKey or unique.');

export type Parked = z.output<typeof parkedSchema>;

const busyKeySchema = z
  .strictObject({
    ...keyFields,
    waiting: count().describe('Waiting tasks of this key, merged ones included.'),
    running: count().describe('Tasks of this key that are in flight.'),
    merged: count().describe('Waiting tasks of this key that are merged into an equal call.'),
  })
  .describe('The tasks of one key.');

export type BusyKey = z.output<typeof busyKeySchema>;

const cycleSchema = z
  .strictObject({
    rule: z
      .enum(['PerKey', 'Unique'])
      .describe('PerKey: the running task holds a permit that the waiting one needs. Unique: they are equal calls.'),
    running: z.string().describe('The id of the running task.'),
    waiting: z.string().describe('The id of the waiting task, whose parent or root is the running one.'),
  })
  .describe('A possible deadlock: a running task, and a descendant that cannot finish before it.');

export type KeyCycle = z.output<typeof cycleSchema>;

/** The fields that a Backlog has for a keyed queue. */
export const keyedFields = {
  parked: count()
    .describe('How many of the waiting tasks are in per-key queues. Absent if the queue has neither perKey nor unique.')
    .exactOptional(),
  merged: count()
    .describe('How many duplicate calls were merged since the rules of the queue were set.')
    .exactOptional(),
  beyondMaxParked: count()
    .describe(
      'Tasks that stay in RabbitMQ, outside the per-key queues, because maxParked is reached. Absent otherwise.',
    )
    .exactOptional(),
  keys: count()
    .describe('How many keys have waiting or running tasks. Absent without perKey, and in lists of backlogs.')
    .exactOptional(),
  hasMoreKeys: z.literal(true).describe('Present if there are too many keys to count them all.').exactOptional(),
  cycles: z
    .array(cycleSchema)
    .describe(
      'Up to five running tasks that block a task that they sent themselves. This is a deadlock if the sender ' +
        'waits for that task. Absent if none is found, and in lists of backlogs.',
    )
    .exactOptional(),
  busiestKeys: z
    .array(busyKeySchema)
    .describe(
      'The 20 keys with the most tasks. The entries for tasks with a missing or unreadable key are always included.',
    )
    .exactOptional(),
};
