// Builds the status of a Workflow: for a run in progress, and for a Workflow that waits, never started, has no tasks or
// was restored from a backup. Other code writes it.
import { defined } from '#core/base/defined.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { describeRestore } from '#core/resources/workflow/restored-workflow.ts';
import { knownStatusOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { LostStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { leftBehindText } from '#core/reports/why/queues/left-behind.ts';
import { causeFields, isRunBlocked, type QueueCause } from '#core/reports/why/runs/cause-in-status.ts';
import { contenderOf, ticketOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { encodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { decide } from '#core/runs/workflow/decide/decide.ts';
import { fitStatus } from '#core/runs/workflow/status/fit-status.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { clusterStartOf } from '#core/runs/workflow/state/run-state.ts';
import { readSlot, slotBytes, slotStateAt, tickMs } from '#core/runs/workflow/state/slots.ts';
import {
  statusOf,
  verdictStatus,
  waitingVerdict,
  type RunReport,
  type VerdictContext,
} from '#core/runs/workflow/status/status.ts';
import { endNeverStarted } from '#core/runs/workflow/status/never-started.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { RunObstacle } from '#core/runs/workflow/status/verdict.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import { hasReserve } from '../../connections/connection-state.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import { reportOf } from '../../engine/driver/run-report.ts';
import type { Route } from '../../engine/ports/route.ts';
import { causeOfStall } from '../../observed/diagnoses/stall-cause.ts';
import { movedGroup } from '../../observed/object-groups.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { sendingError, type StartDelay } from './workflow-home.ts';
import { keptSettingsOf, showsResult } from './workflow-settings.ts';

/** The time of a move is truncated to whole seconds, so one second is added. */
const secondMs = 1_000;

type ReportDeps = Pick<ControllerDeps, 'nowMs' | 'config'>;
type RunReportDeps = ReportDeps &
  Pick<ControllerDeps, 'stalled' | 'stuckPools' | 'silent' | 'reflectors' | 'connections'>;

/** The current status of a run. `lostBefore` has the data losses from before this driver resumed the run. */
export function runStatus(
  workflow: CachedWorkflow,
  driver: RunDriver,
  lostBefore: LostStatus | undefined,
  deps: RunReportDeps,
): WorkflowStatus {
  const report = { ...reportOf(driver), lost: totalLosses(lostBefore, driver) };
  const error = homeConnectionErrorOf(workflow, deps) ?? report.error ?? movedQueueOf(workflow, driver, deps);
  const waits = {
    causeOf: stallCauseOf(workflow, driver, deps),
    silentWorker: unresponsiveWorkerOf(workflow, driver, deps.silent),
  };
  return statusOf({ ...report, error, ...waits }, { ...contextOf(workflow, deps), previous: knownStatusOf(workflow) });
}

/**
 * The problem of the home connection, as the connection reports it. The driver would notice it only with its next
 * write, which may be much later. An unavailable broker does not stop tasks that are already running.
 */
function homeConnectionErrorOf(
  { metadata, status }: CachedWorkflow,
  { connections }: RunReportDeps,
): RunReport['error'] {
  const name = status?.home?.connection;
  if (name === undefined) return undefined;
  const state = connections.get({ namespace: metadata.namespace, name });
  return hasReserve(state) ? undefined : sendingError(name, state);
}

function totalLosses(before: LostStatus | undefined, { losses }: RunDriver): LostStatus | undefined {
  const { times = 0, sentAgain = 0, runAgain = 0 } = before ?? {};
  if (times + losses.times === 0) return undefined;
  return {
    times: times + losses.times,
    sentAgain: sentAgain + losses.sentAgain,
    runAgain: runAgain + losses.runAgain,
  };
}

/**
 * Adds the checkpoint and fits the status into its size limit. This is done only for a status that is written, since
 * the cost grows with the number of state slots.
 */
export function withCheckpoint(status: WorkflowStatus, { run }: RunDriver): WorkflowStatus {
  // A run that succeeded needs a checkpoint only if it has a failed item that `retryItems` could retry.
  if (status.state === 'Succeeded' && (status.failed ?? 0) === 0) return fitStatus(status);
  const { head, slots, maps } = run.remembered;
  const checkpoint = encodeCheckpoint({ ...head, slots, maps });
  return fitStatus({ ...status, ...(checkpoint === undefined ? {} : { checkpoint }) });
}

/** The status of a Workflow without a run: it waits to start, or it never will. */
export function waitingStatus(
  workflow: CachedWorkflow,
  { reason, message, causes }: RunObstacle,
  deps: ReportDeps,
): WorkflowStatus {
  const begunAtMs = Date.parse(workflow.status?.startedAt ?? '') || undefined;
  const ticket = contenderOf(workflow)?.isHolder === false ? { ticket: ticketOf(workflow) } : {};
  return {
    ...verdictStatus({ ...waitingVerdict(reason, message), causes }, contextOf(workflow, deps), begunAtMs),
    ...ticket,
  };
}

/** The status of a Workflow that was restored from a backup, in which it had this state. */
export async function restoredStatus(
  workflow: Workflow,
  state: string,
  deps: ReportDeps & Pick<ControllerDeps, 'sealKeys'>,
): Promise<WorkflowStatus> {
  const opened = await openWorkflow(workflow, deps.sealKeys);
  const status = state === 'Succeeded' ? 'True' : 'False';
  const message = describeRestore(state, workflow.metadata.name, opened.ok ? undefined : opened.error.message);
  return verdictStatus({ status, reason: 'Restored', message }, contextOf(workflow, deps), undefined);
}

/** The status of a Workflow that ends before it could start, or without its key. Undefined while it keeps waiting. */
export function neverStartedStatus(
  workflow: CachedWorkflow,
  why: Omit<StartDelay, 'againMs'>,
  deps: ReportDeps,
): WorkflowStatus | undefined {
  const { home, startedAt = '' } = workflow.status ?? {};
  const hasStarted = home !== undefined;
  // In any other case the engine resumes the run, and ends it with its handlers.
  if (hasStarted && why.reason !== 'SealKeyMissing') return undefined;
  const begunAtMs = (hasStarted && Date.parse(startedAt)) || undefined;
  const ageMs = deps.nowMs() - (why.sinceMs ?? begunAtMs ?? Date.parse(workflow.metadata.creationTimestamp));
  const { cancel, deadlineMs } = keptSettingsOf(workflow);
  const verdict = endNeverStarted({ why, cancel, deadlineMs, ageMs, hasStarted });
  return verdict === undefined ? undefined : verdictStatus(verdict, contextOf(workflow, deps), begunAtMs);
}

const noRun48 = '000000000000';

/** The status of a canvas without tasks. It needs no home, since its outcome follows from the spec alone. */
export function emptyStatus(workflow: Workflow, plan: Plan, deps: ReportDeps): WorkflowStatus {
  const begunAtMs = deps.nowMs();
  const { name, namespace, uid } = workflow.metadata;
  const { payloadLimits } = deps.config;
  const context = { nowTicks: 0, run48: noRun48, run: { name, namespace, uid }, payloadLimits };
  const { state, evaluation } = decide(plan, initialState(begunAtMs), [], context);
  const identity = { uid, run48: noRun48, round: 0, roundsAt: [] };
  const view = { plan, state, evaluation, payloadLimits };
  const report = { identity, view, rev: 0, begunAtMs, suspended: false, reports: new Map<number, never>() };
  const {
    run: _run,
    resultTaskId: _id,
    ...status
  } = statusOf(report, { ...contextOf(workflow, deps), previous: workflow.status });
  return status;
}

function contextOf(workflow: CachedWorkflow, { nowMs, config }: ReportDeps): VerdictContext {
  return {
    generation: workflow.metadata.generation,
    nowMs: nowMs(),
    timeText: secondsTimeOf,
    previous: workflow.status,
    showResult: config.showResults && showsResult(workflow),
  };
}

/**
 * Returns the error `QueueMoved` if the run sent tasks to a TaskQueue before that changed to a connection that the run
 * cannot use, and tasks still wait in the former location.
 */
function movedQueueOf(
  { metadata, status }: CachedWorkflow,
  { run }: RunDriver,
  { reflectors }: Pick<ControllerDeps, 'reflectors'>,
): RunReport['error'] {
  const { slots, cancelled } = run.view.state;
  if (cancelled !== '') return undefined;
  for (const queue of reflectors.taskQueues.group(movedGroup(metadata.namespace))) {
    for (const location of queue.status?.movedFrom?.filter(({ waiting = 0 }) => waiting > 0) ?? []) {
      const movedAtTicks = (Date.parse(location.at) + secondMs - clusterStartOf(run.view.state)) / tickMs;
      const isStranded = (slot: number): boolean => {
        if (slotStateAt(slots, slot) !== 'Published' || readSlot(slots, slot).atTicks > movedAtTicks) return false;
        // A queue that has moved to a connection that the run cannot use has no route. Other tasks are moved.
        const hasLeftHome =
          location.connection === status?.home?.connection && queue.spec.connection !== location.connection;
        return hasLeftHome && run.routeOf(slot) === undefined;
      };
      if (someSlot(slots.length / slotBytes, isStranded))
        return {
          reason: 'QueueMoved',
          ...reportCause('QueueMoved', { queue: queue.metadata.name }, leftBehindText(location)),
        };
    }
  }
  return undefined;
}

function someSlot(count: number, predicate: (slot: number) => boolean): boolean {
  for (let slot = 0; slot < count; slot += 1) if (predicate(slot)) return true;
  return false;
}

/**
 * Returns a function that explains why no worker takes the task in a state slot, for example because no WorkerPool
 * serves its queue. It considers only stalled queues on the home connection, and is undefined if there are none. A
 * cause that an earlier operator reported stays until this one has observed the queue long enough.
 */
export function stallCauseOf(
  workflow: CachedWorkflow,
  { run }: RunDriver,
  deps: Pick<ControllerDeps, 'stalled' | 'reflectors' | 'stuckPools'>,
): ((slot: number) => QueueCause | undefined) | undefined {
  const { namespace } = workflow.metadata;
  const status = knownStatusOf(workflow) ?? {};
  const name = status.home?.connection;
  if (name === undefined || (!isRunBlocked(status) && deps.stalled.in(namespace).length === 0)) return undefined;
  const wasReported = (cause: QueueCause): boolean =>
    Object.entries(causeFields([cause])).some(([field, value]) => status[field as keyof typeof status] === value);
  return (slot) => {
    const route = run.routeOf(slot);
    if (route === undefined || !isOnHomeBroker(route)) return undefined;
    const brokerQueue = { ref: { namespace, name }, queueName: route.queue };
    const isStalled = deps.stalled.isStalled(brokerQueue);
    const cause = isStalled === false ? undefined : causeOfStall(deps, brokerQueue);
    return cause !== undefined && (isStalled === true || wasReported(cause)) ? cause : undefined;
  };
}

/** Missing messages can be detected only in the home's own broker. */
function isOnHomeBroker({ isWatched, queriesWorkers }: Route): boolean {
  return isWatched || queriesWorkers;
}

/**
 * Computes `status.silentWorker` of a Workflow: the first worker that holds a task of this run and has stopped renewing
 * its lease.
 */
function unresponsiveWorkerOf(
  { metadata: { namespace } }: CachedWorkflow,
  { run: { identity, plan } }: RunDriver,
  unresponsive: ControllerDeps['silent'],
): WorkflowStatus['silentWorker'] {
  for (const { taskIds, pod, node, sinceMs, requeueAtMs, stoppedContainer } of unresponsive.in(namespace).flat()) {
    const task = taskIds.map(decodeTaskId).find((id) => id?.run48 === identity.run48 && id.round === identity.round);
    if (task === undefined) continue;
    const path = plan.steps[task.step]?.path ?? 'spec';
    const rerun = requeueAtMs === undefined ? {} : { againAt: formatConditionTime(requeueAtMs) };
    return { path, pod, node, since: formatConditionTime(sinceMs), ...rerun, ...defined({ stoppedContainer }) };
  }
  return undefined;
}
