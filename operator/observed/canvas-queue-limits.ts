// An observable map of which limit, if any, keeps canvases waiting in each canvas queue (a TaskQueue to which Celery
// clients send whole canvases). Canvas intake writes it, and the TaskQueue controller reads it for the `TakesCanvases`
// condition.
import { Listeners } from '#core/base/listeners.ts';
import type { CanvasLimitReason } from '#core/resources/task-queue/takes-canvases-reasons.ts';

/** The state of one canvas queue's limits. */
export interface CanvasQueueLimitState {
  /** The limit that the queue has reached. */
  readonly bound: CanvasLimitReason | undefined;
  /** Whether some of its messages could not be searched for child canvases, which running tasks have sent. */
  readonly isSearchIncomplete: boolean;
  /** Waiting messages that the broker has delivered to the operator, and therefore does not count. */
  readonly handedOut: number;
}

/** The state of each canvas queue, by the key of its TaskQueue. */
export class CanvasQueueLimits {
  readonly #states = new Map<string, CanvasQueueLimitState>();
  readonly #listeners = new Listeners<[key: string]>();

  /** Undefined until the runs of the queue have been counted. */
  get(key: string): CanvasQueueLimitState | undefined {
    return this.#states.get(key);
  }

  set(key: string, state: CanvasQueueLimitState | undefined): void {
    const known = this.#states.get(key);
    if (state === undefined) this.#states.delete(key);
    else this.#states.set(key, state);
    if (JSON.stringify(state) !== JSON.stringify(known)) this.#listeners.notify(key);
  }

  subscribe(listener: (key: string) => void): () => void {
    return this.#listeners.add(listener);
  }
}
