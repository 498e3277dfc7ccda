// The pool of Python processes that run the tasks of `arpeggio run`. It grows on demand up to the concurrency, and
// stops processes by signal.
import { systemClock } from '#io/system-clock.ts';
import type { RequestHandlers } from './link-server.ts';
import type { Job, JobProcesses } from './python-job.ts';

/**
 * How long a due job waits before a new process is started. The next step of a chain is due just before the process of
 * the previous step is free, and should reuse that process.
 */
const growDelayMs = 30;
const maxFailedStarts = 3;

export interface ProcessPoolOptions {
  readonly maxProcesses: number;
  readonly onExit: (pid: number, status: string) => void;
  /** Called when processes repeatedly exit before they request a job. */
  readonly onFailure: (status: string) => void;
}

/** Sends commands to `python/arpeggio_local/worker.py`, the main Python process, which starts the task processes. */
export class ProcessPool implements JobProcesses {
  readonly answers: RequestHandlers = {
    order: () => this.#nextCommand(),
    started: ({ child }: { readonly child: number }) => {
      this.#pendingStarts = Math.max(0, this.#pendingStarts - 1);
      this.#alive.add(child);
    },
    exited: ({ child, status }: { readonly child: number; readonly status: string }) => this.#exited(child, status),
  };
  readonly #options: ProcessPoolOptions;
  readonly #commands: (object | null)[] = [];
  #resolveCommand: ((order: object | null) => void) | undefined;
  #pendingStarts = 0;
  readonly #alive = new Set<number>();
  readonly #ready = new Set<number>();
  /** For each process that was asked to exit, a function that cancels its pending SIGKILL. */
  readonly #stopping = new Map<number, () => void>();
  #needed = 0;
  #cancelGrowTimer: (() => void) | undefined;
  #failedStarts = 0;

  constructor(options: ProcessPoolOptions) {
    this.#options = options;
  }

  setDemand(count: number): void {
    this.#needed = count;
    if (count > 0) this.#cancelGrowTimer ??= systemClock.after(growDelayMs, () => this.#grow());
    else {
      this.#cancelGrowTimer?.();
      this.#cancelGrowTimer = undefined;
    }
  }

  onJobRequest(pid: number): boolean {
    if (!this.#ready.has(pid)) this.#failedStarts = 0;
    this.#ready.add(pid);
    return !this.#stopping.has(pid);
  }

  raiseSoftTimeLimit(pid: number): void {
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

  reportDeadJob(job: Job, fate: object): void {
    this.#sendCommand({ job, fate });
  }

  /** Tells the main Python process to exit. It waits for the task processes first. */
  close(): void {
    this.setDemand(0);
    for (const cancelKill of this.#stopping.values()) cancelKill();
    for (const pid of [...this.#starting(), ...this.#stopping.keys()]) signal(pid, 'SIGKILL');
    this.#commands.length = 0;
    this.#sendCommand(null);
  }

  #starting(): readonly number[] {
    return [...this.#alive].filter((pid) => !this.#ready.has(pid));
  }

  #grow(): void {
    this.#cancelGrowTimer = undefined;
    const freeCapacity = this.#options.maxProcesses - (this.#alive.size - this.#stopping.size);
    const lacking = Math.min(this.#needed - this.#starting().length, freeCapacity) - this.#pendingStarts;
    for (let count = 0; count < lacking; count += 1) {
      this.#pendingStarts += 1;
      this.#sendCommand({});
    }
  }

  #exited(pid: number, status: string): void {
    this.#stopping.get(pid)?.();
    this.#stopping.delete(pid);
    this.#alive.delete(pid);
    if (!this.#ready.delete(pid)) this.#failedStarts += 1;
    if (this.#failedStarts >= maxFailedStarts) this.#options.onFailure(status);
    else this.#options.onExit(pid, status);
  }

  #sendCommand(order: object | null): void {
    const give = this.#resolveCommand;
    this.#resolveCommand = undefined;
    if (give === undefined) this.#commands.push(order);
    else give(order);
  }

  #nextCommand(): unknown {
    return this.#commands.length > 0
      ? this.#commands.shift()
      : new Promise((resolve) => (this.#resolveCommand = resolve));
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}
