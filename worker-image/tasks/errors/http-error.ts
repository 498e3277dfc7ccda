// Reads the HTTP status and Retry-After from the errors of common clients. OpenAI's and Anthropic's keep them in the
// error itself, and others in its `response`. `http_errors.py` of the launcher does the same.
import { defined } from '#core/base/defined.ts';
import type { CeleryException } from '#core/celery/results/exception.ts';

const MAX_CAUSES = 8;
/** Redis and JSON need a finite number, and every wait has a lower cap. */
const MAX_WAIT_MS = 2 ** 40;

/** The wait may also come from a cause of the error. */
export function httpFactsOf(thrown: unknown): Pick<CeleryException, 'status' | 'retryAfterMs'> {
  const holders = [thrown, fieldOf(thrown, 'response')];
  const status = holders.flatMap((each) => [fieldOf(each, 'status'), fieldOf(each, 'statusCode')]).find(isStatus);
  let waitMs: number | undefined;
  for (let error = thrown, depth = 0; waitMs === undefined && error !== undefined && depth < MAX_CAUSES; depth += 1) {
    waitMs = ownWaitMs(error);
    error = fieldOf(error, 'cause');
  }
  const retryAfterMs = waitMs === undefined ? undefined : Math.ceil(Math.min(Math.max(0, waitMs), MAX_WAIT_MS));
  return defined({ status, retryAfterMs });
}

function isStatus(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 100 && Number(value) <= 599;
}

function ownWaitMs(error: unknown): number | undefined {
  const header = headerOf(error, 'retry-after');
  return [
    numberIn(fieldOf(error, 'retryAfter')) * 1_000,
    numberIn(headerOf(error, 'retry-after-ms')),
    numberIn(header) * 1_000,
    typeof header === 'string' && header.endsWith('GMT') ? Date.parse(header) - Date.now() : Number.NaN,
  ].find((ms) => !Number.isNaN(ms));
}

function numberIn(value: unknown): number {
  return typeof value === 'number' || (typeof value === 'string' && value.trim() !== '') ? Number(value) : Number.NaN;
}

/** Headers are a `Headers`, or an object with names in lowercase. */
function headerOf(error: unknown, name: string): unknown {
  const headers = fieldOf(fieldOf(error, 'response'), 'headers') ?? fieldOf(error, 'headers');
  const get = fieldOf(headers, 'get');
  try {
    return typeof get === 'function' ? Reflect.apply(get, headers, [name]) : fieldOf(headers, name);
  } catch {
    return undefined;
  }
}

/** A task may throw anything, and a getter may throw too. */
function fieldOf(holder: unknown, name: string): unknown {
  try {
    return typeof holder === 'object' && holder !== null ? Reflect.get(holder, name) : undefined;
  } catch {
    return undefined;
  }
}
