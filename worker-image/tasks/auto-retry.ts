// Celery's automatic retries for TypeScript tasks: which errors `autoretryFor` matches, the exponential backoff with
// jitter, and how these options appear in `celery inspect`.
import { hashFraction } from '#core/base/hash-fraction.ts';
import type { TaskRequest } from './calls/call.ts';
import type { ErrorKind, TaskOptions } from './task-options.ts';
import { basesOf, thrownTypeOf } from './errors/thrown.ts';

const DEFAULT_MAX_BACKOFF_SECONDS = 600;
export const defaultRetryDelaySeconds = 180;
export const defaultMaxRetries = 3;

/** Whether the task's options ask for a retry after this error. */
export function shouldAutoRetry(
  error: unknown,
  { autoretryFor = [], dontAutoretryFor = [] }: Pick<TaskOptions, 'autoretryFor' | 'dontAutoretryFor'>,
): boolean {
  if (autoretryFor.length === 0) return false;
  const names = new Set([thrownTypeOf(error), ...basesOf(error)]);
  const isOneOf = (kinds: readonly ErrorKind[]): boolean => kinds.some((kind) => isOfKind(error, names, kind));
  return isOneOf(autoretryFor) && !isOneOf(dontAutoretryFor);
}

/**
 * A class is compared by identity, because a minifier may give two classes the same name. Only JavaScript's built-in
 * classes are also compared by name: a test runner has its own `Error`, and a task may throw something that is no
 * error.
 */
function isOfKind(error: unknown, names: ReadonlySet<string>, kind: ErrorKind): boolean {
  if (typeof kind === 'string') return names.has(kind);
  return error instanceof kind || (isNative(kind) && names.has(kind.name));
}

function isNative(kind: ErrorKind): boolean {
  return Function.prototype.toString.call(kind).includes('[native code]');
}

/**
 * The seconds until the next retry by `retryBackoff`, as Celery computes them: 1, 2, 4, … times the factor, or with
 * jitter anything from 0 up to that. The jitter depends only on the task's id and its retries, so a test gets the same
 * times in every run.
 */
export function backoffSeconds(
  { retryBackoff = false, retryBackoffMax = DEFAULT_MAX_BACKOFF_SECONDS, retryJitter = true }: TaskOptions,
  { id, retries }: Pick<TaskRequest, 'id' | 'retries'>,
): number | undefined {
  if (retryBackoff === false || retryBackoff === 0) return undefined;
  const factor = Math.max(1, Number(retryBackoff));
  const maxSeconds = Math.min(retryBackoffMax, factor * 2 ** retries);
  return retryJitter ? Math.round(hashFraction(`${id}/${retries}`) * maxSeconds * 1_000) / 1_000 : maxSeconds;
}

/**
 * A task's retry options, as `celery inspect` shows those of Celery's tasks. Those that Celery would omit are missing.
 */
export function retryOptionsForInspect(options: TaskOptions): Readonly<Record<string, string>> {
  const { maxRetries = defaultMaxRetries, defaultRetryDelay = defaultRetryDelaySeconds } = options;
  const { autoretryFor, dontAutoretryFor, retryBackoff, retryBackoffMax, retryJitter } = options;
  const shown = {
    max_retries: maxRetries ?? undefined,
    default_retry_delay: defaultRetryDelay,
    autoretry_for: autoretryFor,
    dont_autoretry_for: dontAutoretryFor,
    retry_backoff: retryBackoff,
    retry_backoff_max: retryBackoffMax,
    retry_jitter: retryJitter,
  };
  const inPython = (value: unknown): string => {
    if (typeof value === 'boolean') return value ? 'True' : 'False';
    if (!Array.isArray(value)) return String(value);
    const names = (value as ErrorKind[]).map((kind) => (typeof kind === 'string' ? kind : kind.name));
    return `(${names.join(', ')}${names.length === 1 ? ',' : ''})`;
  };
  return Object.fromEntries(
    Object.entries(shown).flatMap(([name, value]) => (value === undefined ? [] : [[name, inPython(value)]])),
  );
}
