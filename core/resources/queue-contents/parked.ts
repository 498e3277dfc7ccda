// The data API's schemas for keyed queues (TaskQueues with `perKey` or `unique`). Their messages are parked: moved into
// one queue per key. These fields say why a parked task is waiting, and which keys are the busiest.
import { z } from 'zod';

const count = () => z.int().min(0);

const keyFields = {
  line: z
    .enum(['Key', 'NoKey', 'Unreadable'])
    .describe(
      "Whether the messages have a key: the value, such as a tenant, at the path in the TaskQueue's " +
        'spec.perKey.key. Key: they have one. NoKey: they have no value at that path. Unreadable: their ' +
        'arguments cannot be read, and all such messages count as one key.',
    ),
  key: z
    .string()
    .describe(
      'The value, such as a tenant, by which spec.perKey of the TaskQueue groups tasks, as a JSON string ' +
        'without the quotes. A long key is truncated. A Backlog omits this field, but a KeyBacklog has it.',
    )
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
        'Throttled',
      ])
      .describe(
        'Why the task is waiting under spec.perKey or spec.unique of its TaskQueue. Turn: no per-key limit ' +
          'blocks it, and it only waits for its turn. MaxInFlight and RateLimit: that limit of perKey blocks it. ' +
          'Debounce: its debounce period has not passed. EqualTask: it starts after an equal call, whose id is ' +
          'in the field `survivor`. Merged: it does not run, and gets the outcome of the equal call. Outcome: ' +
          'the equal call has ended, and a worker must still copy the outcome to this task. Suspended: its ' +
          'Workflow is suspended. Eta: it is a deduplicated call whose eta has not been reached. StrictOrder: an ' +
          'earlier task of its key is waiting for a retry. Throttled: an API has refused a call of its key lately.',
      ),
    ...keyFields,
    ahead: count()
      .describe('How many tasks with the same key (the value of perKey.key, such as a tenant) start before this one.')
      .exactOptional(),
    running: count()
      .describe(
        'How many tasks with the same key are in flight: received by a worker and not finished. The key is the ' +
          'value of perKey.key, such as a tenant.',
      )
      .exactOptional(),
    holders: z
      .array(z.string())
      .describe('The ids of up to ten tasks in flight with the same key, if perKey.maxInFlight blocks the task.')
      .exactOptional(),
    limit: z
      .string()
      .describe('The value of perKey.maxInFlight or perKey.rateLimit, if that limit blocks the task.')
      .exactOptional(),
    survivor: z
      .string()
      .describe('The id of the task that this task is waiting for, such as the equal call that runs in its place.')
      .exactOptional(),
    soonestSeconds: count()
      .describe(
        'The minimum number of seconds that the task must still wait because of a rate limit, debounce or its ' +
          'eta.',
      )
      .exactOptional(),
  })
  .describe(
    'Why the task is waiting. Present if its TaskQueue sets spec.perKey or spec.unique, and the task was moved ' +
      'to the queue for its key in Redis.',
  );

export type Parked = z.output<typeof parkedSchema>;

const busyKeySchema = z
  .strictObject({
    ...keyFields,
    waiting: count().describe('Waiting tasks of this key, including duplicates that were merged into an equal call.'),
    running: count().describe('Tasks of this key that workers have received and not finished.'),
    merged: count().describe(
      'Waiting tasks of this key that are duplicates, which spec.unique of the TaskQueue merged into an equal ' +
        'call.',
    ),
  })
  .describe('The task counts for one value of perKey.key, such as one tenant.');

export type BusyKey = z.output<typeof busyKeySchema>;

const cycleSchema = z
  .strictObject({
    rule: z
      .enum(['PerKey', 'Unique'])
      .describe(
        'The setting of the TaskQueue that blocks the waiting task. PerKey: it has the same key as the running ' +
          'task, and that key is at its concurrency limit. Unique: the two tasks are equal calls.',
      ),
    running: z.string().describe('The id of the running task.'),
    waiting: z
      .string()
      .describe('The id of the waiting task. Its Celery parent_id or root_id is that of the running task.'),
  })
  .describe('A possible deadlock: a running task, and a descendant that cannot finish before it.');

export type KeyCycle = z.output<typeof cycleSchema>;

/** The fields that a Backlog has for a keyed queue. */
export const keyedFields = {
  parked: count()
    .describe(
      'How many of the waiting tasks were moved to per-key queues in Redis, where spec.perKey and spec.unique ' +
        'of the TaskQueue are enforced. Absent if the TaskQueue sets neither.',
    )
    .exactOptional(),
  merged: count()
    .describe(
      'How many duplicate task calls were merged into an equal call (spec.unique of the TaskQueue) since ' +
        'spec.perKey and spec.unique of the queue were set.',
    )
    .exactOptional(),
  beyondMaxParked: count()
    .describe(
      'How many tasks stay in RabbitMQ because the per-key queues in Redis have reached their size limit, ' +
        'spec.maxParked of the TaskQueue. Absent below that limit.',
    )
    .exactOptional(),
  keys: count()
    .describe(
      'How many keys (values of perKey.key, such as tenants) have waiting or running tasks. Absent without ' +
        'perKey, and in lists of backlogs.',
    )
    .exactOptional(),
  hasMoreKeys: z
    .literal(true)
    .describe('Present if there are too many keys (values of perKey.key) to count them all in the field `keys`.')
    .exactOptional(),
  cycles: z
    .array(cycleSchema)
    .describe(
      'Up to five possible deadlocks. In each, a running task has sent another task, and spec.perKey or ' +
        'spec.unique keeps that task from finishing before its sender. It is a deadlock if the sender waits for ' +
        'the result. Absent if none is found, and in lists of backlogs.',
    )
    .exactOptional(),
  busiestKeys: z
    .array(busyKeySchema)
    .describe(
      'The 20 keys (values of perKey.key, such as tenants) with the most tasks. The entries for tasks with a ' +
        'missing or unreadable key are always included.',
    )
    .exactOptional(),
};
