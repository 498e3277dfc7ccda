// The worker's in-memory set of revoked task ids, limited in size and age as in Celery.

/** Celery's workers remember the same number of revoked ids, for the same time. */
const MAX_REVOKED_IDS = 50_000;
const FOR_MS = 3 * 3_600_000;

export class Revocations {
  /** Maps each id to its expiry. The entries are in the order of these times. */
  readonly #until = new Map<string, number>();

  add(ids: Iterable<string>, nowMs: number): void {
    for (const id of ids) {
      // Deleting the id first moves it to the end, which keeps the entries in order.
      this.#until.delete(id);
      this.#until.set(id, nowMs + FOR_MS);
    }
    this.#forget(nowMs);
  }

  has(id: string, nowMs: number): boolean {
    return (this.#until.get(id) ?? 0) > nowMs;
  }

  ids(nowMs: number): readonly string[] {
    this.#forget(nowMs);
    return [...this.#until.keys()];
  }

  #forget(nowMs: number): void {
    for (const [id, untilMs] of this.#until) {
      if (untilMs > nowMs && this.#until.size <= MAX_REVOKED_IDS) return;
      this.#until.delete(id);
    }
  }
}
