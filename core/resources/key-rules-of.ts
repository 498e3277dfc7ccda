// The fields `perKey`, `unique` and `maxParked` of a TaskQueue, and their translation into the rules that Redis stores.
import { z } from 'zod';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { parseRateLimitMs } from '../celery/rate-limit.ts';
import { keyPathShape, parseKeyPath, type KeyPath, type KeyRules, type UniqueRule } from '../traffic/key-rules.ts';
import { positiveSpan, taskName } from './leaf.ts';

const DEFAULT_PARKED = '192Mi';
/** Without `maxDelay`, a call waits for so many times its `debounce` at most. */
const DEBOUNCES = 10;

const onePath = keyPathShape.source.slice(1, -1);
/** A name may contain `|`, so a `|` separates alternatives only where another path follows it. */
const pathSeparator = /(?<!\.) *\| *(?=task(?:$|[ |])|args\[|kwargs\.|headers\.)/;

const keyPath = () =>
  z
    .string()
    .max(255)
    .regex(
      new RegExp(String.raw`^${onePath}( +\| +${onePath})*$`),
      'is no path; write kwargs.tenant, args[0], args[0].user.id, headers.tenant or task, or alternatives such as kwargs.tenant | args[0]',
    );

const headerPattern = () =>
  z
    .string()
    .max(255)
    .regex(/^([^*]+\*?|\*)$/, 'is no header name; write x-request-id, or x-trace-* with one * at the end');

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
      'Where a message has its key: kwargs.tenant, args[0], args[-1].user.id, headers.tenant, or task for the name of the task. Of alternatives such as kwargs.tenant | args[0], the first that has a value counts. Messages without the key share one key that has no limits. Those whose arguments cannot be read, such as pickled ones, count as one key with limits.',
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
    strictOrder: z
      .boolean()
      .exactOptional()
      .describe(
        'The next task of a key waits until the previous one has ended for good, including its retries and their countdowns. Needs maxInFlight: 1.',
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
        ignoreHeaders: z
          .array(headerPattern())
          .max(50)
          .exactOptional()
          .describe(
            "Headers that may differ between merged calls, in any letter case. A final * matches any ending, so ['*'] ignores all. Calls that differ in another header run one after the other and never share an outcome. Celery's own headers and well-known tracing headers are always ignored.",
          ),
        includeScheduled: z
          .boolean()
          .exactOptional()
          .describe(
            'A call with a countdown or eta counts as waiting from the moment it is sent. By default it counts once it is due.',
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

/** The alternative paths in the text of a `key`, in order. */
export function keyPathsOf(text: string): readonly KeyPath[] {
  return text.split(pathSeparator).map(parseKeyPath);
}

function keyFieldsOf(text: string | undefined): Pick<KeyRules, 'key' | 'fallbackKeys'> {
  const [key, ...fallbackKeys] = text === undefined ? [] : keyPathsOf(text);
  return defined({ key, fallbackKeys: fallbackKeys.length > 0 ? fallbackKeys : undefined });
}

/** Options that are off are left out, because any change of the stored text sorts all waiting messages anew. */
const flag = (isOn: boolean | undefined): true | undefined => (isOn === true ? true : undefined);

function limitsOf(perKey: KeyedSpec['perKey']): Omit<KeyRules, 'unique' | 'parkedBytes'> {
  if (perKey === undefined) return {};
  const { key, maxInFlight, rateLimit: rate, strictOrder } = perKey;
  const everyMs = rate === undefined ? undefined : parseRateLimitMs(rate);
  return defined({ ...keyFieldsOf(key), maxInFlight, everyMs, strictOrder: flag(strictOrder) });
}

function uniqueRuleOf(entry: z.output<typeof uniqueSchema>[number]): UniqueRule {
  const { key, keep, debounce = '', maxDelay = '', ignoreHeaders = [], includeScheduled } = entry;
  const debounceMs = parseDurationMs(debounce);
  // Only ASCII letters are lowered, as Lua does with the names of a message's headers.
  const ignored = [
    ...new Set(ignoreHeaders.map((name) => name.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()))),
  ].toSorted();
  return defined({
    ...keyFieldsOf(key),
    keepsLast: flag(keep === 'Last'),
    debounceMs,
    maxDelayMs: debounceMs === undefined ? undefined : (parseDurationMs(maxDelay) ?? DEBOUNCES * debounceMs),
    ignoreHeaders: ignored.length > 0 ? ignored : undefined,
    includeScheduled: flag(includeScheduled),
  });
}
