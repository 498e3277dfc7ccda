import type { ThreadSlot } from './thread-slot.ts';
import type { WorkerLog } from '../worker-ports.ts';

const GRACE_PERIOD_MS = 60_000;

/**
 * Tracks task threads that have no call, but are blocked by code that an earlier call left running. That code may do
 * something useful, such as a delayed flush, so it gets a minute before its thread is terminated.
 */
export class BlockedThreads {
  readonly #log: Pick<WorkerLog, 'warn'> | undefined;
  readonly #maxBlocked: number;
  readonly #timers = new Map<ThreadSlot, NodeJS.Timeout>();

  constructor({ log, maxBlocked }: { readonly log: Pick<WorkerLog, 'warn'> | undefined; readonly maxBlocked: number }) {
    this.#log = log;
    this.#maxBlocked = maxBlocked;
  }

  /** Whether no further thread should be started. Otherwise each task that blocks its thread would add another. */
  get isFull(): boolean {
    return this.#timers.size >= this.#maxBlocked;
  }

  get size(): number {
    return this.#timers.size;
  }

  add(slot: ThreadSlot): void {
    const { lastTask } = slot;
    this.#log?.warn(
      { lastTask },
      'code that a finished task left running is blocking its thread; the next task will use another thread',
    );
    const terminate = (): void => {
      this.#log?.warn(
        { lastTask },
        'code that a finished task left running has blocked its thread for a minute; terminating the thread',
      );
      void slot.kill('the thread was blocked');
    };
    this.#timers.set(slot, setTimeout(terminate, GRACE_PERIOD_MS));
  }

  /** Call this when any thread has become free or has died, whether it was blocked or not. */
  release(slot: ThreadSlot): void {
    clearTimeout(this.#timers.get(slot));
    this.#timers.delete(slot);
  }
}
