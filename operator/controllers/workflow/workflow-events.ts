// Records Kubernetes Events for Workflows by comparing the old status with the new one. There is never an Event for
// each task, and none for a plain success.
import { findDeathCause, deathErrorTypes } from '#core/pools/death-cause.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { gitopsOwnerOf } from '#core/resources/gitops-owner.ts';
import type { WorkflowEventReason, WorkflowReason } from '#core/resources/reasons.ts';
import { olderReleaseCondition } from '#core/resources/workflow/releases.ts';
import { knownStatusOf, isTrimmed, keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { StepFailure, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Evaluation } from '#core/runs/workflow/evaluate/evaluation.ts';
import { describeFailedElement } from '#core/runs/workflow/status/failure-text.ts';
import { describeFailedHandlers } from '#core/runs/workflow/status/handler-rows.ts';
import { workerLostExceptions } from '#core/runs/workflow/decide/observe-result.ts';
import { unservedQueueAdvice } from '#core/reports/why/queues/queue-cause.ts';
import { describeDataLoss } from '#core/runs/workflow/status/verdict.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { nameTaskAt, type PositionOf } from '#core/runs/canvas/step-position.ts';
import type { EventRecorder } from '#io/kube/event-recorder.ts';
import { resources } from '#io/kube/resource.ts';
import { keptSettingsOf, ttlMsOf } from './workflow-settings.ts';

interface WorkflowEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: WorkflowReason | WorkflowEventReason;
  readonly message: string;
}

/**
 * The status changes that get an Event, apart from the end. Each function returns the Event if its change has just
 * happened.
 */
const eventRules: readonly ((
  previous: WorkflowStatus,
  next: WorkflowStatus,
  workflow: CachedWorkflow,
) => WorkflowEvent | undefined)[] = [
  (previous, next) =>
    next.state === 'Suspended' && previous.state !== 'Suspended'
      ? {
          type: 'Normal',
          reason: 'SuspendRequested',
          message: 'the run is suspended; no more tasks are sent until spec.suspend is false',
        }
      : undefined,
  (previous, next, workflow) =>
    // Cancelling a suspended Workflow also ends the state `Suspended`, but does not resume it.
    previous.state === 'Suspended' && keptSpecOf(workflow).suspend !== true && !wasStopped(next)
      ? { type: 'Normal', reason: 'Resumed', message: `the run was resumed at progress ${next.progress ?? ''}` }
      : undefined,
  (previous, { retried = 0, round = 0 }) =>
    retried > (previous.retried ?? 0)
      ? {
          type: 'Normal',
          reason: 'RetryRequested',
          message: `retrying the failed and cancelled tasks (round ${round})`,
        }
      : undefined,
  ({ unservedQueue: previous }, { unservedQueue }) =>
    unservedQueue !== undefined && unservedQueue !== previous
      ? { type: 'Warning', reason: 'NoWorkerPool', message: describeUnservedQueue(unservedQueue) }
      : undefined,
  ({ stuckPool: previous }, { stuckPool }) =>
    stuckPool !== undefined && stuckPool !== previous
      ? { type: 'Warning', reason: 'WorkerPoolStuck', message: describeStuckPool(stuckPool) }
      : undefined,
  (previous, { state, conditions }) =>
    state === 'QueueMoved' && previous.state !== state
      ? { type: 'Warning', reason: state, message: conditions?.find(({ type }) => type === 'Succeeded')?.message ?? '' }
      : undefined,
  ({ silentWorker: previous }, { silentWorker }, workflow) =>
    silentWorker !== undefined && silentWorker.pod !== previous?.pod
      ? {
          type: 'Warning',
          reason: 'WorkerSilent',
          message: describeUnresponsiveWorker(silentWorker, positionsIn(workflow)),
        }
      : undefined,
  (previous, { lost }) =>
    lost !== undefined && lost.times > (previous.lost?.times ?? 0)
      ? { type: 'Warning', reason: 'DataLost', message: describeDataLoss(lost) }
      : undefined,
  (previous, _next, workflow) => {
    const tool =
      previous.state === undefined && ttlMsOf(workflow) !== undefined ? gitopsOwnerOf(workflow.metadata) : undefined;
    const message =
      `${tool} will recreate this Workflow whenever spec.ttlAfterFinished deletes it, so it will run again and ` +
      'again: remove that field';
    return tool === undefined ? undefined : { type: 'Warning', reason: 'RunsAgainAfterTtl', message };
  },
  (previous, next) => {
    const [before, older] = [previous, next].map(({ conditions }) =>
      conditions?.find(({ type }) => type === olderReleaseCondition),
    );
    return older !== undefined && before === undefined
      ? { type: 'Warning', reason: older.reason as WorkflowEventReason, message: older.message }
      : undefined;
  },
  // One event for all failed handlers. Status shows how many there are.
  ({ failedHandler: previous }, next, workflow) =>
    next.failedHandler !== undefined && previous === undefined
      ? {
          type: 'Warning',
          reason: 'HandlerFailed',
          message: describeFailedHandlers(next.handlers, positionsIn(workflow)) ?? next.failedHandler,
        }
      : undefined,
  (previous, next) => {
    const lost = lostTasks(next);
    const isNew = lost > 0 && lostTasks(previous) === 0 && next.finishedAt === undefined;
    return isNew
      ? { type: 'Warning', reason: 'TasksLost', message: `tasks were lost because their workers died: ${lost} so far` }
      : undefined;
  },
];

/** The status that is written for a trimmed Workflow comes from no run, so it names no task. */
function positionsIn(workflow: CachedWorkflow): PositionOf {
  return positionsInSpec(isTrimmed(workflow) ? undefined : workflow.spec);
}

function describeUnservedQueue(queue: string): string {
  return `tasks wait in TaskQueue ${queue}, which no WorkerPool serves: ${unservedQueueAdvice}`;
}

function describeStuckPool(pool: string): string {
  return `tasks wait for WorkerPool ${pool}, which has no working pod; see the condition Succeeded for the cause`;
}

function describeUnresponsiveWorker(
  { path, pod, node, since }: NonNullable<WorkflowStatus['silentWorker']>,
  positionOf: PositionOf,
): string {
  return (
    `${nameTaskAt(path, positionOf)} is held by the worker in pod ${pod} on node ${node}, which has not ` +
    `responded since ${since}; if the node stops responding too, the task runs again a minute later`
  );
}

function wasStopped({ state }: WorkflowStatus): boolean {
  return state === 'Cancelled' || state === 'DeadlineExceeded' || state === 'ReleaseFailed';
}

/** Counts tasks that vanished with their worker, and tasks whose loss a worker reported. */
function lostTasks({ failures = [] }: WorkflowStatus): number {
  return failures.filter(({ type }) => type === 'WorkerLost' || workerLostExceptions.has(type)).length;
}

/** Records the Events of Workflows. CanvasRuns have no object, and get none. */
export class WorkflowEvents {
  readonly #recorder: Pick<EventRecorder, 'recordEvent'>;
  /** The versions of Workflow objects whose refused `retryFailed` has already been reported. */
  readonly #reportedRefusedRetries = new WeakSet<CachedWorkflow>();
  /** The versions of Workflow objects whose wait for admission of a new round has already been reported. */
  readonly #reportedRoundWaits = new WeakSet<CachedWorkflow>();

  constructor(recorder: Pick<EventRecorder, 'recordEvent'>) {
    this.#recorder = recorder;
  }

  /** Reports the changes between the Workflow's old status and `next`, which was just written. */
  recordChange(workflow: CachedWorkflow, next: WorkflowStatus): void {
    for (const rule of eventRules) {
      const event = rule(knownStatusOf(workflow) ?? {}, next, workflow);
      if (event !== undefined) this.#record(workflow, event);
    }
    this.#recordFailure(workflow, next);
  }

  recordCancel(workflow: Workflow, { stage }: Pick<Evaluation, 'stage'>): void {
    const message =
      stage === 'Running'
        ? 'the run is being cancelled: waiting tasks are removed from their queues, and running tasks are asked ' +
          'to stop'
        : 'the outcome of the run is already decided, so the cancel only limits the time of its handlers';
    this.#record(workflow, { type: 'Normal', reason: 'CancelRequested', message });
  }

  /**
   * Reports that a new round waits for admission. Status cannot say so, because it still shows the previous outcome.
   */
  recordRoundWaits(workflow: CachedWorkflow, message: string): void {
    if (this.#reportedRoundWaits.has(workflow)) return;
    this.#reportedRoundWaits.add(workflow);
    this.#record(workflow, { type: 'Warning', reason: 'OperatorFull', message });
  }

  recordLimit(workflow: CachedWorkflow, reason: 'WaitingForLimit' | 'Replaced', message: string): void {
    this.#record(workflow, { type: 'Normal', reason, message });
  }

  /** Reports a signal that the run could not keep. Its sender may never read the reply, and the run would wait on. */
  recordSignalRefused(workflow: Workflow, why: string): void {
    const message = `a signal that came through the broker was refused: ${why}`;
    this.#record(workflow, { type: 'Warning', reason: 'SignalRefused', message });
  }

  /** Reports that `retryFailed` was raised without clearing `cancel`. */
  recordRetryRefused(workflow: CachedWorkflow): void {
    if (this.#reportedRefusedRetries.has(workflow)) return;
    this.#reportedRefusedRetries.add(workflow);
    const { retryFailed } = keptSettingsOf(workflow);
    const message =
      `spec.cancel is true, so retryFailed: ${retryFailed} starts no retry; set cancel to false and retryFailed ` +
      `to ${retryFailed + 1} in one change`;
    this.#record(workflow, { type: 'Warning', reason: 'RetryRefused', message });
  }

  #recordFailure(workflow: CachedWorkflow, next: WorkflowStatus): void {
    const condition = next.conditions?.find(({ type }) => type === 'Succeeded');
    if (condition?.status !== 'False') return;
    this.#record(workflow, {
      type: condition.reason === 'Skipped' ? 'Normal' : 'Warning',
      reason: condition.reason as WorkflowReason,
      message: describeFailure(next, positionsIn(workflow)),
    });
  }

  #record(regarding: CachedWorkflow, event: WorkflowEvent): void {
    if (isStoredCanvasRun(regarding)) return;
    this.#recorder.recordEvent({ resource: resources.workflows, regarding, action: 'Run', ...event });
  }
}

/**
 * Names only the type of an error and the cause of a worker's death. The error's message may contain user data, and
 * many people can read Events.
 */
function describeFailure(
  { failures = [], conditions, progress = '', ...status }: WorkflowStatus,
  positionOf: PositionOf,
): string {
  const [first] = failures;
  if (first === undefined) return conditions?.[0]?.message ?? `the run ended at progress ${progress}`;
  const where = first.worker === undefined ? '' : ` on ${first.worker}`;
  return `${describeFailedElement(first, positionOf)} failed with ${first.type}${where}${describeDeathCause(first)}${describeRound(status)}`;
}

function describeDeathCause({ type, message = '' }: StepFailure): string {
  const cause = deathErrorTypes.has(type) ? findDeathCause(message) : undefined;
  return cause === undefined ? '' : `: ${cause}`;
}

/** Names the round, so that the event differs from that of another round with the same failure. */
function describeRound({ state, round = 0, retried = 0 }: WorkflowStatus): string {
  const inRound = round === 0 ? '' : ` in round ${round}`;
  return state === 'Failed' ? `${inRound}; set spec.retryFailed to ${retried + 1} to retry the failed tasks` : inRound;
}
