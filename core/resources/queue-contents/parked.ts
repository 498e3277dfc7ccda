// The data API's schemas for keyed queues (TaskQueues with `perKey` or `unique`). Their messages are parked in one
// queue per key. These fields say why a parked task is waiting, and which keys are the busiest.
import { z } from 'zod';

const count = () => z.int().min(0);

const keyFields = {
  line: z
    .enum(['Key', 'NoKey', 'Unreadable'])
    .describe(
      'Key: the messages have a key. NoKey: they have nothing at the path of perKey. Unreadable: their arguments cannot be read, and they count as one key.',
    ),
  key: z
    .string()
    .describe('The key, as within the quotes of JSON. A long one is cut. Backlogs leave it out.')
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
        'Turn: no limit of its key holds it. MaxInFlight and RateLimit: that limit of perKey does. Debounce: it waits for quiet. EqualTask: it begins after the survivor. Merged: it gets the outcome of the survivor. Outcome: the survivor has ended, and a worker has to store that for this task. Suspended: its Workflow is. Eta: it is a unique call whose eta has not come. StrictOrder: an earlier task of its key is waiting for a retry.',
      ),
    ...keyFields,
    ahead: count().describe('How many tasks of its key begin before it.').exactOptional(),
    running: count().describe('How many tasks of its key workers have.').exactOptional(),
    limit: z.string().describe('The value of the limit that holds it.').exactOptional(),
    survivor: z.string().describe('The id of the task for which it waits.').exactOptional(),
    soonestSeconds: count().describe('Its rate, debounce or eta holds it at least so much longer.').exactOptional(),
  })
  .describe('Present if the task is sorted by key, in a TaskQueue with perKey or unique: what it waits for.');

export type Parked = z.output<typeof parkedSchema>;

const busyKeySchema = z
  .strictObject({
    ...keyFields,
    waiting: count().describe('Its parked tasks, merged ones included.'),
    running: count().describe('Its tasks that workers have.'),
    merged: count().describe('Those of its waiting tasks that are merged into another.'),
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
  .describe('A running task, and a descendant that cannot end before it.');

export type KeyCycle = z.output<typeof cycleSchema>;

/** The fields that a Backlog has for a keyed queue. */
export const keyedFields = {
  parked: count()
    .describe('How many of the waiting tasks are sorted by key. Absent if the queue has neither perKey nor unique.')
    .exactOptional(),
  merged: count().describe('How many calls were merged into others since the queue got its rules.').exactOptional(),
  beyondMaxParked: count()
    .describe('Tasks that stay in RabbitMQ, unsorted, because maxParked is reached. Absent if it is not.')
    .exactOptional(),
  keys: count()
    .describe('How many keys have waiting or running tasks. Absent without perKey, and in lists of backlogs.')
    .exactOptional(),
  hasMoreKeys: z.literal(true).describe('Present if there are too many keys to count them all.').exactOptional(),
  cycles: z
    .array(cycleSchema)
    .describe(
      'Up to five running tasks that block a task which they have sent. If one waits for that task, it is a deadlock. Absent if none is found, and in lists of backlogs.',
    )
    .exactOptional(),
  busiestKeys: z
    .array(busyKeySchema)
    .describe('The 20 keys with the most tasks, and in any case the tasks without a key and the unreadable ones.')
    .exactOptional(),
};
