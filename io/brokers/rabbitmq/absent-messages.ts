// Gives a message that cannot be found on RabbitMQ a grace period before the operator treats it as lost. It may have
// been delivered to a worker that has not recorded it in Redis yet.

/**
 * RabbitMQ does not report which messages it has delivered, and a worker whose process is busy records such a message
 * late. If the worker hangs, RabbitMQ closes its connection well within this time, and requeues the message.
 */
const LOST_AFTER_MS = 60_000;
const FORGOTTEN_AFTER_MS = 10 * LOST_AFTER_MS;

/** Tracks since when each message has been missing. */
export class AbsentMessages {
  /** When each id was first missed, the oldest first. */
  readonly #sinceMs = new Map<string, number>();

  /** Returns `found` plus the ids that have been missing only briefly, and so are probably on their way to a worker. */
  withRecent(found: ReadonlySet<string>, ids: ReadonlySet<string>, nowMs: number): ReadonlySet<string> {
    for (const [id, sinceMs] of this.#sinceMs) {
      if (nowMs - sinceMs < FORGOTTEN_AFTER_MS) break;
      this.#sinceMs.delete(id);
    }
    const present = [...ids].filter((id) => {
      if (found.has(id)) {
        this.#sinceMs.delete(id);
        return true;
      }
      const sinceMs = this.#sinceMs.get(id) ?? nowMs;
      this.#sinceMs.set(id, sinceMs);
      return nowMs - sinceMs < LOST_AFTER_MS;
    });
    return new Set(present);
  }
}
