// Finds the attempts of a run that have exceeded a time limit (`waitLimit`, `expires`, `timeLimit`, or that of handlers
// after a cancel), and when the next limit is reached. The operator then withdraws or fails them.
import { limits } from '#core/base/limits.ts';
import type { TaskStep, Plan } from '#core/runs/canvas/plan.ts';
import type { FailureType } from '#core/resources/reasons.ts';
import { forEachPage, type BlockDeadlines } from '../evaluate/evaluation-cache.ts';
import { isCancelledOrAborted } from '../state/aborted.ts';
import { clusterStartOf, type RunState } from '../state/run-state.ts';
import { expiresAtMs } from '../publish/expiry.ts';
import type { RunView } from '../evaluate/run-view.ts';
import {
  dueTicks,
  isInFlight,
  maxRunDays,
  maxTicks,
  readSlot,
  slotStateAt,
  tickMs,
  ticksAfter,
  type Slot,
} from '../state/slots.ts';
import { stepMemberOfSlot, type StepMember } from '../state/expanded-map.ts';

const hasLimitsByPlan = new WeakMap<Plan, boolean>();

/**
 * An attempt that has waited or run for too long. `Withdraw`: it ends only if its message can be withdrawn, since
 * otherwise a worker already has it. `Fail`: it ends in any case, because it was not sent yet or ran for too long.
 */
export interface Overdue extends StepMember {
  readonly attempt: number;
  readonly by: 'Withdraw' | 'Fail';
  readonly type: Extract<FailureType, 'WaitLimitExceeded' | 'Expired' | 'TimeLimitExceeded' | 'HandlerTimeout'>;
  /** For a task that waited, the message says that no worker took it. */
  readonly message: string;
  /** For a task that waited: a phrase for its limit, such as `before it expired`. */
  readonly limit?: string;
}

export interface OverdueAttempts {
  readonly overdue: readonly Overdue[];
  /** When to check again, in ticks: the earliest deadline that has not been reached yet. */
  readonly nextTicks: number | undefined;
}

interface Deadline extends Pick<Overdue, 'by' | 'type' | 'message' | 'limit'> {
  readonly atTicks: number;
}

const killGraceMs = limits.killGraceSeconds * 1_000;

/**
 * Checks the attempts that are due or in flight, but only of tasks with a limit and of handlers. With
 * `view.blocks`, unchanged parts are skipped until their next deadline. `cancelTicks` is when the run was cancelled or
 * its deadline passes. Before that, handlers have only the limits that their author gave them.
 */
export function overdueAttempts(view: RunView, nowTicks: number, cancelTicks = Infinity): OverdueAttempts {
  const times = { nowTicks, cancelTicks };
  const overdue: Overdue[] = [];
  let nextTicks = Infinity;
  if (hasTimeLimits(view.plan))
    forEachPage(view.state.slots, view.blocks, (from, to) => {
      const found = cachedScan(view, from, to, times);
      nextTicks = Math.min(nextTicks, found.nextTicks);
      for (const each of found.overdue ?? []) overdue.push(each);
    });
  return { overdue, nextTicks: nextTicks === Infinity ? undefined : nextTicks };
}

interface ScanTimes {
  readonly nowTicks: number;
  readonly cancelTicks: number;
}

interface ScanResult extends BlockDeadlines {
  readonly overdue?: readonly Overdue[];
}

function cachedScan(view: RunView, from: number, to: number, times: ScanTimes): ScanResult {
  const { state, blocks } = view;
  const known = blocks?.deadlines.find(from, to);
  if (known !== undefined && isStillValid(known, state, times)) return known;
  const { overdue, ...bounds } = scanSlots(view, from, to, times);
  if (overdue.length > 0) return { ...bounds, overdue };
  blocks?.deadlines.store(from, to, bounds);
  return bounds;
}

function isStillValid(known: BlockDeadlines, { cancelled }: RunState, { nowTicks, cancelTicks }: ScanTimes): boolean {
  const isSameCancel = known.isCancelled === (cancelled !== '') && known.cancelTicks === cancelTicks;
  return isSameCancel && nowTicks >= known.sinceTicks && nowTicks < known.againTicks;
}

function scanSlots(view: RunView, from: number, to: number, times: ScanTimes): Required<ScanResult> {
  const { nowTicks, cancelTicks } = times;
  const { state } = view;
  const overdue: Overdue[] = [];
  let nextTicks = Infinity;
  let nextDue = Infinity;
  for (let at = from; at < to; at += 1) {
    const task = limitedTaskAt(view, at);
    if (task === undefined) continue;
    const { step, member, slot } = task;
    const isHeld = slot.state === 'Scheduled';
    // The limits of a scheduled task count from when it is due.
    if (isHeld && slot.atTicks > nowTicks) {
      nextDue = Math.min(nextDue, slot.atTicks);
      continue;
    }
    const deadline = deadlineOf(view, task, cancelTicks);
    if (deadline === undefined) continue;
    const { atTicks, ...what } = deadline;
    if (atTicks > nowTicks) nextTicks = Math.min(nextTicks, atTicks);
    else overdue.push({ step: step.index, member, attempt: slot.attempt, ...what, ...(isHeld ? { by: 'Fail' } : {}) });
  }
  const isCancelled = state.cancelled !== '';
  return {
    overdue,
    nextTicks,
    isCancelled,
    cancelTicks,
    sinceTicks: nowTicks,
    againTicks: Math.min(nextDue, nextTicks),
  };
}

function deadlineOf(
  { plan, state }: RunView,
  { step, member, slot }: LimitedTask,
  cancelTicks: number,
): Deadline | undefined {
  // A scheduled task of a cancelled run or an aborted element is never sent. Its state slot stays as it is, and no
  // limit ends it.
  if (slot.state === 'Scheduled' && isCancelledOrAborted(plan, state, { step: step.index, member })) return undefined;
  const deadlines =
    slot.state === 'Running' ? runningDeadlines(step, slot) : waitingDeadlines(step, slot, clusterStartOf(state));
  // In Celery a callback may wait and run as long as any task, also after a revoke.
  const isUnlimited = step.role === 'Member' || cancelTicks === Infinity || plan.sent?.asCelery === true;
  return earliest(isUnlimited ? deadlines : [...deadlines, handlerDeadline(step, slot, cancelTicks)]);
}

function earliest(deadlines: readonly Deadline[]): Deadline | undefined {
  return deadlines.reduce<Deadline | undefined>(
    (first, deadline) => (first === undefined || deadline.atTicks < first.atTicks ? deadline : first),
    undefined,
  );
}

function waitingDeadlines(step: TaskStep, slot: Slot, begunAtMs: number): readonly Deadline[] {
  const { path, waitLimitMs } = step;
  const deadlines: Deadline[] = [];
  if (waitLimitMs !== undefined) {
    const atTicks = ticksAfter({ nowTicks: slot.atTicks }, waitLimitMs);
    const limit =
      atTicks === maxTicks
        ? `within the run's maximum duration of ${maxRunDays} days`
        : `within its waitLimit of ${waitLimitMs / 1_000} s`;
    deadlines.push({ atTicks, type: 'WaitLimitExceeded', ...notTaken(path, limit) });
  }
  const expiryMs = expiresAtMs(step, begunAtMs + slot.atTicks * tickMs);
  if (expiryMs !== undefined) {
    const atTicks = dueTicks(begunAtMs, expiryMs);
    deadlines.push({ atTicks, type: 'Expired', ...notTaken(path, 'before it expired') });
  }
  return deadlines;
}

function notTaken(path: string, limit: string): Pick<Deadline, 'by' | 'message' | 'limit'> {
  return { by: 'Withdraw', message: `${path}: no worker picked up the task ${limit}`, limit };
}

function runningDeadlines({ path, timeLimitMs }: TaskStep, slot: Slot): readonly Deadline[] {
  if (timeLimitMs === undefined) return [];
  const message = `${path}: ran longer than its timeLimit of ${timeLimitMs / 1_000} s, and its worker did not terminate it`;
  return [{ atTicks: later(slot.atTicks, timeLimitMs + killGraceMs), by: 'Fail', type: 'TimeLimitExceeded', message }];
}

/**
 * Limits a handler, so that a cancel or a deadline ends the run. Time before the cancel does not count. Most workers do
 * not report when they start a task, so a handler that was not seen running gets the time for waiting and running
 * together.
 */
function handlerDeadline({ path, waitLimitMs, timeLimitMs }: TaskStep, slot: Slot, cancelTicks: number): Deadline {
  const defaultMs = limits.handlerSeconds * 1_000;
  const waitMs = slot.state === 'Running' ? 0 : (waitLimitMs ?? defaultMs);
  const timeoutMs = waitMs + (timeLimitMs === undefined ? defaultMs : timeLimitMs + killGraceMs);
  const message = `${path}: did not finish within ${timeoutMs / 1_000} s, its limit after a cancel or the run's deadline`;
  return {
    atTicks: later(Math.max(slot.atTicks, cancelTicks), timeoutMs),
    by: 'Fail',
    type: 'HandlerTimeout',
    message,
  };
}

/** Not capped at `maxTicks`: that would fail every handler at once when the run's clock has ended. */
function later(ticks: number, ms: number): number {
  return ticks + Math.ceil(ms / tickMs);
}

interface LimitedTask {
  readonly step: TaskStep;
  readonly member: number;
  readonly slot: Slot;
}

/** The task in a state slot, if it is scheduled or in flight, and has a time limit. */
function limitedTaskAt({ plan, state }: RunView, at: number): LimitedTask | undefined {
  const slotState = slotStateAt(state.slots, at);
  if (slotState !== 'Scheduled' && !isInFlight(slotState)) return undefined;
  const { step: index, member } = stepMemberOfSlot(state.maps, at);
  const step = plan.steps[index];
  return step?.kind === 'Task' && hasTimeLimit(step) ? { step, member, slot: readSlot(state.slots, at) } : undefined;
}

function hasTimeLimits(plan: Plan): boolean {
  const found = hasLimitsByPlan.get(plan) ?? plan.steps.some((step) => step.kind === 'Task' && hasTimeLimit(step));
  hasLimitsByPlan.set(plan, found);
  return found;
}

function hasTimeLimit({ role, waitLimitMs, expires, timeLimitMs }: TaskStep): boolean {
  return role !== 'Member' || waitLimitMs !== undefined || expires !== undefined || timeLimitMs !== undefined;
}
