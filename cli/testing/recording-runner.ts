// The task runner of `arpeggio/testing`. It records every call for the test's assertions, and tracks whether any task
// is busy, because virtual time may advance only while none is.
import { decodeTaskId } from '#core/base/task-id.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { InlineRunner } from '#worker/runtime/runners/inline-runner.ts';
import type { CallRunner, CallSupport } from '#worker/runtime/runners/call-runner.ts';
import type { CallArguments, TaskCall } from '#worker/tasks/calls/call.ts';
import { copyOf } from '#worker/tasks/values/copy-value.ts';
import { describeError, type BackgroundError } from '#worker/tasks/errors/background-error.ts';
import type { Registry } from '#worker/tasks/registry.ts';
import { isHardStop } from '#worker/tasks/errors/stop-error.ts';
import { decodeStoredValue } from '#worker/tasks/values/tensors.ts';
import { routeUncaughtErrors } from '#worker/tasks/uncaught.ts';
import { decodeValue } from '#worker/tasks/values/typed-value.ts';
import { withinCall } from './virtual-sleep.ts';
import type { TestedCall } from './tested-run.ts';
import type { VirtualClock } from './virtual-clock.ts';

/**
 * A recorded call. Its path is looked up later by id, because that needs the plan, which exists only once the run has
 * begun.
 */
export type RecordedCall = Omit<TestedCall, 'path' | 'item'> & { readonly id: string };

type MutableCall = { -readonly [K in keyof RecordedCall]: RecordedCall[K] };

/** Runs tasks in the test's own thread, and records each call. */
export class RecordingRunner implements CallRunner {
  readonly calls: RecordedCall[] = [];
  readonly #inline: InlineRunner;
  readonly #clock: VirtualClock;
  #busyCount = 0;
  #idleWaiters: (() => void)[] = [];

  constructor(registry: Registry, clock: VirtualClock) {
    routeUncaughtErrors();
    this.#inline = new InlineRunner(registry, logBackgroundError);
    this.#clock = clock;
  }

  /** Resolves when no task is busy: each has either ended or is waiting for virtual time. */
  async whenIdle(): Promise<void> {
    while (this.#busyCount > 0) await new Promise<void>((resolve) => this.#idleWaiters.push(resolve));
  }

  get isIdle(): boolean {
    return this.#busyCount === 0;
  }

  async run(call: TaskCall, support: CallSupport): Promise<Outcome> {
    const recorded = newCallRecord(call, this.#clock.nowMs());
    this.calls.push(recorded);
    const hasValues = (given?: CallArguments): void => {
      if (given !== undefined) Object.assign(recorded, copyOf({ args: given.args, kwargs: given.named }));
      support.hasValues?.();
    };
    const outcome = await (support.batch?.join(call, { ...support, hasValues }, (...all) => this.#runBusy(...all)) ??
      this.#runBusy(call, { ...support, hasValues }));
    // The worker ignores what a task returns or throws after it has been stopped for good.
    if (isHardStop(support.signal().reason)) recorded.outcome = 'Stopped';
    else close(recorded, outcome);
    return outcome;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  async #runBusy(call: TaskCall, support: CallSupport): Promise<Outcome> {
    const work = this.#trackBusy();
    const scope = { clock: this.#clock, signal: support.signal(), nap: work.rest, wake: work.resume };
    const outcome = await withinCall(scope, () => this.#inline.run(call, support));
    work.end();
    return outcome;
  }

  /** Counts one call as busy. After `end`, code that the task left running no longer holds up the clock. */
  #trackBusy() {
    let isBusy = true;
    let hasEnded = false;
    this.#busyCount += 1;
    const markIdle = (): void => {
      if (!isBusy) return;
      isBusy = false;
      this.#busyCount -= 1;
      if (this.#busyCount > 0) return;
      for (const resolve of this.#idleWaiters.splice(0)) resolve();
    };
    const resume = (): void => {
      if (isBusy || hasEnded) return;
      isBusy = true;
      this.#busyCount += 1;
    };
    const end = (): void => {
      hasEnded = true;
      markIdle();
    };
    return { rest: markIdle, resume, end };
  }
}

/** Logs an error that a task left uncaught after it ended. No run can report it, and the test may be over. */
function logBackgroundError({ request, exception, traceback }: BackgroundError): void {
  const source = request === undefined ? 'a task module' : `task ${request.task} (${request.id})`;
  console.error(`${source} threw an uncaught error after it had ended: ${traceback ?? exception.messageText}`);
}

function newCallRecord({ request, argsText, kwargsText }: TaskCall, nowMs: number): MutableCall {
  const { attempt = 0 } = decodeTaskId(request.id) ?? {};
  return {
    id: request.id,
    task: request.task,
    args: decodeValue(argsText) as unknown[],
    kwargs: decodeValue(kwargsText) as Record<string, unknown>,
    attempt,
    queue: request.queue,
    at: new Date(nowMs),
    outcome: 'Running',
    result: undefined,
    error: undefined,
  };
}

function close(recorded: MutableCall, outcome: Outcome): void {
  switch (outcome.kind) {
    case 'Succeeded':
      recorded.outcome = 'Succeeded';
      recorded.result = outcome.binary ? decodeStoredValue(outcome.binary.content) : decodeValue(outcome.resultText);
      return;
    case 'Failed':
    case 'Retried':
      recorded.outcome = outcome.kind;
      recorded.error = describeError(outcome);
      return;
    case 'Ignored':
    case 'Requeued':
      recorded.outcome = outcome.kind;
      return;
    default:
      recorded.outcome = 'Stopped';
  }
}
