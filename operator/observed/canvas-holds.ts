import type { CanvasBound } from '#core/resources/takes-canvases-reasons.ts';

/** How a queue for canvases stands. */
export interface CanvasHold {
  /** The bound that it has reached. */
  readonly bound: CanvasBound | undefined;
  /** Whether some of its messages were not searched for inner canvases. */
  readonly isUnsearched: boolean;
  /** Waiting messages that the broker has handed out, and therefore does not count. */
  readonly handedOut: number;
}

/** The `CanvasHold` of each queue for canvases, by the key of its TaskQueue. */
export class CanvasHolds {
  readonly #holds = new Map<string, CanvasHold>();
  readonly #listeners = new Set<(key: string) => void>();

  /** Undefined until the runs of the queue were counted. */
  get(key: string): CanvasHold | undefined {
    return this.#holds.get(key);
  }

  note(key: string, hold: CanvasHold | undefined): void {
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
