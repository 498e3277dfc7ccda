// Reports how this worker's attempts end to `report-health.lua`, and carries out its verdict on the pod. Successes are
// collected and reported in the background. `liveness/ejection.py` is the same for Celery workers.
import { attemptEndOf } from '#core/tasks/attempts/attempt-end.ts';
import { healthReportLimits as limits } from '#core/tasks/attempts/ejection.ts';
import { errorText } from '#core/base/error-text.ts';
import { msOf } from '#core/base/iso-date.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import { celeryException, type CeleryException } from '#core/celery/results/exception.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { HealthReport, HealthVerdict, ReportedFailure } from '#io/brokers/ejection/pod-health.ts';
import type { SkippedCalls } from './intake/skipped-calls.ts';
import type { EjectionPorts, WorkerPorts } from './worker-ports.ts';

type Options = Pick<WorkerPorts, 'nowMs' | 'after' | 'log' | 'onShutDown'> &
  EjectionPorts & {
    /** Returns the number of messages that the worker is handling. */
    readonly busy: () => number;
    readonly onCapacityChange: () => void;
    readonly skipped: Pick<SkippedCalls, 'areTooMany' | 'requeue'>;
  };

export class Ejection {
  readonly #options: Options;
  /** By task, when its latest unreported successful attempt began. */
  readonly #succeeded = new Map<string, number>();
  readonly #retried: string[] = [];
  /** The tasks whose latest attempt has succeeded. */
  readonly #completing = new Set<string>();
  #expiresInMs: number | undefined;
  #verdict: HealthVerdict = 'Serve';
  #hasFatalError = false;
  #isStopping = false;
  #reportedMs = -Infinity;
  #backoffUntilMs = 0;
  /** How many tasks may run at once. It is not 0 for a cordoned pod, whose consumer learns of the cordon by a claim. */
  capacity = Infinity;
  #skippedTask: string | undefined;
  #cancelTick: (() => void) | undefined;

  constructor(options: Options) {
    this.#options = options;
  }

  /** `Wait` and `Restart` skip every task: the worker may have claimed a message before the pod was cordoned. */
  skips(task: string): boolean {
    return task === this.#skippedTask || this.#verdict === 'Wait' || this.#verdict === 'Restart';
  }

  /** Call it for each due message, so that an ejection does not outlast the `expires` of the pool's calls. */
  received({ expires }: Pick<TaskMessage, 'expires'>): void {
    if (expires === null) return;
    this.#expiresInMs = Math.min(msOf(expires) - this.#options.nowMs(), this.#expiresInMs ?? Infinity);
  }

  /** Resolves after the first report, because the pod may have been ejected before this worker started. */
  async start(): Promise<void> {
    await this.#tick();
  }

  stop(): void {
    this.#isStopping = true;
    void this.#report();
  }

  /** After a failure it returns a promise, and the task's slot must not be freed before that resolves. */
  ended(message: TaskMessage, outcome: Outcome, beganMs: number): Promise<void> | undefined {
    if (outcome.kind === 'Succeeded' || outcome.kind === 'Ignored') this.#recordSuccess(message, beganMs);
    const exception = exceptionOf(outcome);
    if (exception === undefined) return undefined;
    const { error = '' } = attemptEndOf(outcome, { isRetried: false, nowMs: 0 });
    const isFatal = this.#isFatal(exception);
    this.#hasFatalError ||= isFatal;
    this.#completing.delete(message.task);
    return this.#report({ task: message.task, call: callOf(message).id, errorType: exception.type, error, isFatal });
  }

  /** Like `ended`, but only for an error after which the worker restarts. */
  reportIfFatal(message: TaskMessage, outcome: Outcome): Promise<void> | undefined {
    const exception = exceptionOf(outcome);
    return exception !== undefined && this.#isFatal(exception) ? this.ended(message, outcome, 0) : undefined;
  }

  #recordSuccess(message: TaskMessage, beganMs: number): void {
    this.#succeeded.set(message.task, beganMs);
    const { id, isRetry } = callOf(message);
    if (isRetry && this.#retried.length < limits.retriedCalls) this.#retried.push(id);
    if (this.#completing.has(message.task)) return;
    // A broken sibling keeps failing until it learns of this success.
    this.#completing.add(message.task);
    void this.#report();
  }

  #isFatal({ type, bases = [], messageText }: CeleryException): boolean {
    const types = new Set([type, ...bases]);
    return this.#options.fatalErrors.some(
      (fatal) =>
        types.has(fatal.type?.split('.').at(-1) ?? type) &&
        messageText.includes(JSON.stringify(fatal.message ?? '').slice(1, -1)),
    );
  }

  async #tick(): Promise<void> {
    const { nowMs, busy, log, onShutDown } = this.#options;
    const hasNews = this.#verdict !== 'Serve' || this.#succeeded.size > 0;
    if (hasNews || nowMs() - this.#reportedMs >= limits.idleIntervalMs) await this.#report();
    if (this.#isStopping) return;
    if (this.#verdict === 'Restart' && busy() === 0) {
      log.warn({}, 'the worker of this ejected pod exits, so that its container restarts');
      onShutDown?.();
    } else this.#scheduleTick();
  }

  #scheduleTick(): void {
    this.#cancelTick?.();
    const delayMs = this.#verdict === 'Pause' ? limits.pausedIntervalMs : limits.intervalMs;
    this.#cancelTick = this.#options.after(delayMs, () => void this.#tick());
  }

  async #report(failure?: ReportedFailure): Promise<void> {
    const { nowMs, busy, skipped, onCapacityChange } = this.#options;
    const reply = nowMs() < this.#backoffUntilMs ? 'Serve' : await this.#send(this.#takeReport(failure));
    const verdict = this.#hasFatalError ? 'Restart' : reply;
    const isNew = verdict !== this.#verdict;
    this.#setVerdict(verdict);
    this.capacity = verdict === 'Serve' || this.#skippedTask !== undefined ? Infinity : busy() + 1;
    // No cordon stops the claims in a pause, or after a fatal error that Redis does not know of.
    if (verdict === 'Pause' || verdict !== reply) this.capacity = 0;
    if (verdict === 'Pause') this.#scheduleTick();
    if (isNew || this.#skippedTask === undefined) skipped.requeue();
    onCapacityChange();
  }

  #setVerdict(verdict: HealthVerdict): void {
    if (isOut(verdict) && !isOut(this.#verdict))
      this.#options.log.warn({}, "this pod is ejected for now; see its WorkerPool's status.ejections");
    this.#verdict = verdict;
    this.#skippedTask = verdict.startsWith('Skip:') ? verdict.slice('Skip:'.length) : undefined;
  }

  #takeReport(failure: ReportedFailure | undefined): HealthReport {
    const { nowMs, busy, skipped } = this.#options;
    this.#reportedMs = nowMs();
    const succeeded = Object.fromEntries([...this.#succeeded].map(([task, beganMs]) => [task, nowMs() - beganMs]));
    const expiresInMs = this.#expiresInMs;
    this.#succeeded.clear();
    this.#expiresInMs = undefined;
    const state = { isBusy: busy() > 0, skipsNoMore: skipped.areTooMany(), isStopping: this.#isStopping };
    return { succeeded, retried: this.#retried.splice(0), failure, expiresInMs, ...state };
  }

  /** Without a verdict, the pod stays in service. */
  async #send(report: HealthReport): Promise<HealthVerdict> {
    const { reportHealth, nowMs, log } = this.#options;
    try {
      return await reportHealth(report);
    } catch (error) {
      log.debug({ error: errorText(error) }, "the pod's health could not be reported");
      this.#backoffUntilMs = nowMs() + limits.backoffMs;
      return 'Serve';
    }
  }
}

function isOut(verdict: HealthVerdict): boolean {
  return verdict === 'Wait' || verdict.startsWith('Skip:');
}

/** A retry without an error only polls, so it is no failure. */
function exceptionOf(outcome: Outcome): CeleryException | undefined {
  if (outcome.kind === 'Failed' || (outcome.kind === 'Retried' && !outcome.isBare)) return outcome.exception;
  if (outcome.kind === 'Lost') return celeryException('WorkerLostError', outcome.message);
  return outcome.kind === 'TimedOut' ? celeryException('TimeLimitExceeded') : undefined;
}

/** The attempts of a Workflow's task have different task ids, which differ only in round and attempt. */
function callOf(message: TaskMessage): { readonly id: string; readonly isRetry: boolean } {
  const fields = decodeTaskId(stepIdOf(message));
  if (fields === undefined) return { id: message.id, isRetry: message.retries > 0 };
  const { run48, step, member, round, attempt } = fields;
  return { id: `${run48}:${step}:${member}`, isRetry: message.retries + round + attempt > 0 };
}
