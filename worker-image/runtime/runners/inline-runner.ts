// Runs tasks with the option `inline` directly in the worker's main thread. That is the fastest way, but their code
// cannot be killed.
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { CallHost, TaskCall } from '../../tasks/calls/call.ts';
import type { BackgroundError } from '../../tasks/errors/background-error.ts';
import type { Registry } from '../../tasks/registry.ts';
import { runCall } from '../../tasks/calls/run-call.ts';
import { shutDownModules } from '../../tasks/shut-down-modules.ts';
import { deferredStopHandlers } from '../../tasks/stop-handlers.ts';
import type { WithinTrace } from '../../tasks/calls/trace-context.ts';
import type { CallRunner, CallSupport } from './call-runner.ts';

/** All calls run concurrently. Meant for functions that mostly wait. */
export class InlineRunner implements CallRunner {
  readonly #registry: Registry;
  readonly #onBackgroundError: (error: BackgroundError) => void;
  readonly #withinTrace: WithinTrace;
  #running = 0;

  /**
   * `reportBackgroundError` receives uncaught errors that come after their call has ended. This works only after `routeUncaughtErrors` was
   * called.
   */
  constructor(
    registry: Registry,
    onBackgroundError: (error: BackgroundError) => void = () => undefined,
    withinTrace: WithinTrace = (_request, run) => run(),
  ) {
    this.#withinTrace = withinTrace;
    this.#registry = registry;
    this.#onBackgroundError = onBackgroundError;
  }

  /** Whether the code of a call has begun and not returned yet. */
  get isBusy(): boolean {
    return this.#running > 0;
  }

  run(call: TaskCall, support: CallSupport): Promise<Outcome> {
    if (support.batch !== undefined) return support.batch.join(call, support, (...all) => this.run(...all));
    const { promise, resolve } = Promise.withResolvers<Outcome>();
    // Nothing can stop code in this thread. The call ends here, and whatever its code still does is ignored.
    support.onKill(() => resolve({ kind: 'Lost', message: 'the task was terminated' }));
    support.begin();
    const host: CallHost = {
      updateState: (state, metaText) => support.updateState(state, metaText),
      log: (level, message, fields) => support.log(level, message, fields),
      print: (text) => support.print?.(text),
      signal: () => support.signal(),
      abandon: () => undefined,
      reportBackgroundError: this.#onBackgroundError,
      requestValues: support.requestValues,
      hasValues: (args) => support.hasValues?.(args),
    };
    const ended = this.#withinTrace(call.request, () => runCall(this.#registry, call, host));
    support.runsUntil?.(ended);
    this.#running += 1;
    void ended.then((outcome) => {
      this.#running -= 1;
      resolve(outcome);
    });
    return promise;
  }

  /** Runs the clean-up of the modules. Their handlers of `exit` run when the process exits. */
  async close(): Promise<void> {
    // A module that NODE_OPTIONS preloads can have a signal handler even if no task is inline.
    if (this.#registry.size > 0 || deferredStopHandlers().length > 0) await shutDownModules(this.#onBackgroundError);
  }
}
