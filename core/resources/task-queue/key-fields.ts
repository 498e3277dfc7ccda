// The schemas of the TaskQueue fields for keyed queues, and of the related status fields: `perKey` (fairness and limits
// for each key, such as a tenant), `unique` (deduplication of equal calls) and `maxParked`.
import { z } from 'zod';
import { keyPathShape } from '#core/queues/traffic/key-rules.ts';
import { DEFAULT_MAX_DELAY_FACTOR, DEFAULT_MAX_PARKED } from './key-defaults.ts';
import { count, positiveDuration, taskName } from '../scalar-schemas.ts';

const onePath = keyPathShape.source.slice(1, -1);

const keyPath = () =>
  z
    .string()
    .max(255)
    .regex(
      new RegExp(String.raw`^${onePath}( +\| +${onePath})*$`),
      'is not a valid key path; write kwargs.tenant, args[0], args[0].user.id, headers.tenant or task, or ' +
        'alternatives such as kwargs.tenant | args[0]',
    );

const headerPattern = () =>
  z
    .string()
    .max(255)
    .regex(/^([^*]+\*?|\*)$/, 'is not a valid header name; write x-request-id, or x-trace-* with one * at the end');

export const rateLimit = () =>
  z
    .string()
    .max(20)
    .regex(
      /^(\d*[1-9]\d*(\.\d+)?|0+\.\d*[1-9]\d*)(\/[smh])?$/,
      'must be a rate above 0: write 10/s, 5/m or 100/h, or paused: true to stop the queue',
    );

export const perKeySchema = z
  .strictObject({
    key: keyPath().describe(
      'Where to find the key, the value by which tasks are grouped, in each message. Examples: kwargs.tenant, ' +
        'args[0], args[-1].user.id, headers.tenant, or `task` to group by task name. With alternatives such as ' +
        'kwargs.tenant | args[0], the first that has a value is used. Messages that lack the key form one group, ' +
        'which is exempt from the perKey limits. Messages whose arguments cannot be read, such as pickled ones, ' +
        'form another group, which is limited like one key.',
    ),
    maxInFlight: z
      .int()
      .min(1)
      .max(10_000)
      .exactOptional()
      .describe(
        'The maximum number of tasks with the same value of perKey.key, such as the same tenant, that workers ' +
          'may process at once. With 1, they run one at a time.',
      ),
    rateLimit: rateLimit()
      .exactOptional()
      .describe(
        'How many tasks with the same value of perKey.key, such as the same tenant, may start in a second, ' +
          'minute or hour: 10/s, 5/m or 100/h.',
      ),
    strictOrder: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, tasks with the same value of perKey.key run strictly in order: each waits until the previous ' +
          'one has finished, including its retries and their countdowns. Needs perKey.maxInFlight: 1.',
      ),
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: '!has(self.strictOrder) || !self.strictOrder || (has(self.maxInFlight) && self.maxInFlight == 1)',
        message: 'strictOrder runs the tasks of a key one at a time; set maxInFlight: 1 in perKey too',
      },
    ],
  })
  .describe(
    'Groups the tasks of this queue by a key from their message, such as a tenant id. Workers serve the keys ' +
      'round-robin, and each key can have a concurrency limit and a rate limit. Order is preserved within a key. ' +
      "The queue's own limits also apply.",
  );

export const uniqueSchema = z
  .array(
    z
      .strictObject({
        task: taskName().describe('The name of the task.'),
        key: keyPath()
          .exactOptional()
          .describe(
            'The part of a call that is compared to find duplicates, such as kwargs.order_id, args[0].user.id ' +
              'or headers.tenant. By default all arguments are compared. A call that lacks this part is never ' +
              'treated as a duplicate. If the queue also sets perKey, duplicates must have the same value of ' +
              'perKey.key too.',
          ),
        ignoreHeaders: z
          .array(headerPattern())
          .max(50)
          .exactOptional()
          .describe(
            'Message headers that are ignored when calls are compared to find duplicates, such as x-request-id. ' +
              "Names are case-insensitive, and - and _ are treated alike. A final * matches any ending, so ['*'] " +
              'ignores all headers. Calls that differ in another header run one after the other and never share ' +
              "an outcome. Celery's own headers and well-known tracing headers are always ignored.",
          ),
        includeScheduled: z
          .boolean()
          .exactOptional()
          .describe(
            'If true, a call with a countdown or eta is deduplicated from the moment it is sent. By default it ' +
              'is deduplicated only once it is due.',
          ),
        keep: z
          .enum(['First', 'Last'])
          .exactOptional()
          .describe(
            'Which of several equal calls runs. First, the default: a new call does not run if an equal call is ' +
              'waiting or running, and gets the outcome of that call. Last: a new call replaces an equal call ' +
              'that is waiting, and runs after one that is running.',
          ),
        debounce: positiveDuration()
          .exactOptional()
          .describe('A quiet period, such as 30s. A call is delayed until no equal call has arrived for this long.'),
        maxDelay: positiveDuration()
          .exactOptional()
          .describe(
            'The maximum total time by which the field `debounce` may delay a call. The default is ' +
              `${DEFAULT_MAX_DELAY_FACTOR} times that field's value.`,
          ),
      })
      .meta({
        'x-kubernetes-validations': [
          {
            rule: '!has(self.maxDelay) || has(self.debounce)',
            message: 'maxDelay requires debounce; set debounce too, or remove maxDelay',
          },
        ],
      })
      .describe('A task whose equal calls are merged.'),
  )
  .max(100)
  .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['task'] })
  .describe(
    'The tasks to deduplicate. Equal calls of such a task, by default those with the same arguments, are ' +
      'merged: one of them runs, and all callers get its outcome.',
  );

export const maxParkedSchema = z
  .string()
  .max(8)
  .regex(/^[1-9][0-9]{0,5}(Ki|Mi|Gi)$/, 'is not a valid size; write 64Mi or 1Gi')
  .describe(
    'If spec.perKey or spec.unique is set, waiting messages are moved to per-key queues in Redis. This field ' +
      'limits their total size, such as 64Mi or 1Gi. Further messages stay in RabbitMQ, in order. At this limit, ' +
      'with either broker, the operator sends tasks of Workflows only when a worker can start them soon, as on ' +
      `any other queue. The default is ${DEFAULT_MAX_PARKED}.`,
  );

export const keyedStatusFields = {
  parked: count()
    .exactOptional()
    .describe(
      'With spec.perKey or spec.unique: how many of the waiting messages are in per-key queues in Redis, ' +
        'including duplicates that were merged into an equal call. Absent while it is not known.',
    ),
  startable: count()
    .exactOptional()
    .describe(
      'With spec.perKey or spec.unique: how many of the tasks that wait in per-key queues could start within ' +
        '10 s under the per-key limits. With more than 100 keys, the number is an estimate.',
    ),
  merged: count()
    .exactOptional()
    .describe(
      'With spec.unique: how many duplicate task calls were merged into an equal call since spec.perKey and ' +
        'spec.unique of the queue were set.',
    ),
  missingKey: count()
    .exactOptional()
    .describe(
      'How many messages lacked their key: the value at the path in spec.perKey.key or spec.unique[].key, such ' +
        'as kwargs.tenant. Counted since those rules last changed. Such messages bypass the limits of perKey, ' +
        'and are not deduplicated. Absent if there were none.',
    ),
  keyed: count()
    .exactOptional()
    .describe(
      'How many messages were checked for a key (the value at the path in spec.perKey.key or ' +
        'spec.unique[].key) since those rules last changed. Present only together with status.missingKey, which ' +
        'counts those without a key.',
    ),
  separatedByHeader: z
    .array(
      z
        .strictObject({
          task: z.string().max(255).describe('The name of the task.'),
          header: z.string().max(255).describe('The name of the header that differed.'),
          calls: count().describe('How many equal calls of this task in a row were not deduplicated.'),
        })
        .describe('A task whose equal calls are not merged.'),
    )
    .max(100)
    .exactOptional()
    .describe(
      'The tasks in spec.unique for which at least 20 equal calls in a row were not deduplicated, because a ' +
        'message header differed. To ignore that header, list it in spec.unique[].ignoreHeaders.',
    ),
};
