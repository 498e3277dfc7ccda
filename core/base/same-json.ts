import { isRawNumber, stringifyJson } from './json-text.ts';

type Members = Readonly<Record<string, unknown>>;

/**
 * Deep equality: whether two values have the same `canonicalJson`. It does not serialize objects, stops at the first
 * difference, and skips parts that are the same object.
 */
export function isSameJson(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (!hasParts(one)) return !hasParts(other) && stringifyJson(one) === stringifyJson(other);
  if (!hasParts(other)) return false;
  if (Array.isArray(one)) return Array.isArray(other) && isSameList(one, other);
  return !Array.isArray(other) && hasSameMembers(one, other);
}

function hasParts(value: unknown): value is Members {
  return value !== null && typeof value === 'object' && !isRawNumber(value);
}

function isSameList(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => isSameJson(item, other[at]));
}

function hasSameMembers(one: Members, other: Members): boolean {
  const keys = writtenKeys(one);
  if (keys.length !== writtenKeys(other).length) return false;
  return keys.every((key) => Object.hasOwn(other, key) && other[key] !== undefined && isSameJson(one[key], other[key]));
}

/** JSON leaves out members that are undefined. */
function writtenKeys(members: Members): readonly string[] {
  return Object.keys(members).filter((key) => members[key] !== undefined);
}
