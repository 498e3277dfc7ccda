// Runs the tasks of a Celery app for `arpeggio run`. Starts the user's Python, and connects it to the in-memory broker
// and stores, the process pool, the log and the terminal.
import type { WorkerLog } from '#worker/runtime/worker-ports.ts';
import type { LogEntry } from '../../show/log-line.ts';
import type { LocalCost } from '../local-cost.ts';
import type { LocalEngine } from '../local-engine.ts';
import type { LocalQueues } from '../local-queues.ts';
import type { RunClock } from '../run-clock.ts';
import { userPythonFrames } from './filter-traceback.ts';
import type { RequestHandlers, PythonRequest } from './link-server.ts';
import type { PythonTarget } from './select-python.ts';
import type { JobBegin, JobEnd } from './python-job.ts';
import { PythonProgram } from './python-program.ts';
import { PythonWorker } from './python-worker.ts';
import { createStoreHandlers } from './store-handlers.ts';
import { ProcessPool } from './process-pool.ts';

/** The time allowed for the app's `worker_shutdown` receivers and exit handlers. */
const shutdownGraceMs = 5_000;

const workerLostPattern = /^WorkerLostError\(.Worker exited prematurely: (.*)\..\)$/;

export interface PythonTasksOptions {
  readonly choice: PythonTarget;
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly clock: RunClock;
  readonly concurrency: number;
  readonly stopsAtExceptions: boolean;
  /**
   * Whether task processes are spawned as new interpreters instead of forked, whatever the app says. Defaults to true
   * on macOS.
   */
  readonly spawns?: boolean;
  readonly env?: NodeJS.ProcessEnv;
  readonly cost: LocalCost;
  readonly log: WorkerLog;
  readonly replayed: (id: string) => string | undefined;
  /** Hands the terminal to a debugger. Resolves to a function that takes it back. */
  readonly yieldTerminal: (task: JobBegin | undefined) => Promise<() => void>;
}

interface LogRequest extends PythonRequest {
  readonly level: Exclude<LogEntry['level'], 'debug'>;
  readonly text: string;
}

/** The Python side of a local run. */
export class PythonTasks {
  readonly worker: PythonWorker;
  /** The ids of tasks that other tasks have sent, and that the Workflow does not wait for. */
  readonly #sentIds = new Set<string>();
  /**
   * The ids of tasks that were asked to stop. Tasks that they still send are revoked too, so that those do not continue
   * their work.
   */
  readonly #stoppedIds = new Set<string>();
  readonly #options: PythonTasksOptions;
  readonly #processes: ProcessPool;
  readonly #terminalMutex: TerminalMutex;
  readonly #fatalError = Promise.withResolvers<string>();
  readonly #failureDetails = new Map<string, string>();
  #program: PythonProgram<{ readonly tasks: readonly string[] }> | undefined;

  constructor(options: PythonTasksOptions) {
    this.#options = options;
    this.#terminalMutex = new TerminalMutex((pid) => options.yieldTerminal(this.worker.taskRunningIn(pid)));
    this.#processes = new ProcessPool({
      maxProcesses: options.concurrency,
      onExit: (pid, status) => {
        this.#terminalMutex.release(pid);
        this.worker.onProcessExit(pid, status);
      },
      onFailure: (status) =>
        this.#fatalError.resolve(
          `the Python worker processes exit as soon as they start (${status}); check the app's handlers of the ` +
            'worker_process_init signal',
        ),
    });
    const onEnd = (end: JobEnd, { ranMs }: { readonly ranMs: number }): void => this.#onJobEnd(end, ranMs);
    this.worker = new PythonWorker({ ...options, processes: this.#processes, onEnd });
  }

  /** Resolves to an error message when Python can no longer run tasks. */
  get fatalError(): Promise<string> {
    return this.#fatalError.promise;
  }

  /** Imports the app, and resolves to the names of its tasks. Throws `Unusable`. */
  async open(): Promise<readonly string[]> {
    const { choice, env, concurrency, stopsAtExceptions, spawns = process.platform === 'darwin' } = this.#options;
    const settings = { concurrency, stopsAtExceptions, spawns };
    const answers = this.#createHandlers();
    this.#program = await PythonProgram.start({ choice, env, module: 'arpeggio_local.worker', settings, answers });
    void this.#program.ended.then((how) => this.#fatalError.resolve(`the main Python process exited with ${how}`));
    return this.#program.ready.tasks;
  }

  /**
   * Returns the user's frames of a failed task's traceback, with advice. Returns undefined for a task that did not run
   * here.
   */
  failureDetailsOf(taskId: string): string | undefined {
    return this.#failureDetails.get(taskId);
  }

  /** Revokes the tasks that other tasks have sent so far, and any that the running tasks still send. */
  revokeSent(): void {
    for (const id of [...this.#sentIds, ...this.worker.begunIds]) this.#stoppedIds.add(id);
    void this.#options.local.broker.revoke(this.#sentIds);
  }

  async close(): Promise<void> {
    const isBusy = this.worker.inFlightCounts.all > 0;
    this.worker.close();
    this.#processes.close();
    await this.#program?.close(isBusy ? 0 : shutdownGraceMs);
  }

  #createHandlers(): RequestHandlers {
    const { clock, log } = this.#options;
    const differsFromSystemClock = (): boolean => clock.isBehind;
    return {
      ...createStoreHandlers({
        ...this.#options,
        differsFromSystemClock,
        onSent: (id, pid) => this.#onTaskSent(id, pid),
      }),
      ...this.worker.answers,
      ...this.#processes.answers,
      log: ({ pid, level, text }: LogRequest) => {
        const { task, id, stepId } = this.worker.taskRunningIn(pid) ?? {};
        for (const line of text.split('\n')) log[level](task === undefined ? {} : { task, taskId: stepId ?? id }, line);
      },
      takeTerminal: ({ pid }: PythonRequest) => this.#terminalMutex.acquire(pid),
      leaveTerminal: ({ pid }: PythonRequest) => this.#terminalMutex.release(pid),
    };
  }

  #onTaskSent(id: string, pid: number): void {
    this.#sentIds.add(id);
    if (!this.#stoppedIds.has(this.worker.taskRunningIn(pid)?.id ?? '')) return;
    this.#stoppedIds.add(id);
    void this.#options.local.broker.revoke(new Set([id]));
  }

  #onJobEnd(end: JobEnd, ranMs: number): void {
    const { cost, log } = this.#options;
    const { id: taskId, task, state } = end;
    cost.charge(taskId, task, ranMs);
    if (state === 'Raised' || state === 'Broken') this.#failureDetails.set(taskId, formatFailureDetails(end));
    const line = logLineForJobEnd(end);
    if (line !== undefined && line.level !== 'debug') log[line.level]({ task, taskId }, line.message);
  }
}

/**
 * Returns the user's frames of a failed task's traceback, plus advice if they do not show the cause. Returns an empty
 * string if nothing is known.
 */
function formatFailureDetails({ error, traceback }: JobEnd): string {
  // If the process exited, its traceback is followed by that of the WorkerLostError, which repeats it. Only the first
  // is kept.
  const [first = ''] = (traceback ?? '').split(/(?<!exception:|occurred:)\n\n(?=Traceback \(most)/);
  const frames = userPythonFrames(first);
  const [, how] = workerLostPattern.exec(error ?? '') ?? [];
  return [frames, how === undefined ? '' : adviceForExit(how, frames)].filter((text) => text !== '').join('\n');
}

function adviceForExit(how: string, frames: string): string {
  if (frames === '' && how.includes('SIGKILL'))
    return (
      'SIGKILL usually means that the system ran out of memory: lower --concurrency, or make the task use less ' +
      'memory.'
    );
  if (how.startsWith('signal'))
    return 'The process crashed in this call. Put breakpoint() before it to inspect its arguments.';
  return 'A task must not exit its process: raise an exception instead of calling sys.exit() or os._exit().';
}

/**
 * Returns a log line for the end of a task, if there is something to report that the Workflow's progress does not show.
 */
function logLineForJobEnd(end: JobEnd): Pick<LogEntry, 'level' | 'message'> | undefined {
  const { state, isOfWorkflow } = end;
  const error = end.error ?? '';
  const [, how] = workerLostPattern.exec(error) ?? [];
  if (state === 'Retrying') return { level: 'warn', message: `will be retried after this error: ${error}` };
  if (isOfWorkflow && state !== 'Broken')
    return how === undefined ? undefined : { level: 'error', message: `the task's process exited: ${how}` };
  if (error === 'NotRegistered')
    return { level: 'warn', message: 'was sent by another task, but did not run: the app has no task of this name' };
  if (!['Raised', 'Broken', 'Rejected'].includes(state)) return undefined;
  return {
    level: 'error',
    message: `was sent by another task and failed: ${error}\n${formatFailureDetails(end)}`.trimEnd(),
  };
}

/** Hands the terminal to the debugger in a process. Resolves to a function that takes it back. */
type YieldTerminal = (pid: number) => Promise<() => void>;

/**
 * A mutex for the terminal, so that only one Python task of a local run shows a debugger prompt at a time. Grants the
 * terminal in the order of requests. The other processes wait at their breakpoints.
 */
class TerminalMutex {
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
