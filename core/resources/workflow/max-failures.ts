// The schema and the arithmetic of `maxFailures`: how many members of a group, chord or map may fail before it aborts.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';

/** A count, or a percentage such as `2%`. A map may count items instead of members: `100 items`, `2% of items`. */
export type MaxFailures = number | string;

const percentage = '(100|\\d\\d?(\\.\\d{1,3})?)%';
const percentagePattern = `^${percentage}$`;
const mapPattern = `^(${percentage}( of items)?|\\d{1,6} items?)$`;
const invalidMessage =
  `must be a count from 0 to ${limits.canvasMembers}, or a percentage from 0% to 100% with up to three decimals, ` +
  'such as 2% or 0.5%';

export function isMaxFailures(value: unknown): value is MaxFailures {
  if (typeof value === 'string') return new RegExp(percentagePattern).test(value);
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= limits.canvasMembers;
}

export const maxFailuresSchema = () =>
  z
    .custom<MaxFailures>(isMaxFailures, invalidMessage)
    .meta({ 'x-kubernetes-int-or-string': true, pattern: percentagePattern, minimum: 0 })
    .exactOptional();

/** Like `isMaxFailures`, for a map. */
export function isMapFailures(value: unknown): value is MaxFailures {
  return typeof value === 'string' ? new RegExp(mapPattern).test(value) : isMaxFailures(value);
}

export const mapFailuresSchema = () =>
  z
    .custom<MaxFailures>(isMapFailures, `${invalidMessage}; to count items, write 100 items or 2% of items`)
    .meta({ 'x-kubernetes-int-or-string': true, pattern: mapPattern, minimum: 0 })
    .exactOptional();

/** Whether the limit counts each item of a failed chunk or batch. */
export function countsItems(maxFailures: MaxFailures | undefined): boolean {
  return typeof maxFailures === 'string' && maxFailures.includes('item');
}

/** Builds the CRD description of the field. `members` names what it counts. */
export function describeMaxFailures(members: string, kind: string): string {
  return (
    `How many ${members} may fail. Write a count, or a percentage like 2%. Failed ones return null. If more ` +
    `fail, no further tasks are sent, running ones are stopped, and the ${kind} fails with TooManyFailures. If ` +
    `unset, all run, and one failure fails the ${kind}.`
  );
}

/** Returns how many of `members` (members or items) may fail. A percentage is rounded down. */
export function allowedFailures(maxFailures: MaxFailures, members: number): number {
  if (typeof maxFailures === 'number') return maxFailures;
  if (!maxFailures.includes('%')) return Number.parseInt(maxFailures, 10);
  // Use integers, because 0.7 * 1000 / 100 is less than 7 in floating point.
  const thousandths = Math.round(Number.parseFloat(maxFailures) * 1_000);
  return Math.floor((thousandths * members) / 100_000);
}
