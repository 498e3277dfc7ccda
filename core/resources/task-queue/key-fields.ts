// The schemas of the TaskQueue fields for keyed queues, and of the related status fields: `perKey` (fairness and limits
// for each key, such as a tenant), `unique` (deduplication of equal calls) and `maxParked`.
import { z } from 'zod';
import { keyPathShape } from '../../traffic/key-rules.ts';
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
      'The path of the key in a message: kwargs.tenant, args[0], args[-1].user.id, headers.tenant, or task for ' +
        'the name of the task. With alternatives such as kwargs.tenant | args[0], the first that has a value is ' +
        'used. Messages without the key share one key that has no limits. Those whose arguments cannot be read, ' +
        'such as pickled ones, count as one key with limits.',
    ),
    maxInFlight: z
      .int()
      .min(1)
      .max(10_000)
      .exactOptional()
      .describe('The maximum number of tasks of one key that are in flight at once. 1 makes it a mutex.'),
    rateLimit: rateLimit()
      .exactOptional()
      .describe('How many tasks of one key may start in a second, minute or hour: 10/s, 5/m or 100/h.'),
    strictOrder: z
      .boolean()
      .exactOptional()
      .describe(
        'The next task of a key waits until the previous one has finished, including its retries and their ' +
          'countdowns. Needs maxInFlight: 1.',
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
    'Serves the keys of this queue, such as tenants, round-robin, and limits each key. Order is preserved ' +
      "within a key. The queue's own limits also apply.",
  );

export const uniqueSchema = z
  .array(
    z
      .strictObject({
        task: taskName().describe('The name of the task.'),
        key: keyPath()
          .exactOptional()
          .describe(
            'The value that identifies equal calls, as a path like perKey.key. The default is all arguments. ' +
              'Calls without this key are never merged, nor are calls with different perKey keys.',
          ),
        ignoreHeaders: z
          .array(headerPattern())
          .max(50)
          .exactOptional()
          .describe(
            "Headers that may differ between merged calls. Case does not matter, and - equals _. A final * matches any ending, so ['*'] ignores all. Calls that differ in another header run one after the other and never share an outcome. Celery's own headers and well-known tracing headers are always ignored.",
          ),
        includeScheduled: z
          .boolean()
          .exactOptional()
          .describe(
            'If true, a call with a countdown or eta is deduplicated from the moment it is sent. By default ' +
              'that starts once it is due.',
          ),
        keep: z
          .enum(['First', 'Last'])
          .exactOptional()
          .describe(
            'First, the default: a new call is merged into an equal call that is waiting or running. Last: a ' +
              'new call replaces a waiting one, and runs after a running one.',
          ),
        debounce: positiveDuration()
          .exactOptional()
          .describe('A call is delayed until no equal call has arrived for this duration.'),
        maxDelay: positiveDuration()
          .exactOptional()
          .describe(
            `The maximum total time that debounce may delay a call. The default is ${DEFAULT_MAX_DELAY_FACTOR} ` +
              'times debounce.',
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
    'Deduplicated tasks: equal calls are merged and run once. The caller of a merged call gets the outcome of ' +
      'the one that runs.',
  );

export const maxParkedSchema = z
  .string()
  .max(8)
  .regex(/^[1-9][0-9]{0,5}(Ki|Mi|Gi)$/, 'is not a valid size; write 64Mi or 1Gi')
  .describe(
    'With perKey or unique: the maximum total size of parked messages (those in per-key queues in Redis). ' +
      'Further messages stay in RabbitMQ, in order. At this limit, on both brokers, Workflows send no more than ' +
      `to any other queue. The default is ${DEFAULT_MAX_PARKED}.`,
  );

export const keyedStatusFields = {
  parked: count()
    .exactOptional()
    .describe(
      'With perKey or unique: how many of the waiting messages are in per-key queues in Redis, merged ones ' +
        'included. Absent while it is not known.',
    ),
  startable: count()
    .exactOptional()
    .describe(
      'How many of the parked tasks could start within 10 s under the limits of their keys. With more than 100 ' +
        'keys it is an estimate.',
    ),
  merged: count()
    .exactOptional()
    .describe('With unique: how many duplicate calls were merged since the rules of the queue were set.'),
  missingKey: count()
    .exactOptional()
    .describe(
      'How many messages lacked the key of perKey or unique since the rules last changed. They bypass the limits of perKey, and are not merged. Absent if none did.',
    ),
  keyed: count()
    .exactOptional()
    .describe(
      'Present with missingKey: how many messages were checked for a key in the same period, whether they had ' +
        'one or not.',
    ),
  separatedByHeader: z
    .array(
      z
        .strictObject({
          task: z.string().max(255).describe('The name of the task.'),
          header: z.string().max(255).describe('The name of the header that differed.'),
          calls: count().describe('How many equal calls were not merged since the last merge.'),
        })
        .describe('A task whose equal calls are not merged.'),
    )
    .max(100)
    .exactOptional()
    .describe(
      'The unique tasks of which at least 20 equal calls in a row were not merged, because a header differed. See ignoreHeaders.',
    ),
};
