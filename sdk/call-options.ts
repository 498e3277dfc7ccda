// The options that the TypeScript client accepts for tasks, canvases and runs, and their validation. An invalid option
// throws a `TypeError` that says what to give instead.
import { nearestWord } from '#core/base/nearest-word.ts';
import { isClientHeader } from '#core/celery/headers/client-headers.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { isMapFailures, isMaxFailures } from '#core/resources/workflow/max-failures.ts';
import { readRetry } from '#core/runs/from-celery/options/retry-option.ts';
import { formatValue } from '#worker/tasks/option-values.ts';
import type { RunOutcome, Step } from './canvas-types.ts';

/** How a task is sent. The options do the same as in Celery's `apply_async`. Times are in seconds. */
export interface CallOptions {
  /**
   * The name of the queue in the broker. Default: the operator chooses, by the routes of the TaskQueues and Celery
   * apps.
   */
  readonly queue?: string | undefined;
  /** From 0 to 9. On every broker 9 is the most urgent. */
  readonly priority?: number | undefined;
  /** Start no sooner than this many seconds after the task is due. */
  readonly countdown?: number | undefined;
  /** Start no sooner than this time. */
  readonly eta?: Date | undefined;
  /** Do not start after this many seconds, or after this time. */
  readonly expires?: number | Date | undefined;
  readonly timeLimit?: number | undefined;
  readonly softTimeLimit?: number | undefined;
  /** Custom headers. The task reads them from `request.headers`. */
  readonly headers?: Readonly<Record<string, unknown>> | undefined;
  /** Default: a new UUID. */
  readonly taskId?: string | undefined;
  /** Store no result for a single task. A canvas stores its results regardless. */
  readonly ignoreResult?: boolean | undefined;
  /** Reuse the result of an earlier equal call. `ttl` is seconds, or text such as `24h`. Celery has no equivalent. */
  readonly cache?:
    | { readonly ttl: number | string; readonly version?: string | undefined; readonly sameImage?: boolean | undefined }
    | undefined;
  /** Lets the operator run the task again after a failure. This is not Celery's option of the same name. */
  readonly retry?: RetryOptions | undefined;
}

/** As `retry` in a Workflow. A time is seconds, or text such as `1m`. */
export interface RetryOptions {
  readonly maxRetries?: number | undefined;
  readonly backoff?: number | string | undefined;
  readonly maxBackoff?: number | string | undefined;
  readonly jitter?: boolean | undefined;
  /** The names of the errors that cause a retry. Default: all. */
  readonly for?: readonly string[] | undefined;
  /** A condition in CEL over `error` and `attempt`. */
  readonly when?: string | undefined;
  /** The name in the broker of the queue for retries. */
  readonly escalateTo?: string | undefined;
  readonly onLost?: 'Retry' | 'Fail' | undefined;
}

export interface FinallyOptions {
  /** Single tasks that run at the very end, whatever the outcome. Each gets a `RunOutcome` first, unless it is immutable. */
  readonly finally?: readonly (Step<[RunOutcome]> | Step<[]>)[] | undefined;
}

/** Fields of the Workflow. A time is seconds, or text such as `1h`. */
export interface RunOptions {
  /** Shown in lists instead of the run's generated name. Everybody who may view runs sees it. */
  readonly title?: string | undefined;
  readonly deadline?: number | string | undefined;
  readonly ttlAfterFinished?: number | string | undefined;
  readonly maxParallel?: number | undefined;
  /** The TaskQueue for tasks without a queue and without a route. */
  readonly defaultQueue?: string | undefined;
  readonly showResult?: boolean | undefined;
  /** Run tasks with `cache` even if the cache has their results. */
  readonly noCache?: boolean | undefined;
  /** Limits how many runs with the same name and key are in progress. */
  readonly limit?: LimitOptions | undefined;
  /** Whether the run waits while a release of its pools is rolling out. Default: `Never`. */
  readonly waitForRelease?: 'Never' | 'OrFail' | 'Preferred' | 'Required' | undefined;
}

/** As `limit` in a Workflow. */
export interface LimitOptions {
  /** Required, except for a run of a template, whose name is the default. */
  readonly name?: string | undefined;
  readonly key?: string | number | undefined;
  /** Default: 1. */
  readonly maxRunning?: number | undefined;
  /** What the run does if no permit is free. Default: `Wait`. */
  readonly overlap?: 'Wait' | 'Skip' | 'Replace' | undefined;
}

/** Options of a group or a chord. */
export interface GroupOptions {
  /**
   * How many members may fail and give null: a count, or a percentage. After one more failure, the others are
   * cancelled.
   */
  readonly maxFailures?: number | `${number}%` | undefined;
}

export interface MapOptions {
  /** As in a group, where a batch counts once. With `'100 items'` or `'2% of items'`, each of its items counts. */
  readonly maxFailures?: GroupOptions['maxFailures'] | `${number} item${'s' | ''}` | `${number}% of items`;
  /** Maximum number of items, or batches, that are in progress at the same time. */
  readonly maxParallel?: number | undefined;
  /** The task gets up to this many items as one list, and returns a list with one result for each. */
  readonly batch?: number | undefined;
}

export interface SendOptions extends CallOptions, RunOptions, FinallyOptions {}

/** Returns advice if the value is invalid. */
type Check = (value: unknown) => string | undefined;

const expecting =
  (what: string, isValid: (value: unknown) => boolean): Check =>
  (value) =>
    isValid(value) ? undefined : `give ${what}`;

/** Python's `datetime` ends with the year 9999. */
const maxSeconds = 1e11;
const isSeconds = (value: unknown): value is number => typeof value === 'number' && Math.abs(value) < maxSeconds;
const isPositive = (value: unknown): boolean => isSeconds(value) && value > 0;
const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
const isValidDate = (value: unknown): boolean =>
  value instanceof Date && value.getUTCFullYear() >= 1 && value.getUTCFullYear() <= 9999;

const text = expecting('a non-empty string', isText);
const flag = expecting('true or false', (value) => typeof value === 'boolean');
const limit = expecting('a positive number of seconds', isPositive);
const duration = expecting("seconds, or a string such as '1h'", (value) => isPositive(value) || isText(value));

const count = expecting('a whole number, at least 1', (value) => Number.isInteger(value) && isPositive(value));

const callChecks: Readonly<Record<keyof CallOptions, Check>> = {
  queue: text,
  priority: expecting('a whole number from 0 to 9', (value) => typeof value === 'number' && /^\d$/.test(String(value))),
  countdown: expecting('seconds', isSeconds),
  eta: expecting('a valid Date', isValidDate),
  expires: expecting('seconds, or a valid Date', (value) => isSeconds(value) || isValidDate(value)),
  timeLimit: limit,
  softTimeLimit: limit,
  headers(value) {
    if (typeof value !== 'object' || value === null || Symbol.iterator in value) return 'give an object';
    const reserved = Object.keys(value).find((name) => !isClientHeader(name));
    return reserved === undefined ? undefined : `rename ${reserved}, which only Celery and Arpeggio set`;
  },
  taskId: text,
  ignoreResult: flag,
  cache: expecting("an object such as { ttl: '24h', version: '3' }", (value) => {
    const { ttl, version = '', sameImage = false, ...others } = (value ?? {}) as Readonly<Record<string, unknown>>;
    const hasValidTtl = isPositive(typeof ttl === 'string' ? parseDurationMs(ttl) : ttl);
    return (
      hasValidTtl && typeof version === 'string' && typeof sameImage === 'boolean' && Object.keys(others).length === 0
    );
  }),
  retry(value) {
    const read = readRetry(value);
    return read.ok ? undefined : read.error;
  },
};

const limitChecks: Readonly<Record<keyof LimitOptions, Check>> = {
  name: text,
  key: expecting('a string or a whole number', (value) => typeof value === 'string' || Number.isSafeInteger(value)),
  maxRunning: count,
  overlap: expecting("'Wait', 'Skip' or 'Replace'", (value) => ['Wait', 'Skip', 'Replace'].includes(value as string)),
};

const runChecks: Readonly<Record<keyof RunOptions, Check>> = {
  title: text,
  deadline: duration,
  ttlAfterFinished: expecting(
    "seconds, or a string such as '1h'",
    (value) => value === 0 || duration(value) === undefined,
  ),
  maxParallel: count,
  defaultQueue: text,
  showResult: flag,
  noCache: flag,
  limit: (value) => void checked(value, limitChecks),
  waitForRelease: expecting("'Never', 'OrFail', 'Preferred' or 'Required'", (value) =>
    ['Never', 'OrFail', 'Preferred', 'Required'].includes(value as string),
  ),
};

const finallyChecks: Readonly<Record<keyof FinallyOptions, Check>> = {
  finally: expecting('a list of signatures, such as [cleanUp.s()]', Array.isArray),
};

const groupChecks: Readonly<Record<keyof GroupOptions, Check>> = {
  maxFailures: expecting("a whole number, or a percentage such as '2%'", isMaxFailures),
};

/** Validates the options of a group or chord. Throws `TypeError`. */
export function checkedGroup(options: unknown): GroupOptions {
  return checked(options, groupChecks);
}

/** Validates the options of a map. Throws `TypeError`. */
export function checkedMap(options: unknown): MapOptions {
  const maxFailures = expecting(
    "a whole number, a percentage such as '2%', or a number of items such as '100 items'",
    isMapFailures,
  );
  return checked(options, { maxFailures, maxParallel: count, batch: count });
}

/** Validates call options, and returns those that have a value. Throws `TypeError`. */
export function checkedCall(options: CallOptions): CallOptions {
  return checked(options, callChecks);
}

/** Validates the options of a run. Throws `TypeError`. */
export function checkedRun(options: RunOptions): RunOptions {
  return checked(options, runChecks);
}

/** Validates the `finally` option. Throws `TypeError`. */
export function checkedFinally({ finally: last }: FinallyOptions): FinallyOptions {
  return checked({ finally: last }, finallyChecks);
}

/** Validates the options, and separates those of the call from those of the run. Throws `TypeError`. */
export function splitOptions(options: SendOptions): { readonly call: CallOptions; readonly run: RunOptions } {
  const all = Object.entries(checked(options, { ...callChecks, ...runChecks, ...finallyChecks }));
  const of = (checks: object) => Object.fromEntries(all.filter(([name]) => name in checks));
  return { call: of(callChecks), run: of(runChecks) };
}

function checked(options: unknown, checks: Readonly<Record<string, Check>>): object {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new TypeError(`the options are ${formatValue(options)}; give an object such as { countdown: 10 }`);
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  for (const [name, value] of given) {
    if (!Object.hasOwn(checks, name)) throw unknownOption(name, Object.keys(checks));
    const advice = checks[name]?.(value);
    if (advice !== undefined) throw new TypeError(`the option ${name} is ${formatValue(value)}; ${advice}`);
  }
  return Object.fromEntries(given);
}

export function unknownOption(name: string, known: readonly string[]): TypeError {
  const suggestion = nearestWord(name, known);
  return new TypeError(
    `there is no option ${name}; ` +
      (suggestion === undefined ? `the options are ${known.join(', ')}` : `write ${suggestion}`),
  );
}
