import type { StoredObject } from './object-rules.ts';

type Json = Record<string, unknown>;

/**
 * Kubernetes server-side apply for the fake API server, with a single field manager that always wins conflicts. Applied
 * fields are set, fields that it applied before and now omits are removed, and all others stay. Lists are replaced as a
 * whole.
 */
export class ServerSideApply {
  /** The last applied configuration of each object, by UID. */
  readonly #lastApplied = new Map<string, Json>();

  /** Returns the object after the apply. */
  appliedTo(known: StoredObject, applied: StoredObject): StoredObject {
    const before = this.#lastApplied.get(known.metadata.uid ?? '') ?? {};
    return merged(known, applied, before) as unknown as StoredObject;
  }

  /** Records the last applied configuration. */
  recordApplied(uid: string, applied: StoredObject): void {
    this.#lastApplied.set(uid, applied);
  }
}

function merged(known: Json, applied: Json, before: Json): Json {
  const result = { ...known };
  for (const [key, was] of Object.entries(before)) {
    if (key in applied) continue;
    const inner = known[key];
    const remaining = isMap(was) && isMap(inner) ? merged(inner, {}, was) : {};
    if (Object.keys(remaining).length > 0) result[key] = remaining;
    else Reflect.deleteProperty(result, key);
  }
  for (const [key, value] of Object.entries(applied)) {
    const inner = known[key];
    const was = before[key];
    result[key] = isMap(value) && isMap(inner) ? merged(inner, value, isMap(was) ? was : {}) : value;
  }
  return result;
}

function isMap(value: unknown): value is Json {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}
