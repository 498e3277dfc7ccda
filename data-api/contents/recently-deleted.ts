// Remembers which dead letters and waiting tasks were just deleted. After each deletion kubectl requests the object
// again, and only a scan of the whole list could show that it no longer exists. With thousands of dead letters that
// would take hours.
import type { ObjectRef } from './served-resource.ts';

/**
 * How long a deletion is remembered. kubectl checks only after it has deleted everything, and then five objects a
 * second.
 */
const REMEMBERED_MS = 600_000;

/** A set of object names whose entries expire. */
export class RecentlyDeleted {
  readonly #deletedAtMs = new Map<string, number>();

  add({ namespace, name }: ObjectRef): void {
    const nowMs = performance.now();
    // A Map iterates in insertion order, so the oldest entries come first.
    for (const [key, atMs] of this.#deletedAtMs) {
      if (nowMs - atMs < REMEMBERED_MS) break;
      this.#deletedAtMs.delete(key);
    }
    this.#deletedAtMs.set(`${namespace}/${name}`, nowMs);
  }

  has({ namespace, name }: ObjectRef): boolean {
    const atMs = this.#deletedAtMs.get(`${namespace}/${name}`);
    return atMs !== undefined && performance.now() - atMs < REMEMBERED_MS;
  }
}
