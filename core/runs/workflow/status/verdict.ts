// Decides the `Succeeded` condition of a Workflow: its status, its reason (Running, Suspended, Failed and so on), and a
// message that says how far the run is or why it ended.
import { formatDuration } from '#core/base/format-duration.ts';
import type { WorkflowReason } from '#core/resources/reasons.ts';
import type { LostStatus, WorkflowStatus, WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { causeText, waitCausesOf } from '#core/reports/why/runs/cause-in-status.ts';
import { describeUnresponsiveWorker } from '#core/reports/why/runs/unresponsive-worker.ts';
import type { Cause, CauseReport } from '#core/reports/why/why.ts';
import type { PositionOf } from '#core/runs/canvas/step-position.ts';
import type { Cancelled } from '../state/advance.ts';
import { endingOf } from '../evaluate/ending.ts';
import type { Evaluation } from '../evaluate/evaluation.ts';
import { describeFailedElement, describeStepFailure } from './failure-text.ts';
import { describeFailedHandlers } from './handler-rows.ts';
import type { Summary } from './summary.ts';

/** The `Succeeded` condition, without its timestamps. */
export interface Verdict extends CauseReport {
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason: WorkflowReason;
}

/** Why a run cannot go on. */
export type RunObstacle = Omit<Verdict, 'status'>;

export interface VerdictInput {
  readonly evaluation: Evaluation;
  readonly summary: Summary;
  readonly cancelled: Cancelled;
  readonly suspended: boolean;
  /** Why the run's release has failed. It names the pool. */
  readonly releaseFailure?: string | undefined;
  /** Default: steps are named by their paths. */
  readonly positionOf?: PositionOf;
  /** The value of `spec.deadline`, which counts from the beginning of the run. */
  readonly deadlineMs?: number | undefined;
  /** The latest round, and when it began, in milliseconds since the run began. Default: the first one. */
  readonly round?: number;
  readonly roundAtMs?: number;
  readonly lost?: LostStatus | undefined;
  /** Why the run was stopped permanently. */
  readonly stopped?: { readonly reason: WorkflowReason; readonly message: string } | undefined;
  /** Why a due step waits. */
  readonly blocked?: (RunObstacle & { readonly path: string }) | undefined;
  /** When the next timer is due, if nothing else is in progress. */
  readonly nextDueAt?: string | undefined;
  /** If that timer is for a retry: which task is retried, and why. */
  readonly nextAttempt?: string | undefined;
  /** The waits that are due. Default: none. */
  readonly waitingFor?: readonly WaitingFor[];
  /** Why no worker takes the run's tasks. */
  readonly cause?: Cause | undefined;
  /** An unresponsive worker that has a task of the run. */
  readonly silentWorker?: WorkflowStatus['silentWorker'];
  /** Why the run could not make progress in its last pass. */
  readonly error?: RunObstacle | undefined;
}

/** The states of a handler that has not ended, as status shows them. */
const inProgressStates: ReadonlySet<string> = new Set(['Held', 'Queued', 'Running', 'Retrying', 'Scheduled']);

/** Returns the condition for a run. The first case that applies decides. */
export function verdictOf(input: VerdictInput): Verdict {
  const { evaluation, stopped, error } = input;
  if (stopped !== undefined)
    return { status: stopped.reason === 'UnknownPlanVersion' ? 'Unknown' : 'False', ...stopped };
  if (evaluation.stage === 'Ended') return ended(input);
  if (error !== undefined) return waiting(error.reason, error.message, error.causes);
  return inProgressVerdict(input);
}

function inProgressVerdict(input: VerdictInput): Verdict {
  const { evaluation, blocked } = input;
  if (input.cancelled !== '' && evaluation.stage === 'Running') return waiting('Cancelling', cancellingText(input));
  if (input.suspended && input.cancelled === '')
    return waiting('Suspended', `${progressText(input)}; spec.suspend is true`);
  if (blocked !== undefined) return waiting(blocked.reason, blockedText(blocked, input), blocked.causes);
  const causes = workerCauses(input);
  if (evaluation.stage === 'Finalizing')
    return waiting('Finalizing', `${outcomeText(input)}; ${handlersText(input)}${workerText(input)}`, causes);
  const progress = `${progressText(input)}${signalText(input)}`;
  if (waitsOnlyForSignals(input)) return waiting('WaitingForSignal', progress);
  return waiting('Running', `${progress}${stoppingText(input)}${timerText(input)}${workerText(input)}`, causes);
}

function waitsOnlyForSignals({ waitingFor = [], summary, nextDueAt }: VerdictInput): boolean {
  if (waitingFor.length === 0 || summary.running + summary.held > 0 || nextDueAt !== undefined) return false;
  return !summary.handlers.some(({ state }) => inProgressStates.has(state));
}

function signalText({ waitingFor: [first, ...others] = [] }: VerdictInput): string {
  if (first === undefined) return '';
  const until = first.expiresAt === undefined ? '' : ` until ${first.expiresAt}`;
  return `; ${first.path} waits for signal ${first.signal}${until}${others.length === 0 ? '' : ', and other steps wait too'}`;
}

/** The message names the task, which is enough for a sent canvas. */
function blockedText({ path, message }: NonNullable<VerdictInput['blocked']>, { positionOf }: VerdictInput): string {
  return positionOf?.(path) === undefined ? `${path}: ${message}` : message;
}

function stoppingText({ evaluation, summary }: VerdictInput): string {
  if (evaluation.isStopping !== true) return '';
  return summary.failures[0]?.type === 'ResultTooLarge'
    ? '; the results of a group or map are already too large, so its remaining members are being cancelled'
    : '; more members failed than maxFailures allows, so the others are being cancelled';
}

function waiting(reason: WorkflowReason, message: string, causes?: Verdict['causes']): Verdict {
  return { status: 'Unknown', reason, message, ...(causes && { causes }) };
}

function progressText({ summary: { done, total }, lost }: VerdictInput): string {
  return `${done} of ${total} tasks done${lost === undefined ? '' : `; ${describeDataLoss(lost)}`}`;
}

function timerText({ nextDueAt, nextAttempt }: VerdictInput): string {
  if (nextAttempt !== undefined) return `; ${nextAttempt}`;
  return nextDueAt === undefined ? '' : `; no task is due before ${nextDueAt}`;
}

function workerText({ cause, silentWorker, positionOf }: VerdictInput): string {
  if (silentWorker !== undefined) return `; ${describeUnresponsiveWorker(silentWorker, positionOf)}`;
  return cause === undefined ? '' : causeText(cause);
}

function workerCauses({ cause, silentWorker }: VerdictInput): Verdict['causes'] {
  return cause === undefined || silentWorker !== undefined ? undefined : waitCausesOf(cause);
}

/** Names the handler for which the end of the run waits. */
function handlersText(input: VerdictInput): string {
  const [first, ...others] = input.summary.handlers.filter(({ state }) => inProgressStates.has(state));
  if (first === undefined) return `handlers are running${timerText(input)}`;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return `waiting for ${describeFailedElement({ path: first.path, task: first.task }, input.positionOf)}, ${first.state}${more}${timerText(input)}`;
}

function cancellingText(input: VerdictInput): string {
  const { running } = input.summary;
  const why = releaseText(input) ?? (input.cancelled === 'Cancelled' ? 'spec.cancel is true' : 'its deadline passed');
  // The `finally` of an element runs before the outcome is decided.
  if (running === 0 && input.summary.handlers.some(({ state }) => inProgressStates.has(state)))
    return `${progressText(input)}; ${why}; ${handlersText(input)}`;
  return (
    `${progressText(input)}; ${why}, so running tasks were asked to stop: ${running} ` +
    (running === 1 ? 'task' : 'tasks')
  );
}

/** Describes the cost of data loss, for the condition and for an Event. */
export function describeDataLoss({ times, sentAgain, runAgain }: LostStatus): string {
  const often = times === 1 ? '' : ` ${times} times`;
  const sent = sentAgain === 1 ? '1 task was sent again' : `${sentAgain} tasks were sent again`;
  return `Redis lost data of this run${often}: ${sent}, and ${runAgain} that had already finished ran again`;
}

function ended(input: VerdictInput): Verdict {
  const { state, reason } = endingOf(input.evaluation.states[0] ?? 'Waiting', input.cancelled);
  const handlers = describeFailedHandlers(input.summary.handlers, input.positionOf);
  const message = [outcomeText(input), input.summary.endedChains, handlers]
    .filter((part) => part !== undefined)
    .join('; ');
  return { status: state === 'Succeeded' ? 'True' : 'False', reason, message };
}

function outcomeText(input: VerdictInput): string {
  const { evaluation, summary } = input;
  const { total, failed, succeeded, passedOver, why } = summary;
  if (evaluation.states[0] === 'Succeeded') {
    const others = [
      ...(failed === 0 ? [] : [`${failed} failed without failing the run`]),
      ...(passedOver === 0 ? [] : [`${passedOver} passed over`]),
    ];
    return [`${succeeded} of ${total} tasks succeeded`, ...others].join(', ');
  }
  const release = releaseText(input);
  if (release !== undefined) return `${succeeded} of ${total} tasks had succeeded when ${release}`;
  if (why === undefined) return `${succeeded} of ${total} tasks had succeeded when ${cancelText(input)}`;
  const others = failed > 1 ? `; ${failed} tasks failed in all` : '';
  return `${describeStepFailure(why, input.positionOf)}${others}`;
}

function releaseText({
  cancelled,
  releaseFailure = 'a release of its pools failed',
}: VerdictInput): string | undefined {
  return cancelled === 'ReleaseFailed' ? releaseFailure : undefined;
}

function cancelText(input: VerdictInput): string {
  const { cancelled, summary } = input;
  const when = cancelled === 'DeadlineExceeded' ? deadlineText(input) : 'the run was cancelled';
  if (summary.stopped === undefined) return when;
  const did = summary.stopped.type === 'Cancelled' ? 'was waiting for a worker' : 'was running';
  return `${when}, while ${describeFailedElement(summary.stopped, input.positionOf)} ${did}`;
}

/**
 * Says why the deadline ended the run. If the last round began after the deadline, it could run nothing, and neither
 * could another one, so the text includes the fix.
 */
function deadlineText({ deadlineMs, round = 0, roundAtMs = 0 }: VerdictInput): string {
  const deadline =
    deadlineMs === undefined ? "the run's deadline" : `the run's deadline of ${formatDuration(deadlineMs)}`;
  if (deadlineMs === undefined || round === 0 || roundAtMs < deadlineMs) return `${deadline} passed`;
  return (
    `retry round ${round} started, but ${deadline}, measured from startedAt, had already passed: increase or ` +
    'remove spec.deadline and increase spec.retryFailed in the same update'
  );
}
