// A mutex for the terminal, so that only one Python task of a local run shows a debugger prompt at a time.

/** Hands the terminal to the debugger in a process. Resolves to a function that takes it back. */
export type YieldTerminal = (pid: number) => Promise<() => void>;

/** Grants the terminal in the order of requests. The other processes wait at their breakpoints. */
export class TerminalMutex {
  readonly #yieldTo: YieldTerminal;
  readonly #leaving = new Map<number, () => void>();
  #last: Promise<unknown> = Promise.resolve();

  constructor(yieldTo: YieldTerminal) {
    this.#yieldTo = yieldTo;
  }

  /** Resolves when this process has the terminal. */
  take(pid: number): Promise<void> {
    // The mutex is reentrant, because a process that a task has forked uses the pid of the task.
    if (this.#leaving.has(pid)) return Promise.resolve();
    const left = new Promise<void>((resolve) => this.#leaving.set(pid, resolve));
    const taken = this.#last.then(() => (this.#leaving.has(pid) ? this.#yieldTo(pid) : undefined));
    this.#last = Promise.all([taken, left]).then(([takeBack]) => takeBack?.());
    return taken.then(() => undefined);
  }

  leave(pid: number): void {
    this.#leaving.get(pid)?.();
    this.#leaving.delete(pid);
  }
}
