// The pool of Python processes that run the tasks of `arpeggio run`. It grows on demand up to the concurrency, and
// stops processes by signal.
import { systemClock } from '#io/system-clock.ts';
import type { Answers } from './link-server.ts';
import type { Job, JobProcesses } from './python-job.ts';

/**
 * How long a due job waits before a new process is started. The next step of a chain is due just before the process of
 * the previous step is free, and should reuse that process.
 */
const patienceMs = 30;
const maxFailedStarts = 3;

export interface TaskProcessesOptions {
  readonly maxProcesses: number;
  readonly onExit: (pid: number, status: string) => void;
  /** Called when processes repeatedly exit before they request a job. */
  readonly onFailure: (status: string) => void;
}

/** Sends commands to `python/arpeggio_local/worker.py`, the main Python process, which starts the task processes. */
export class TaskProcesses implements JobProcesses {
  readonly answers: Answers = {
    order: () => this.#nextOrder(),
    started: ({ child }: { readonly child: number }) => {
      this.#ordered = Math.max(0, this.#ordered - 1);
      this.#alive.add(child);
    },
    exited: ({ child, status }: { readonly child: number; readonly status: string }) => this.#exited(child, status),
  };
  readonly #options: TaskProcessesOptions;
  readonly #orders: (object | null)[] = [];
  #give: ((order: object | null) => void) | undefined;
  #ordered = 0;
  readonly #alive = new Set<number>();
  readonly #greeted = new Set<number>();
  /** For each process that was asked to exit, a function that cancels its pending SIGKILL. */
  readonly #stopping = new Map<number, () => void>();
  #needed = 0;
  #stopWaiting: (() => void) | undefined;
  #failedStarts = 0;

  constructor(options: TaskProcessesOptions) {
    this.#options = options;
  }

  need(count: number): void {
    this.#needed = count;
    if (count > 0) this.#stopWaiting ??= systemClock.after(patienceMs, () => this.#grow());
    else {
      this.#stopWaiting?.();
      this.#stopWaiting = undefined;
    }
  }

  greet(pid: number): boolean {
    if (!this.#greeted.has(pid)) this.#failedStarts = 0;
    this.#greeted.add(pid);
    return !this.#stopping.has(pid);
  }

  warn(pid: number): void {
    signal(pid, 'SIGUSR1');
  }

  stop(pid: number, graceMs: number): void {
    if (this.#stopping.has(pid)) return;
    signal(pid, 'SIGTERM');
    this.#stopping.set(
      pid,
      systemClock.after(graceMs, () => signal(pid, 'SIGKILL')),
    );
  }

  announce(job: Job, fate: object): void {
    this.#order({ job, fate });
  }

  /** Tells the main Python process to exit. It waits for the task processes first. */
  close(): void {
    this.need(0);
    for (const callOff of this.#stopping.values()) callOff();
    for (const pid of [...this.#starting(), ...this.#stopping.keys()]) signal(pid, 'SIGKILL');
    this.#orders.length = 0;
    this.#order(null);
  }

  #starting(): readonly number[] {
    return [...this.#alive].filter((pid) => !this.#greeted.has(pid));
  }

  #grow(): void {
    this.#stopWaiting = undefined;
    const freeCapacity = this.#options.maxProcesses - (this.#alive.size - this.#stopping.size);
    const lacking = Math.min(this.#needed - this.#starting().length, freeCapacity) - this.#ordered;
    for (let count = 0; count < lacking; count += 1) {
      this.#ordered += 1;
      this.#order({});
    }
  }

  #exited(pid: number, status: string): void {
    this.#stopping.get(pid)?.();
    this.#stopping.delete(pid);
    this.#alive.delete(pid);
    if (!this.#greeted.delete(pid)) this.#failedStarts += 1;
    if (this.#failedStarts >= maxFailedStarts) this.#options.onFailure(status);
    else this.#options.onExit(pid, status);
  }

  #order(order: object | null): void {
    const give = this.#give;
    this.#give = undefined;
    if (give === undefined) this.#orders.push(order);
    else give(order);
  }

  #nextOrder(): unknown {
    return this.#orders.length > 0 ? this.#orders.shift() : new Promise((resolve) => (this.#give = resolve));
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}
