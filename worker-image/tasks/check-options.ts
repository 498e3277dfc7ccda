// Validates the options that a user passes to `task()`, and explains each mistake with advice on what to write instead.
import { nearestWord } from '#core/base/nearest-word.ts';
import { parseRateLimitMs } from '#core/celery/rate-limit.ts';
import { maxBatchSize } from '#core/pools/scaling/batch-size.ts';
import * as values from './option-values.ts';
import type { TaskOptions } from './task-options.ts';

const errorKinds: values.Check = (value) => {
  const isKind = (each: unknown): boolean => typeof each === 'function' || (typeof each === 'string' && each !== '');
  return Array.isArray(value) && value.every(isKind)
    ? undefined
    : "give a list of error classes or of their names, such as [TypeError, 'TimeoutError']";
};

const backoff: values.Check = (value) =>
  typeof value === 'boolean' || values.isBetween(value, 0, values.maxSeconds)
    ? undefined
    : `give true, or the seconds before the first retry${values.secondsHint(value)}`;

const rateLimit: values.Check = (value) =>
  (typeof value === 'string' || typeof value === 'number') && parseRateLimitMs(String(value)) !== undefined
    ? undefined
    : "give a rate such as '10/s', '5/m' or '100/h'";

const priority: values.Check = (value) =>
  Number.isInteger(value) && values.isBetween(value, 0, 9)
    ? undefined
    : 'give a whole number from 0 to 9, where 9 is the most urgent';

const batchSize: values.Check = (value) =>
  Number.isInteger(value) && values.isBetween(value, 1, maxBatchSize)
    ? undefined
    : `give a whole number from 1 to ${maxBatchSize}`;

const checks: Readonly<Record<keyof TaskOptions, values.Check>> = {
  name: values.text,
  inline: values.boolean,
  ownProcess: values.boolean,
  bind: values.boolean,
  parameters: values.textList,
  trackStarted: values.boolean,
  maxRetries: values.count,
  defaultRetryDelay: values.delay,
  autoretryFor: errorKinds,
  dontAutoretryFor: errorKinds,
  retryBackoff: backoff,
  retryBackoffMax: values.delay,
  retryJitter: values.boolean,
  timeLimit: values.limit,
  softTimeLimit: values.limit,
  rateLimit,
  ignoreResult: values.boolean,
  priority,
  batchSize,
  batchWait: values.delay,
  batchAcross: values.textList,
};

/**
 * Invalid values of these options only cause a warning. They never kept a module from loading, and programs rely on
 * that.
 */
const tolerated: ReadonlySet<string> = new Set([
  'name',
  'inline',
  'bind',
  'parameters',
  'trackStarted',
  'maxRetries',
  'defaultRetryDelay',
]);

/**
 * Reports every option that does not exist or has an invalid value. It throws a `TypeError`, whose stack shows where
 * `task()` was called. If the task can do without these options, it only warns.
 */
export function validateTaskOptions(options: TaskOptions, task: string, warn: (text: string) => void): void {
  const problems = Object.entries(options).flatMap(([name, value]) => {
    const text = describeProblem(name, value);
    return text === undefined ? [] : [{ text, isTolerated: !Object.hasOwn(checks, name) || tolerated.has(name) }];
  });
  const conflict = problems.length === 0 ? (conflictIn(options) ?? batchConflictIn(options)) : undefined;
  if (conflict !== undefined) problems.push({ text: conflict, isTolerated: false });
  if (problems.length === 0) return;
  const all = `options of the task${task === '' ? '' : ` ${task}`}: ${problems.map(({ text }) => text).join('. ')}`;
  if (!problems.every(({ isTolerated }) => isTolerated)) throw new TypeError(all);
  warn(all);
}

function conflictIn({ timeLimit, softTimeLimit, inline, ownProcess }: TaskOptions): string | undefined {
  if (inline === true && ownProcess === true) return 'inline and ownProcess are both true; give one of them';
  return timeLimit !== undefined && softTimeLimit !== undefined && softTimeLimit > timeLimit
    ? `softTimeLimit is ${softTimeLimit}, which is greater than timeLimit, ${timeLimit}; give a shorter one`
    : undefined;
}

function batchConflictIn({ batchSize: size, batchWait, batchAcross }: TaskOptions): string | undefined {
  const lacksSize = size === undefined && (batchWait ?? batchAcross) !== undefined;
  return lacksSize ? 'batchWait and batchAcross need batchSize; give the size of the largest batch' : undefined;
}

function describeProblem(name: string, value: unknown): string | undefined {
  if (!Object.hasOwn(checks, name)) {
    const names = Object.keys(checks);
    const near = nearestWord(name, names);
    return `there is no option ${name}; ${near === undefined ? `the options are ${names.join(', ')}` : `write ${near}`}`;
  }
  const advice = value === undefined ? undefined : checks[name as keyof TaskOptions](value);
  return advice === undefined ? undefined : `${name} is ${values.formatValue(value)}; ${advice}`;
}
