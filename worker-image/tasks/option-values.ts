// Validators for the values of task options (booleans, names, seconds, counts). Each returns advice on what to write
// instead of an invalid value.
import { inspect } from 'node:util';
import { parseDurationMs } from '#core/base/duration.ts';

/** Returns advice for an invalid value, or undefined for a valid one. */
export type Check = (value: unknown) => string | undefined;

/** Ten thousand days. Longer waits are mistakes, and Celery may be unable to read their dates. */
export const maxSeconds = 10_000 * 86_400;

export const boolean: Check = (value) => (typeof value === 'boolean' ? undefined : 'give true or false');

export const text: Check = (value) =>
  typeof value === 'string' && value !== '' ? undefined : 'give a non-empty string, or leave it out';

export const textList: Check = (value) =>
  Array.isArray(value) && value.every((each) => text(each) === undefined) ? undefined : 'give a list of names';

/** Seconds to wait. */
export const delay: Check = (value) =>
  isBetween(value, 0, maxSeconds) ? undefined : `give seconds, from 0 to ${maxSeconds}${secondsHint(value)}`;

/** Seconds that a task may take. */
export const limit: Check = (value) =>
  value !== 0 && isBetween(value, 0, maxSeconds)
    ? undefined
    : `give seconds above 0${secondsHint(value)}, or leave it out for no limit`;

export const count: Check = (value) =>
  value === null || (Number.isInteger(value) && isBetween(value, 0, Number.MAX_SAFE_INTEGER))
    ? undefined
    : 'give a whole number from 0, or null for no limit';

export function isBetween(value: unknown, min: number, max: number): boolean {
  return typeof value === 'number' && value >= min && value <= max;
}

/** For a duration in a Workflow's notation, such as `10m`, returns a hint with its value in seconds. Otherwise ''. */
export function secondsHint(value: unknown): string {
  const ms = typeof value === 'string' ? parseDurationMs(/^\d+$/.test(value) ? `${value}s` : value) : undefined;
  return ms === undefined ? '' : `: ${ms / 1_000}`;
}

/** Formats an invalid value for an error message. */
export function formatValue(value: unknown): string {
  return inspect(value, { breakLength: Infinity, depth: 1, maxStringLength: 80, maxArrayLength: 5 });
}
