import { z } from 'zod';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { parseRateLimitMs } from '../celery/rate-limit.ts';
import { keyPathShape, parseKeyPath, type KeyRules, type UniqueRule } from '../traffic/key-rules.ts';
import { positiveSpan, taskName } from './leaf.ts';

const DEFAULT_PARKED = '192Mi';
/** Without `maxDelay`, a call waits for so many times its `debounce` at most. */
const DEBOUNCES = 10;

const keyPath = () =>
  z
    .string()
    .max(255)
    .regex(keyPathShape, 'is no path; write kwargs.tenant, args[0], args[0].user.id, headers.tenant or task');

export const rateLimit = () =>
  z
    .string()
    .max(20)
    .regex(
      /^(\d*[1-9]\d*(\.\d+)?|0+\.\d*[1-9]\d*)(\/[smh])?$/,
      'is no rate above 0: write 10/s, 5/m or 100/h, or paused: true to stop the queue',
    );

export const perKeySchema = z
  .strictObject({
    key: keyPath().describe(
      'Where a message has its key: kwargs.tenant, args[0], args[-1].user.id, headers.tenant, or task for the name of the task. Messages without one take turns as one key, without limits. Those whose arguments cannot be read, such as pickled ones, count as one key with limits.',
    ),
    maxInFlight: z
      .int()
      .min(1)
      .max(10_000)
      .exactOptional()
      .describe('How many tasks of one key workers may have at the same time. 1 makes it a mutex.'),
    rateLimit: rateLimit()
      .exactOptional()
      .describe('How many tasks of one key may start in a second, minute or hour: 10/s, 5/m or 100/h.'),
  })
  .describe(
    "Lets the keys of this queue, such as tenants, take turns, and limits each. Within a key the order stays. The queue's own limits hold as well.",
  );

export const uniqueSchema = z
  .array(
    z
      .strictObject({
        task: taskName().describe('The name of the task.'),
        key: keyPath()
          .exactOptional()
          .describe(
            'What makes two calls equal, as a path like that of perKey. The default is all arguments. A call without this key is merged with no other, and neither are calls with different keys of perKey.',
          ),
        keep: z
          .enum(['First', 'Last'])
          .exactOptional()
          .describe(
            'First, the default: a new call is merged into an equal one that waits or runs. Last: it replaces one that waits, and runs after one that runs.',
          ),
        debounce: positiveSpan().exactOptional().describe('A call waits until no equal one has come for this long.'),
        maxDelay: positiveSpan()
          .exactOptional()
          .describe(`How long debounce may hold a call back in all. The default is ${DEBOUNCES} times debounce.`),
      })
      .meta({
        'x-kubernetes-validations': [
          { rule: '!has(self.maxDelay) || has(self.debounce)', message: 'maxDelay limits debounce; set that too' },
        ],
      })
      .describe('A task whose equal calls are merged.'),
  )
  .max(100)
  .meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['task'] })
  .describe('Tasks whose equal calls run once. The caller of a merged call gets the outcome of the one that runs.');

export const maxParkedSchema = z
  .string()
  .max(8)
  .regex(/^[1-9][0-9]{0,5}(Ki|Mi|Gi)$/, 'is no size; write 64Mi or 1Gi')
  .describe(
    `With perKey or unique: the size of all parked messages at which further ones stay in RabbitMQ, in their order. On both brokers, Workflows then send no more than to any other queue. The default is ${DEFAULT_PARKED}.`,
  );

export interface KeyedSpec {
  readonly perKey?: z.output<typeof perKeySchema>;
  readonly unique?: z.output<typeof uniqueSchema>;
  readonly maxParked?: string;
}

/** The rules by key of a TaskQueue. Undefined if it has none. */
export function keyRulesOf({ perKey, unique = [], maxParked = DEFAULT_PARKED }: KeyedSpec): KeyRules | undefined {
  if (perKey === undefined && unique.length === 0) return undefined;
  // Another order of the list must not sort the messages anew.
  const byTask = unique.toSorted((one, other) => (one.task < other.task ? -1 : 1));
  return {
    ...limitsOf(perKey),
    unique: Object.fromEntries(byTask.map((each) => [each.task, uniqueRuleOf(each)])),
    parkedBytes: Number.parseInt(maxParked, 10) * 1024 ** (1 + ['Ki', 'Mi', 'Gi'].indexOf(maxParked.slice(-2))),
  };
}

function limitsOf(perKey: KeyedSpec['perKey']): Pick<KeyRules, 'key' | 'maxInFlight' | 'everyMs'> {
  if (perKey === undefined) return {};
  const everyMs = perKey.rateLimit === undefined ? undefined : parseRateLimitMs(perKey.rateLimit);
  return defined({ key: parseKeyPath(perKey.key), maxInFlight: perKey.maxInFlight, everyMs });
}

function uniqueRuleOf({ key, keep, debounce = '', maxDelay = '' }: z.output<typeof uniqueSchema>[number]): UniqueRule {
  const debounceMs = parseDurationMs(debounce);
  return defined({
    key: key === undefined ? undefined : parseKeyPath(key),
    keepsLast: keep === 'Last' ? (true as const) : undefined,
    debounceMs,
    maxDelayMs: debounceMs === undefined ? undefined : (parseDurationMs(maxDelay) ?? DEBOUNCES * debounceMs),
  });
}
