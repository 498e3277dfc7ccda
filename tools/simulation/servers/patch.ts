// Implements JSON Patch (RFC 6902) and JSON Merge Patch (RFC 7386) for the simulation's fake Kubernetes API server.
import { isSameJson } from '#core/base/same-json.ts';

/** A patch that does not apply to its object. Nothing is changed. */
export class PatchRefused extends Error {
  override readonly name = 'PatchRefused';
}

/** The operations of RFC 6902 that the operator's client sends. */
export interface PatchOperation {
  readonly op: 'add' | 'replace' | 'remove' | 'test';
  readonly path: string;
  readonly value?: unknown;
}

type Json = Record<string, unknown>;

/** Returns the object after all operations. Unchanged parts are shared with the original. */
export function patched(object: object, operations: readonly PatchOperation[]): object {
  return operations.reduce<object>((result, operation) => {
    const keys = operation.path.split('/').slice(1);
    return withChange(result as Json, keys, operation);
  }, object);
}

function withChange(object: Json, [key = '', ...rest]: readonly string[], operation: PatchOperation): Json {
  if (rest.length > 0) {
    const inner = object[key];
    if (inner === null || typeof inner !== 'object') throw new PatchRefused(`${operation.path}: there is no ${key}`);
    return { ...object, [key]: withChange(inner as Json, rest, operation) };
  }
  // Unlike RFC 6902, the API server also replaces a member that does not exist.
  if (operation.op === 'add' || operation.op === 'replace') return { ...object, [key]: operation.value };
  if (!(key in object)) throw new PatchRefused(`${operation.path}: there is no ${key} to ${operation.op}`);
  if (operation.op === 'test') return tested(object, key, operation);
  const { [key]: _removed, ...left } = object;
  return left;
}

function tested(object: Json, key: string, { path, value }: PatchOperation): Json {
  if (isSameJson(object[key], value)) return object;
  throw new PatchRefused(`${path}: it is another value`);
}

/** Applies a merge patch: `null` removes, objects are merged, and anything else replaces. */
export function mergePatched(object: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const merged: Json = isObject(object) ? { ...object } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) Reflect.deleteProperty(merged, key);
    else merged[key] = mergePatched(merged[key], value);
  }
  return merged;
}

function isObject(value: unknown): value is Json {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}
