import type { Worker } from 'node:worker_threads';
import type { WorkerLog } from './worker-ports.ts';

const ENDED_WITHIN_MS = 5_000;

export interface EndingOptions {
  readonly log: Pick<WorkerLog, 'warn'> | undefined;
  /** `onClogged` is called when so many threads do not end. */
  readonly most: number;
  readonly onClogged: (() => void) | undefined;
}

/**
 * Ends threads, and counts those that do not end. Node cannot interrupt a call into native code, so such a thread keeps
 * its memory, and perhaps a processor, until the call returns.
 */
export class EndingThreads {
  readonly #options: EndingOptions;
  #ending = 0;
  #stuck = 0;

  constructor(options: EndingOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#ending === 0;
  }

  /** Resolves when the thread has ended, or when it is known that it does not. `task` ran last in it. */
  end(worker: Worker, task: string | undefined): Promise<void> {
    const { log, most, onClogged } = this.#options;
    this.#ending += 1;
    return new Promise((resolve) => {
      let isStuck = false;
      const timer = setTimeout(() => {
        isStuck = true;
        this.#stuck += 1;
        log?.warn({ task, threads: this.#stuck }, 'a thread cannot be ended before its call into native code returns');
        resolve();
        if (this.#stuck >= most) onClogged?.();
      }, ENDED_WITHIN_MS);
      void worker.terminate().finally(() => {
        clearTimeout(timer);
        this.#ending -= 1;
        if (isStuck) this.#stuck -= 1;
        resolve();
      });
    });
  }
}
