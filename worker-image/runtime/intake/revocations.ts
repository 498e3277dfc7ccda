// The worker's in-memory set of revoked task ids, limited in size and age as in Celery.

/** Celery's workers remember the same number of revoked ids, for the same time. */
const MAX_REVOKED_IDS = 50_000;
const REVOKED_TTL_MS = 3 * 3_600_000;

export class Revocations {
  /** Maps each id to its expiry. The entries are in the order of these times. */
  readonly #expiresAtMs = new Map<string, number>();

  add(ids: Iterable<string>, nowMs: number): void {
    for (const id of ids) {
      // Deleting the id first moves it to the end, which keeps the entries in order.
      this.#expiresAtMs.delete(id);
      this.#expiresAtMs.set(id, nowMs + REVOKED_TTL_MS);
    }
    this.#prune(nowMs);
  }

  has(id: string, nowMs: number): boolean {
    return (this.#expiresAtMs.get(id) ?? 0) > nowMs;
  }

  ids(nowMs: number): readonly string[] {
    this.#prune(nowMs);
    return [...this.#expiresAtMs.keys()];
  }

  #prune(nowMs: number): void {
    for (const [id, untilMs] of this.#expiresAtMs) {
      if (untilMs > nowMs && this.#expiresAtMs.size <= MAX_REVOKED_IDS) return;
      this.#expiresAtMs.delete(id);
    }
  }
}
