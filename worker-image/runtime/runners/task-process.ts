// Runs tasks in a child process (`ownProcess`) instead of a thread. It exchanges the same messages as a thread, over
// pipes, captures the process's output, and kills all its descendants when it ends.
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { constants } from 'node:os';
import type { Duplex, Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import {
  exitCodeCause,
  signalCause,
  formatMemoryLimit,
  outOfMemoryCause,
  unknownCause,
} from '#core/pools/death-cause.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { PrintStream } from '../../tasks/calls/call.ts';
import { frameOf, FrameReader } from '../../tasks/threads/frames.ts';
import type { BatchGate } from '../../tasks/threads/batch-gate.ts';
import { killProcessTree, processTreeVariable } from '../../tasks/threads/process-tree.ts';
import {
  processFds,
  type FromTaskThread,
  type TaskSettings,
  type ToTaskThread,
} from '../../tasks/threads/thread-message.ts';
import { Cgroup } from '../cgroup.ts';
import { ProcessEnded } from './process-ended.ts';
import type { ChannelEvents, TaskChannel } from './task-channel.ts';

/** In characters. A longer line is forwarded although it has not ended. */
const MAX_LINE_LENGTH = 16_384;

type BatchMessage = ToTaskThread & { readonly kind: 'Line' };

/** What Node writes before it aborts a process whose heap is full. */
const heapExhaustedPattern = /^FATAL ERROR: .*JavaScript heap out of memory/m;

/**
 * Explains why a task's child process died: its exit code or signal, and whether the kernel's OOM killer did it, judged
 * by the cgroup's kill counter. The kernel only counts its kills, so each kill is attributed to one death.
 */
export class ChildDeaths {
  readonly #cgroup: Cgroup;
  #explainedKills = 0;

  /** `read` returns the text of a file, or '' if there is none. */
  constructor(read?: (path: string) => string) {
    this.#cgroup = new Cgroup(read);
  }

  /** Call this when a child starts a task. Earlier kills are not attributed to it. */
  watch(): ChildDeath {
    const before = this.#cgroup.oomKills();
    return (code, signal) => {
      const known = Math.max(before, this.#explainedKills);
      const isOutOfMemory = signal === 'SIGKILL' && this.#cgroup.oomKills() > known;
      if (isOutOfMemory) this.#explainedKills = known + 1;
      const cause = isOutOfMemory
        ? `${outOfMemoryCause(this.#limitText())}, ${describeExit(code, signal)}`
        : describeExit(code, signal);
      return { kind: 'Lost', message: `Worker exited prematurely: ${cause}`, isOutOfMemory, cause };
    };
  }

  #limitText(): string | undefined {
    const bytes = this.#cgroup.limitBytes();
    return bytes === undefined ? undefined : formatMemoryLimit(bytes);
  }
}

/** Shared by the whole worker, since the kernel counts its OOM kills for the whole container. */
const deaths = new ChildDeaths();

export interface ProcessOptions {
  readonly url: URL;
  readonly settings: TaskSettings;
  readonly gate: BatchGate;
  /** Whether what native code and child processes print becomes lines of the task's log. */
  readonly logsOutput: boolean;
}

/**
 * Runs the script of a task thread as a process, and looks like that thread to the worker. Its batches have one call
 * each.
 */
export class TaskProcess extends EventEmitter<ChannelEvents> implements TaskChannel {
  readonly #options: ProcessOptions;
  readonly #treeId = randomUUID();
  readonly #child: ChildProcess;
  readonly #outputs: ProcessOutput[] = [];
  readonly #exited = Promise.withResolvers<undefined>();
  /** The batch that waits until the process has replied to a `Knock`, which shows that it is not blocked. */
  #offered: BatchMessage | undefined;
  /** The number of the running call, or 0. */
  #callNumber = 0;
  #isEnded = false;
  /** Once set, an outcome is ignored: it would only be the task's reaction to its children being killed. */
  #isTerminated = false;
  #isHeapFull = false;
  #explainDeath = deaths.watch();

  constructor(options: ProcessOptions) {
    super();
    this.#options = options;
    // A process that could not load its modules has no listener any more.
    this.on('error', () => undefined);
    const args = [...nodeOptions(), fileURLToPath(options.url), JSON.stringify(options.settings)];
    this.#child = spawn(process.execPath, args, {
      // In a session of its own it also does not get the Ctrl-C that asks the worker to drain.
      detached: process.platform !== 'win32',
      env: { ...process.env, [processTreeVariable]: this.#treeId },
      stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'pipe', 'pipe'],
    });
    this.#child.on('error', (error) => this.#exit(error));
    // It could not be started, and `error` follows.
    if (this.#child.pid === undefined) return;
    this.#child.on('exit', (code, signal) => {
      // A kill by the worker must not be attributed to the OOM killer.
      const lost = this.#explainDeath(code, this.#isEnded ? null : signal);
      this.#killProcessTree();
      this.#afterOutput(() => {
        for (const stream of this.#child.stdio) stream?.destroy();
        this.#exit(new ProcessEnded(lost, this.#isHeapFull && signal !== null));
      });
    });
    this.#listen();
  }

  postMessage(message: ToTaskThread): void {
    if (message.kind !== 'Line') this.#send(message);
    else if (message.n === 1) this.#begin(message);
    else {
      this.#offered = message;
      this.#send({ kind: 'Knock' });
    }
  }

  terminate(): Promise<unknown> {
    this.#isTerminated = true;
    this.#killProcessTree();
    return this.#exited.promise;
  }

  #listen(): void {
    // A pipe breaks when the process dies, and `exit` reports that.
    for (const stream of this.#child.stdio) stream?.on('error', () => undefined);
    this.#outputs.push(
      new ProcessOutput(this.#file(1), (text) => this.#print(text, 'stdout')),
      new ProcessOutput(this.#file(2), (text) => this.#print(text, 'stderr')),
    );
    const reader = new FrameReader<FromTaskThread>();
    const read = (chunk: Buffer): readonly FromTaskThread[] => {
      try {
        return reader.read(chunk);
      } catch {
        // Native code has written to a file descriptor that is not its own.
        this.#killProcessTree();
        return [];
      }
    };
    this.#file(processFds.fromProcess).on('data', (chunk: Buffer) => {
      for (const message of read(chunk)) this.#onMessage(message);
    });
  }

  #onMessage(message: FromTaskThread): void {
    if (message.kind === 'Here') this.#claim();
    else if (message.kind === 'Ended')
      this.#afterOutput(() => {
        this.#callNumber = 0;
        if (!this.#isTerminated) this.emit('message', message);
      });
    else this.emit('message', message);
  }

  /** The process is not blocked. It gets the batch, unless that has gone to another process by now. */
  #claim(): void {
    const batch = this.#offered;
    this.#offered = undefined;
    if (batch === undefined || this.#isEnded) return;
    const isClaimed = this.#options.gate.claim(batch.n);
    if (isClaimed) this.#begin(batch);
    this.emit('message', isClaimed ? { kind: 'Began', n: batch.n } : { kind: 'Free' });
  }

  #begin(batch: BatchMessage): void {
    for (const output of this.#outputs) output.flush();
    this.#callNumber = batch.n;
    this.#explainDeath = deaths.watch();
    this.#isHeapFull = false;
    this.#send(batch);
  }

  #print(text: string, stream: PrintStream): void {
    const n = this.#callNumber;
    if (stream === 'stderr' && heapExhaustedPattern.test(text)) this.#isHeapFull = true;
    if (!this.#options.logsOutput) this.emit('message', { kind: 'Printed', n, text, stream });
    else if (n === 0) this.emit('message', { kind: 'Printed', n, text, stream: 'stderr' });
    else
      for (const message of text.replace(/\n$/, '').split('\n'))
        this.emit('message', { kind: 'Log', n, level: stream === 'stdout' ? 'info' : 'warn', message, fields: {} });
  }

  /**
   * Calls back when everything that the process has written so far is read. That is in its pipes already, and one full
   * iteration of the event loop empties them. Waiting for the pipes to close would not work: a descendant that was not
   * found may hold them open.
   */
  #afterOutput(callback: () => void): void {
    setImmediate(() =>
      setImmediate(() => {
        for (const output of this.#outputs) output.flush();
        callback();
      }),
    );
  }

  #killProcessTree(): void {
    if (this.#isEnded || this.#child.pid === undefined) return;
    this.#isEnded = true;
    killProcessTree({ leader: this.#child.pid, mark: this.#treeId });
  }

  #exit(why: Error): void {
    this.emit('error', why);
    this.emit('exit', this.#child.exitCode ?? 1);
    this.#exited.resolve(undefined);
  }

  #send(message: ToTaskThread): void {
    this.#file(processFds.toProcess).write(frameOf(message));
  }

  #file(number: number): Duplex {
    return this.#child.stdio[number] as Duplex;
  }
}

/**
 * The options of this Node process, which a thread would inherit too, except those that name another program or a
 * debugger's port.
 */
function nodeOptions(): readonly string[] {
  const isParentOnly = (arg = ''): boolean =>
    /^(-e$|-pe?$|--(eval|print|input-type|inspect|debug-port|watch))/.test(arg);
  return process.execArgv.filter(
    (arg, at, all) => !isParentOnly(arg) && (arg.startsWith('-') || !isParentOnly(all[at - 1])),
  );
}

type Lost = Extract<Outcome, { kind: 'Lost' }>;

/** Takes the arguments of a child's `exit` event, and returns the outcome of its task. */
type ChildDeath = (code: number | null, signal: NodeJS.Signals | null) => Lost;

function describeExit(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal !== null) return signalCause(constants.signals[signal], signal);
  return code === null ? unknownCause : exitCodeCause(code);
}

/**
 * Line-buffers the stdout or stderr of a task process, so that the output of different processes does not interleave
 * within a line.
 */
class ProcessOutput {
  readonly #onText: (text: string) => void;
  #partialLine = '';

  constructor(stream: Readable, onText: (text: string) => void) {
    this.#onText = onText;
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      const text = this.#partialLine + chunk;
      const completeLength = text.lastIndexOf('\n') + 1;
      const end = text.length - completeLength > MAX_LINE_LENGTH ? text.length : completeLength;
      this.#partialLine = text.slice(end);
      if (end > 0) onText(text.slice(0, end));
    });
  }

  /** Forwards the incomplete last line, with a newline. */
  flush(): void {
    if (this.#partialLine !== '') this.#onText(`${this.#partialLine}\n`);
    this.#partialLine = '';
  }
}
