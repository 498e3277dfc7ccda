// An observable map of which limit, if any, keeps canvases waiting in each canvas queue. Canvas intake writes it, and
// the TaskQueue controller reads it for the `TakesCanvases` condition.
import type { CanvasBound } from '#core/resources/takes-canvases-reasons.ts';

/** The state of one canvas queue's limits. */
export interface CanvasHold {
  /** The limit that the queue has reached. */
  readonly bound: CanvasBound | undefined;
  /** Whether some of its messages could not be searched for child canvases, which running tasks have sent. */
  readonly isUnsearched: boolean;
  /** Waiting messages that the broker has delivered to the operator, and therefore does not count. */
  readonly handedOut: number;
}

/** The state of each canvas queue, by the key of its TaskQueue. */
export class CanvasHolds {
  readonly #holds = new Map<string, CanvasHold>();
  readonly #listeners = new Set<(key: string) => void>();

  /** Undefined until the runs of the queue have been counted. */
  get(key: string): CanvasHold | undefined {
    return this.#holds.get(key);
  }

  set(key: string, hold: CanvasHold | undefined): void {
    const known = this.#holds.get(key);
    if (hold === undefined) this.#holds.delete(key);
    else this.#holds.set(key, hold);
    if (JSON.stringify(hold) !== JSON.stringify(known)) for (const listener of this.#listeners) listener(key);
  }

  subscribe(listener: (key: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
