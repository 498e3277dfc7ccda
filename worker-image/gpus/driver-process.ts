// A child process that calls NVIDIA's driver for the worker, under a time limit. The worker never does so itself, because a
// faulty driver may hang or crash its caller.
import { fork, type ChildProcess } from 'node:child_process';
import type { GpuReport } from '#core/pools/gpu-report.ts';

export interface NvmlDevice {
  readonly percent?: number;
  readonly bytes?: number;
  readonly processes: number;
  readonly isMig?: true;
}

/** Has either the devices or an error. */
export interface NvmlReading {
  readonly devices?: readonly NvmlDevice[];
  readonly error?: string;
  /** NVML's code of the error. */
  readonly code?: number;
  /** Whether NVML says that a GPU is lost or needs a reset. */
  readonly isLoss?: boolean;
}

interface DriverAnswers {
  readonly checkCuda: GpuReport;
  readonly readNvml: NvmlReading;
}

export type DriverCall = keyof DriverAnswers;

const program = new URL(import.meta.url.endsWith('.ts') ? './call-driver.ts' : './call-driver.mjs', import.meta.url);

/** The processes that were killed and have not exited. One that hangs in the kernel cannot be killed. */
const hanging = new Set<ChildProcess>();
const maxHanging = 3;

const notStarted: GpuReport = { reason: 'Unverified', unmeasured: 'NoReading' };
const crashed: GpuReport = { reason: 'DriverFailed', error: 'the driver crashed the process that called it' };

export class DriverProcess implements Disposable {
  readonly #env: NodeJS.ProcessEnv;
  readonly #timeoutMs: number;
  #child: ChildProcess | undefined;
  #onAnswer: (answer: object) => void = () => undefined;

  constructor(env: NodeJS.ProcessEnv, timeoutMs: number) {
    this.#env = env;
    this.#timeoutMs = timeoutMs;
  }

  /** Never rejects. If the process gives no answer, a report says why. Do not ask it again then. */
  async ask<Call extends DriverCall>(name: Call): Promise<DriverAnswers[Call] | GpuReport> {
    const error = `the driver did not respond within ${this.#timeoutMs / 1_000} s`;
    const hang: GpuReport = { reason: 'DriverUnresponsive', error };
    if (hanging.size >= maxHanging) return hang;
    const { promise, resolve } = Promise.withResolvers<object>();
    this.#onAnswer = resolve;
    // An inline task may have blocked the event loop meanwhile. Then the answer is read before the immediate runs.
    const timer = setTimeout(() => setImmediate(resolve, hang), this.#timeoutMs);
    try {
      (this.#child ??= this.#start()).send(name);
    } catch {
      // Node throws some errors instead of emitting them, such as ENOMEM.
      resolve(notStarted);
    }
    return (await promise.finally(() => clearTimeout(timer))) as DriverAnswers[Call];
  }

  /** Does not wait for the process to die. */
  [Symbol.dispose](): void {
    const child = this.#child;
    if (child?.pid === undefined || !child.kill('SIGKILL')) return;
    hanging.add(child);
    child.on('exit', () => hanging.delete(child));
  }

  #start(): ChildProcess {
    return fork(program, { env: this.#env, execArgv: ['--no-warnings'], stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
      .on('error', () => this.#onAnswer(notStarted))
      .on('exit', (code) => this.#onAnswer(code === null ? crashed : notStarted))
      .on('message', (answer: object) => this.#onAnswer(answer));
  }
}
