// A mutex for the terminal, so that only one Python task of a local run shows a debugger prompt at a time.

/** Hands the terminal to the debugger in a process. Resolves to a function that takes it back. */
export type YieldTerminal = (pid: number) => Promise<() => void>;

/** Grants the terminal in the order of requests. The other processes wait at their breakpoints. */
export class TerminalMutex {
  readonly #yieldTo: YieldTerminal;
  readonly #releasers = new Map<number, () => void>();
  #last: Promise<unknown> = Promise.resolve();

  constructor(yieldTo: YieldTerminal) {
    this.#yieldTo = yieldTo;
  }

  /** Resolves when this process has the terminal. */
  acquire(pid: number): Promise<void> {
    // The mutex is reentrant, because a process that a task has forked uses the pid of the task.
    if (this.#releasers.has(pid)) return Promise.resolve();
    const released = new Promise<void>((resolve) => this.#releasers.set(pid, resolve));
    const taken = this.#last.then(() => (this.#releasers.has(pid) ? this.#yieldTo(pid) : undefined));
    this.#last = Promise.all([taken, released]).then(([takeBack]) => takeBack?.());
    return taken.then(() => undefined);
  }

  release(pid: number): void {
    this.#releasers.get(pid)?.();
    this.#releasers.delete(pid);
  }
}
