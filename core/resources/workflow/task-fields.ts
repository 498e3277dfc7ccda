// The schemas of the fields of a task call in a Workflow's spec: arguments, queue, priority, delays, retries and time
// limits. Elements, maps and handlers each combine a subset of them. This is the table of task options: the CRD, its
// validation rules, the types and the reference page derive from it.
import { z } from 'zod';
import { instant, objectName, positiveDuration, limitedDuration, durationOrInstant } from '../scalar-schemas.ts';
import { retrySchema } from './retry.ts';
import { cacheSchema } from './cache.ts';

/** Any JSON. Only the task interprets it. Numbers keep their source text. */
const anyJson = () => z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true });

const maxArguments = 1000;

/** A list of any JSON, which is not copied. */
const argsSchema = z
  .array(anyJson(), 'must be a list')
  .max(maxArguments, `has more than ${maxArguments} entries; pass them as a single list argument`)
  .describe(
    'Positional arguments: any JSON. The result of the previous step comes before them, unless `immutable` is ' +
      'true.',
  );

const kwargsSchema = z
  .record(z.string().max(255, 'has a name of more than 255 characters'), anyJson(), 'must be an object')
  .describe('Keyword arguments: any JSON.');

/** When and where a call runs, and its limits. */
const executionFields = {
  queue: objectName()
    .exactOptional()
    .describe(
      'The TaskQueue for the task. It must be in this namespace. If unset, the routes of the TaskQueues ' +
        "decide, or else the Workflow's spec.defaultQueue.",
    ),
  priority: z
    .int('must be an integer')
    .min(0, 'must be 0 or more')
    .max(9, 'must be at most 9')
    .exactOptional()
    .describe(
      'From 0 to 9, where 9 is the most urgent. This applies to every broker. If unset, the task is sent ' +
        'without a priority, as in Celery.',
    ),
  countdown: limitedDuration()
    .exactOptional()
    .describe(
      'A delay, such as 90s. It counts from when the task could otherwise start. The task waits in the ' +
        'operator, not in a worker.',
    ),
  eta: instant().exactOptional().describe('The earliest time to run the task. Example: 2027-01-31T08:00:00Z.'),
  expires: durationOrInstant()
    .exactOptional()
    .describe(
      'The latest time the task may start. Write a timestamp, or a duration that counts from when the task ' +
        'becomes due. If no worker has started the task by then, it fails with Expired.',
    ),
  retry: retrySchema
    .exactOptional()
    .describe('Retries the task if it fails. If unset, the task runs again only if it was lost with its worker.'),
  timeLimit: positiveDuration()
    .exactOptional()
    .describe("Celery's time_limit. The worker kills an attempt that runs longer."),
  softTimeLimit: positiveDuration()
    .exactOptional()
    .describe(
      "Celery's soft_time_limit. If an attempt runs longer, the worker signals it to stop. Must be less than " +
        'timeLimit.',
    ),
  waitLimit: positiveDuration()
    .exactOptional()
    .describe(
      'The longest wait for a worker. An attempt that has not started this long after it became due fails with ' +
        'WaitLimitExceeded.',
    ),
} as const;

/** The options with a single value. The compiler makes each table that is keyed by them list a new one. */
export type ScalarOption = Exclude<keyof typeof executionFields, 'retry'>;

/**
 * Only regular steps have `cache`. Handlers and `finally` are called for their side effects, so they are never cached.
 */
export const cacheField = cacheSchema
  .exactOptional()
  .describe(
    'Reuse the result of an equal call. The task does not run if a call with the same task name, queue, headers, ' +
      'cache.version and arguments has succeeded. Concurrent equal calls run once.',
  );

/** How a task receives and returns large data. Like `cache`, these fields are for regular steps only. */
export const dataFields = {
  stream: z
    .boolean('must be true or false')
    .exactOptional()
    .describe(
      'If true, the task gets lists item by item. This applies to the result of the previous step and to each ' +
        '{$result: name} argument. In place of a list the task gets an iterator in Python, and an async iterator ' +
        'in TypeScript.',
    ),
  binary: z
    .boolean('must be true or false')
    .exactOptional()
    .describe(
      'If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. They keep their types in ' +
        'the next task. The arrays of a Python task need no option. The connection Secret must name a store in its ' +
        'key `values`.',
    ),
} as const;

/** The fields of a task that a map calls for every item. */
export const itemTaskFields = {
  args: argsSchema.exactOptional(),
  kwargs: kwargsSchema.exactOptional(),
  ...executionFields,
  cache: cacheField,
  ...dataFields,
} as const;

/**
 * The fields that accompany `task` outside a map. They have no defaults, because these keys are immutable once a
 * Workflow exists.
 */
export const taskFields = {
  args: argsSchema.exactOptional(),
  kwargs: kwargsSchema.exactOptional(),
  immutable: z
    .boolean('must be true or false')
    .exactOptional()
    .describe("Celery's .si(). If true, the task gets only its own arguments, not the result of the previous step."),
  ...executionFields,
} as const;
