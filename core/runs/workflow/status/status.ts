// Builds a Workflow's `status` from a snapshot of its run: the `Succeeded` condition, task counts, steps, failures and
// the result. It is pure; the Workflow controller writes the status.
import type { KeptStatus } from '#core/resources/trimmed.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { stepAt, isLoop, type LoopStep, testOf } from '#core/runs/canvas/plan.ts';
import { causesField, type Condition } from '#core/resources/condition.ts';
import type { WorkflowReason } from '#core/resources/reasons.ts';
import { olderReleaseCondition } from '#core/resources/workflow/releases.ts';
import type { LostStatus, StepStatus, WorkflowStatus, WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { blockedByOf, causeFields, type QueueCause } from '#core/reports/why/runs/cause-in-status.ts';
import { combineWhys } from '#core/reports/why/combine-explanations.ts';
import { withCacheStatus, type CacheObservations } from '#core/tasks/cache/cache-status.ts';
import { isOver } from '#core/runs/workflow/evaluate/element-state.ts';
import { failureAt, failedWithin } from '#core/runs/workflow/evaluate/failed-member.ts';
import type { RunDisplayView } from '#core/runs/workflow/evaluate/run-view.ts';
import { currentSlotOf, forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { ticksAt, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { planShapeOf } from '#core/runs/canvas/plan-shape.ts';
import { positionsInPlan } from '#core/runs/canvas/step-position.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { awaitedIdOf, rootIdOf, type RunIdentity } from '../publish/message.ts';
import { readSlot, tickMs } from '../state/slots.ts';
import type { LastErrors, Reports } from '../decide/observation.ts';
import { displayErrorText } from '../state/display-error.ts';
import { stepMemberOfSlot } from '../state/expanded-map.ts';
import { forEachTaskSlot } from '../state/layout.ts';
import { memoryKillsOf } from './memory-kills.ts';
import { waitingRowsOf, signalRowsOf } from './signal-rows.ts';
import { stageRowsOf } from './stage-rows.ts';
import { rowSlotOf, type TaskSlot } from './step-rows.ts';
import { waitingTaskSlots } from './waiting-tasks.ts';
import { resultForStatus, summarise, itemsAt, type Summary } from './summary.ts';
import { verdictOf, type Verdict, type VerdictInput } from './verdict.ts';
import { withTaskLocations, type LocationSource } from './task-locations.ts';
import { clusterStartOf } from '../state/run-state.ts';
import { describeFailedElement } from './failure-text.ts';

/** Everything from which the status of a run is computed. */
export interface RunReport {
  readonly identity: RunIdentity;
  readonly view: RunView;
  readonly rev: number;
  /** Epoch milliseconds, by the clock of the run's Redis. */
  readonly begunAtMs: number;
  readonly suspended: boolean;
  readonly releaseFailure?: VerdictInput['releaseFailure'];
  /** The current value of `spec.deadline`. */
  readonly deadlineMs?: number | undefined;
  readonly reports: Reports;
  /** The last errors of tasks that are being retried. */
  readonly lastErrors?: LastErrors | undefined;
  /** The workers and the queues of tasks, as far as they are known. */
  readonly workers?: LocationSource['workers'];
  readonly queueOf?: LocationSource['queueOf'];
  /** The value of `spec.retryFailed` for which the latest round was started. */
  readonly retried?: number | undefined;
  /** What data loss in Redis has cost since the run began. */
  readonly lost?: LostStatus | undefined;
  readonly stopped?: VerdictInput['stopped'];
  readonly blocked?: VerdictInput['blocked'];
  /** Returns why no worker takes a state slot's task from its queue, if that needs a user's intervention. */
  readonly causeOf?: ((slot: number) => QueueCause | undefined) | undefined;
  readonly error?: VerdictInput['error'];
  readonly silentWorker?: WorkflowStatus['silentWorker'];
  readonly cache?: CacheObservations | undefined;
}

export interface StatusContext {
  readonly generation: number;
  readonly nowMs: number;
  /** Formats a time as RFC 3339. It is injected, because the core has no clock and no calendar. */
  readonly timeText: (ms: number) => string;
  readonly previous?: WorkflowStatus | undefined;
  /** Whether to show what tasks return, report and raise. If not, only the types of errors are shown. */
  readonly showResult: boolean;
}

/** A status without a run needs only those fields of the previous one that a trimmed Workflow has. */
export interface VerdictContext extends Omit<StatusContext, 'previous'> {
  readonly previous?: KeptStatus | undefined;
}

const noReports: Reports = new Map();

/**
 * Returns the complete status of a run, except for its home. As a merge patch, it removes nothing that it does not
 * name.
 */
export function statusOf(report: RunReport, context: StatusContext): WorkflowStatus {
  return withCacheStatus(baseStatusOf(report, context), report, context.previous);
}

function baseStatusOf(report: RunReport, context: StatusContext): WorkflowStatus {
  const { identity, view, rev, begunAtMs, retried = 0, lost, silentWorker } = report;
  // Progress reports are the task's own data, so they are hidden when results are.
  const reports = context.showResult ? report.reports : noReports;
  const shown = { ...view, areDiscreet: !context.showResult };
  const summary = summarise(identity, shown, reports);
  const waitingFor = waitingRowsOf(view, context.timeText);
  const nextDueAt = nextDueAtOf(view, summary, context);
  const causes = causesOf(report, summary);
  const located = withTaskLocations(summary, report, context.previous);
  const verdict = verdictOf({
    ...report,
    ...roundOf(identity),
    positionOf: positionsInPlan(view.plan),
    cause: combineWhys(causes),
    evaluation: view.evaluation,
    summary: { ...summary, ...located },
    cancelled: view.state.cancelled,
    nextDueAt,
    waitingFor,
    nextAttempt: describeNextAttempt(shown, nextDueAt, report.lastErrors),
  });
  const result = verdict.status === 'True' && context.showResult ? resultForStatus(view) : undefined;
  const { step, done, total, running, failed, held, failedHandler } = summary;
  const { steps, failures, handlers, notStopped } = located;
  return {
    ...verdictStatus(verdict, context, clusterStartOf({ ...view.state, begunAtMs })),
    done,
    total,
    running,
    failed,
    held,
    step: plainLine(step ?? ''),
    ...planShapeOf(view.plan),
    steps: withLastErrors(steps, report, context),
    ...stageFields(report),
    failures: [...failures],
    handlers: [...handlers],
    ...(notStopped.length === 0 ? {} : { notStopped: [...notStopped] }),
    ...causeFields(causes),
    ...signalFields(view, waitingFor, context, identity),
    ...defined({ silentWorker, blockedBy: blockedByOf(verdict.reason, causes, silentWorker !== undefined) }),
    ...defined({ nextDueAt, lost, failedHandler, detailedProgress: detailedProgress(summary, view, reports) }),
    progress: `${done}/${total}`,
    run: identity.run48,
    round: identity.round,
    ...(retried === 0 ? {} : { retried }),
    rev,
    resultTaskId: resultIdOf(report, verdict, context),
    ...result,
  };
}

/** An ended run shows the root's id, which retention follows. So does a run for which an earlier release showed it. */
function resultIdOf({ identity, view }: RunReport, { status }: Verdict, { previous }: StatusContext): string {
  const rootId = rootIdOf(identity);
  return status === 'Unknown' && previous?.resultTaskId !== rootId ? awaitedIdOf(identity, view.plan) : rootId;
}

function stageFields({ view, queueOf }: RunReport): WorkflowStatus {
  const stages = stageRowsOf(view).map((row) => ({
    ...row,
    ...defined({ queue: finalStates.has(row.state) ? undefined : queueOf?.(row.id) }),
  }));
  return stages.length === 0 ? {} : { stages };
}

const finalStates: ReadonlySet<string> = new Set([
  'Succeeded',
  'Failed',
  'Continued',
  'Cancelled',
  'PassedOver',
  'Skipped',
]);

function signalFields(
  view: RunView,
  waitingFor: readonly WaitingFor[],
  context: StatusContext,
  { round }: RunIdentity,
): WorkflowStatus {
  if (view.plan.hasWaits !== true) return {};
  const signals = signalRowsOf(view, { ...context, round }, context.previous?.signals);
  return {
    ...(waitingFor.length === 0 ? {} : { waitingFor: [...waitingFor] }),
    ...(signals.length === 0 ? {} : { signals: [...signals] }),
  };
}

function roundOf({ round, roundsAt }: RunIdentity): Pick<VerdictInput, 'round' | 'roundAtMs'> {
  return { round, roundAtMs: (roundsAt.at(-1) ?? 0) * tickMs };
}

/**
 * Returns why the listed tasks wait for a worker. Returns nothing while a run is suspended or being cancelled, because
 * then it needs no workers.
 */
function causesOf({ view, suspended, causeOf }: RunReport, summary: Summary): readonly QueueCause[] {
  const { evaluation, state } = view;
  if (causeOf === undefined || (state.cancelled === '' ? suspended : evaluation.stage === 'Running')) return [];
  return waitingTaskSlots(view, summary).flatMap((slot) => causeOf(slot) ?? []);
}

function withLastErrors(steps: readonly StepStatus[], report: RunReport, context: StatusContext): StepStatus[] {
  const kills = memoryKillsOf(report.view, report.lastErrors, context.previous);
  return steps.map((row) => ({
    ...row,
    ...(row.state === 'Succeeded' ? defined({ lastError: kills.get(row.id) }) : waitOf(row, report, context)),
  }));
}

const retriedStates: ReadonlySet<string> = new Set(['Scheduled', 'Running', 'Retrying']);

/** For a task that has not ended: when it is due if it is scheduled, and its last error if it is being retried. */
function waitOf(
  { id, state }: StepStatus,
  { view, lastErrors }: RunReport,
  { timeText, showResult }: StatusContext,
): Pick<StepStatus, 'dueAt' | 'lastError'> {
  const step = stepAt(view.plan, id);
  const isScheduled = state === 'Scheduled';
  if (isLoop(step) && isScheduled) return pauseOf({ ...view, areDiscreet: !showResult }, step, timeText);
  if (!retriedStates.has(state)) return {};
  const at = rowSlotOf(view, id);
  const { atTicks, attempt } = readSlot(view.state.slots, at);
  const last = lastErrors?.get(at);
  return {
    ...(isScheduled && { dueAt: timeText(clusterStartOf(view.state) + atTicks * tickMs) }),
    ...(last !== undefined && last.attempt >= attempt - 1
      ? { lastError: displayErrorText(last.failure, { areDiscreet: !showResult }) }
      : {}),
  };
}

/** For a loop between two passes: when the next one begins, and for a retry why the last one failed. */
function pauseOf(
  view: RunDisplayView,
  loop: LoopStep,
  timeText: StatusContext['timeText'],
): Pick<StepStatus, 'dueAt' | 'lastError'> {
  const { plan, state } = view;
  const { member = 0, at = 0 } = currentSlotOf(plan, state, testOf(loop)) ?? {};
  const dueAt = timeText(clusterStartOf(state) + ticksAt(state.slots, at) * tickMs);
  if (loop.loop.kind === 'Repeat') return { dueAt };
  return { dueAt, lastError: displayErrorText(failureAt(view, failedWithin(view, { step: loop.each, member })), view) };
}

/**
 * Returns when the next scheduled task is due, but only while nothing else is in progress, because then the run waits
 * for it.
 */
function nextDueAtOf(view: RunView, { running, held }: Summary, { timeText }: StatusContext): string | undefined {
  if (running > 0 || held > 0) return undefined;
  const ticks = view.plan.hasWaits === true ? nextStartTicksOf(view) : view.evaluation.nextDueTicks;
  return ticks === undefined ? undefined : timeText(clusterStartOf(view.state) + ticks * tickMs);
}

/** Like `Evaluation.nextDueTicks`, without the time limits of waits, at which no task is due. */
function nextStartTicksOf({ plan, state, evaluation }: RunView): number | undefined {
  let next: number | undefined;
  for (const step of plan.steps.filter(({ kind }) => kind === 'Task' || kind === 'LoopTest')) {
    forEachCurrentSlotOf(plan, state, step, (_step, _member, at) => {
      if (slotStateAt(state.slots, at) === 'Scheduled' && !isOver(evaluation.states[at] ?? 'Waiting'))
        next = Math.min(next ?? Infinity, ticksAt(state.slots, at));
    });
  }
  return next;
}

/** Returns the status fields that give a Workflow's overall state, with or without a run. */
export function verdictStatus(
  verdict: Verdict,
  context: VerdictContext,
  begunAtMs: number | undefined,
): WorkflowStatus {
  const { nowMs, timeText, generation } = context;
  const hasEnded = verdict.status !== 'Unknown';
  const older = context.previous?.conditions?.filter(({ type }) => type === olderReleaseCondition) ?? [];
  return {
    observedGeneration: generation,
    conditions: [conditionOf(verdict, context), ...older],
    state: verdict.reason,
    ...(begunAtMs === undefined ? {} : { startedAt: timeText(begunAtMs) }),
    ...(hasEnded ? { finishedAt: timeText(nowMs), duration: formatDuration(nowMs - (begunAtMs ?? nowMs)) } : {}),
  };
}

function conditionOf(verdict: Verdict, { previous, nowMs, timeText, generation }: VerdictContext): Condition {
  const before = previous?.conditions?.find(({ type }) => type === 'Succeeded');
  const { status, reason } = verdict;
  const message = plainText(verdict.message);
  const lastTransitionTime = before?.status === status ? before.lastTransitionTime : timeText(nowMs);
  return {
    type: 'Succeeded',
    status,
    reason,
    message,
    ...causesField(verdict.causes),
    lastTransitionTime,
    observedGeneration: generation,
  };
}

/** Reasons after which a Workflow without a run never gets one. */
const terminalReasons: ReadonlySet<WorkflowReason> = new Set(['Invalid', 'SpecChanged', 'DataLost', 'Skipped']);

/** Returns the verdict on a Workflow without a run: it cannot be run, or waits for something before it can begin. */
export function waitingVerdict(reason: WorkflowReason, message: string): Verdict {
  return { status: terminalReasons.has(reason) ? 'False' : 'Unknown', reason, message };
}

/**
 * Formats a Workflow's `status.detailedProgress`, such as `3/8 40%`: how many of all tasks are finished, and the mean
 * progress that running tasks report with `update_state`. Returns undefined if none does.
 */
export function detailedProgress(
  { done, total }: Pick<Summary, 'done' | 'total'>,
  view: RunView,
  reports: Reports,
): string | undefined {
  const parts = [...reports].flatMap(([at, report]) =>
    report.done === undefined || !report.total || !isRunning(view, at, report.attempt)
      ? []
      : [Math.min(1, report.done / report.total)],
  );
  if (parts.length === 0) return undefined;
  const mean = parts.reduce((sum, part) => sum + part, 0) / parts.length;
  return `${done}/${total} ${Math.floor(mean * 100)}%`;
}

/** Handlers do not count, as in the task counts. */
function isRunning({ plan, state, evaluation }: RunView, at: number, attempt: number): boolean {
  const slot = readSlot(state.slots, at);
  if (slot.state !== 'Running' || slot.attempt !== attempt || evaluation.states[at] !== 'Active') return false;
  return plan.steps[stepMemberOfSlot(state.maps, at).step]?.role === 'Member';
}

/**
 * Builds the status message of a run that is only awaiting the retry of a task: which task failed, with what error, and
 * when it is retried. Returns undefined if the run waits for something else.
 */
function describeNextAttempt(
  view: RunDisplayView,
  dueAt: string | undefined,
  lastErrors: LastErrors | undefined,
): string | undefined {
  const next = dueAt === undefined ? undefined : nextAttempt(view);
  if (next === undefined) return undefined;
  const { step, member, at } = next;
  const { attempt } = readSlot(view.state.slots, at);
  const { path, name, task } = step;
  const named = name === undefined ? {} : { name };
  const items = step.map === -1 ? {} : itemsAt(view, step, member);
  const element = describeFailedElement({ path, ...named, task, ...items }, positionsInPlan(view.plan));
  const last = lastErrors?.get(at);
  const how = last?.attempt === attempt - 1 ? ` failed with ${displayErrorText(last.failure, view)}, and` : '';
  return `${element}${how} will be retried at ${dueAt} (attempt ${attempt + 1})`;
}

function nextAttempt({ plan, state, evaluation }: RunDisplayView): TaskSlot | undefined {
  let found: TaskSlot | undefined;
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    if (found !== undefined || evaluation.states[at] !== 'Active') return;
    const slot = readSlot(state.slots, at);
    const isNext = slot.state === 'Scheduled' && slot.attempt > 0 && slot.atTicks === evaluation.nextDueTicks;
    if (isNext) found = { step, member, at };
  });
  return found;
}
