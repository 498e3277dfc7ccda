// Records Kubernetes Events for Workflows by comparing the old status with the new one. There is never an Event for
// each task, and none for a plain success.
import { causeIn, deathTypes } from '#core/deaths/death-cause.ts';
import { isStoredCanvasRun } from '#core/resources/objectless-run.ts';
import { remakerOf } from '#core/resources/gitops-owner.ts';
import type { WorkflowEventReason, WorkflowReason } from '#core/resources/reasons.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { StepFailure, WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Evaluation } from '#core/workflow/evaluate/evaluation.ts';
import { failedElement } from '#core/workflow/status/failure-text.ts';
import { failedHandlersText } from '#core/workflow/status/handler-rows.ts';
import { lostWith } from '#core/workflow/decide/observe-meta.ts';
import { wayToServe } from '#core/why/cause.ts';
import { lostText } from '#core/workflow/status/verdict.ts';
import type { EventRecorder } from '#io/kube/event-recorder.ts';
import { resources } from '#io/kube/resource.ts';
import { settingsOf, ttlMsOf } from './workflow-settings.ts';

interface Telling {
  readonly type: 'Normal' | 'Warning';
  readonly reason: WorkflowReason | WorkflowEventReason;
  readonly message: string;
}

/**
 * The status changes that get an Event, apart from the end. Each function returns the Event if its change has just
 * happened.
 */
const eventRules: readonly ((shown: WorkflowStatus, next: WorkflowStatus, workflow: Workflow) => Telling | undefined)[] = [
  (shown, next) =>
    next.state === 'Suspended' && shown.state !== 'Suspended'
      ? { type: 'Normal', reason: 'SuspendRequested', message: 'nothing more is sent until spec.suspend is false' }
      : undefined,
  (shown, next, workflow) =>
    // Cancelling a suspended Workflow also ends the state `Suspended`, but does not resume it.
    shown.state === 'Suspended' && !settingsOf(workflow).suspended && !wasStopped(next)
      ? { type: 'Normal', reason: 'Resumed', message: `goes on at ${next.progress ?? ''}` }
      : undefined,
  (shown, { retried = 0, round = 0 }) =>
    retried > (shown.retried ?? 0)
      ? { type: 'Normal', reason: 'RetryRequested', message: `round ${round} runs again what failed or was cancelled` }
      : undefined,
  ({ unservedQueue: shown }, { unservedQueue }) =>
    unservedQueue !== undefined && unservedQueue !== shown
      ? { type: 'Warning', reason: 'NoWorkerPool', message: unservedText(unservedQueue) }
      : undefined,
  ({ stuckPool: shown }, { stuckPool }) =>
    stuckPool !== undefined && stuckPool !== shown
      ? { type: 'Warning', reason: 'WorkerPoolStuck', message: stuckText(stuckPool) }
      : undefined,
  (shown, { state, conditions }) =>
    state === 'QueueMoved' && shown.state !== state
      ? { type: 'Warning', reason: state, message: conditions?.find(({ type }) => type === 'Succeeded')?.message ?? '' }
      : undefined,
  ({ silentWorker: shown }, { silentWorker }) =>
    silentWorker !== undefined && silentWorker.pod !== shown?.pod
      ? { type: 'Warning', reason: 'WorkerSilent', message: silentText(silentWorker) }
      : undefined,
  (shown, { lost }) =>
    lost !== undefined && lost.times > (shown.lost?.times ?? 0)
      ? { type: 'Warning', reason: 'DataLost', message: lostText(lost) }
      : undefined,
  (shown, _next, workflow) => {
    const tool =
      shown.state === undefined && ttlMsOf(workflow) !== undefined ? remakerOf(workflow.metadata) : undefined;
    const message = `${tool} will make it again after spec.ttlAfterFinished has deleted it, and so it runs for ever: remove that field`;
    return tool === undefined ? undefined : { type: 'Warning', reason: 'RunsAgainAfterTtl', message };
  },
  // One event for all failed handlers. Status shows how many there are.
  ({ failedHandler: shown }, next) =>
    next.failedHandler !== undefined && shown === undefined
      ? { type: 'Warning', reason: 'HandlerFailed', message: failedHandlersText(next.handlers) ?? next.failedHandler }
      : undefined,
  (shown, next) => {
    const lost = lostTasks(next);
    const isNew = lost > 0 && lostTasks(shown) === 0 && next.finishedAt === undefined;
    return isNew
      ? { type: 'Warning', reason: 'TasksLost', message: `tasks were lost with their workers: ${lost} so far` }
      : undefined;
  },
];

function unservedText(queue: string): string {
  return `tasks wait in TaskQueue ${queue}, which no WorkerPool serves: ${wayToServe}`;
}

function stuckText(pool: string): string {
  return `tasks wait for WorkerPool ${pool}, which has no working pod: the condition Succeeded says why`;
}

function silentText({ path, pod, node, since }: NonNullable<WorkflowStatus['silentWorker']>): string {
  return `${path} is with the worker in pod ${pod} on node ${node}, which has said nothing since ${since}: it runs again a minute after the node is lost, too`;
}

function wasStopped({ state }: WorkflowStatus): boolean {
  return state === 'Cancelled' || state === 'DeadlineExceeded';
}

/** Counts tasks that vanished with their worker, and tasks whose loss a worker reported. */
function lostTasks({ failures = [] }: WorkflowStatus): number {
  return failures.filter(({ type }) => type === 'WorkerLost' || lostWith.has(type)).length;
}

/** Records the Events of Workflows. CanvasRuns have no object, and get none. */
export class WorkflowEvents {
  readonly #recorder: Pick<EventRecorder, 'recordEvent'>;
  /** The versions of Workflow objects whose refused `retryFailed` has already been reported. */
  readonly #askedInVain = new WeakSet<Workflow>();
  /** The versions of Workflow objects whose wait for admission of a new round has already been reported. */
  readonly #roundWaits = new WeakSet<Workflow>();

  constructor(recorder: Pick<EventRecorder, 'recordEvent'>) {
    this.#recorder = recorder;
  }

  /** Reports the changes between the Workflow's old status and `next`, which was just written. */
  recordChange(workflow: Workflow, next: WorkflowStatus): void {
    for (const of of eventRules) {
      const telling = of(workflow.status ?? {}, next, workflow);
      if (telling !== undefined) this.#record(workflow, telling);
    }
    this.#recordFailure(workflow, next);
  }

  recordCancel(workflow: Workflow, { stage }: Pick<Evaluation, 'stage'>): void {
    const message =
      stage === 'Running'
        ? 'what waits is withdrawn, and what runs is asked to stop'
        : 'too late: its outcome stands already, and only its handlers are still to end';
    this.#record(workflow, { type: 'Normal', reason: 'CancelRequested', message });
  }

  /**
   * Reports that a new round waits for admission. Status cannot say so, because it still shows the previous outcome.
   */
  recordRoundWaits(workflow: Workflow, message: string): void {
    if (this.#roundWaits.has(workflow)) return;
    this.#roundWaits.add(workflow);
    this.#record(workflow, { type: 'Warning', reason: 'OperatorFull', message });
  }

  /** Reports that `retryFailed` was raised without clearing `cancel`. */
  recordAskedInVain(workflow: Workflow): void {
    if (this.#askedInVain.has(workflow)) return;
    this.#askedInVain.add(workflow);
    const { retryFailed } = settingsOf(workflow);
    const message = `spec.cancel is true, so retryFailed: ${retryFailed} begins no round; set cancel to false and retryFailed to ${retryFailed + 1} in one change`;
    this.#record(workflow, { type: 'Warning', reason: 'RetryRefused', message });
  }

  #recordFailure(workflow: Workflow, next: WorkflowStatus): void {
    const condition = next.conditions?.find(({ type }) => type === 'Succeeded');
    if (condition?.status !== 'False') return;
    this.#record(workflow, { type: 'Warning', reason: condition.reason as WorkflowReason, message: endText(next) });
  }

  #record(regarding: Workflow, telling: Telling): void {
    if (isStoredCanvasRun(regarding)) return;
    this.#recorder.recordEvent({ resource: resources.workflows, regarding, action: 'Run', ...telling });
  }
}

/**
 * Names only the type of an error and the cause of a worker's death. The error's message may contain user data, and
 * many people can read Events.
 */
function endText({ failures = [], conditions, progress = '', ...status }: WorkflowStatus): string {
  const [first] = failures;
  if (first === undefined) return conditions?.[0]?.message ?? `ended at ${progress}`;
  const where = first.worker === undefined ? '' : ` on ${first.worker}`;
  return `${failedElement(first)} failed with ${first.type}${where}${causeText(first)}${roundText(status)}`;
}

function causeText({ type, message = '' }: StepFailure): string {
  const cause = deathTypes.has(type) ? causeIn(message) : undefined;
  return cause === undefined ? '' : `: ${cause}`;
}

/** Names the round, so that the event differs from that of another round with the same failure. */
function roundText({ state, round = 0, retried = 0 }: WorkflowStatus): string {
  const inRound = round === 0 ? '' : ` in round ${round}`;
  return state === 'Failed' ? `${inRound}; spec.retryFailed: ${retried + 1} runs again what failed` : inRound;
}
