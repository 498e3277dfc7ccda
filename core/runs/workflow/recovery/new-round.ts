// `retryFailed` makes an ended run try again, in a new round. This file computes the state of each task (its state
// slot) at the start of that round: whatever did not succeed is reset, and whatever succeeded is kept.
import { handlersOf, parallelMembersOf } from '#core/runs/canvas/members.ts';
import { stepAt, type PlanStep, isLoop, testOf } from '#core/runs/canvas/plan.ts';
import { currentMemberOf, currentMembersAt } from '#core/runs/workflow/state/passes.ts';
import { hasBegun } from '#core/runs/workflow/state/has-begun.ts';
import type { RunHead } from '../state/advance.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { isDone, type ElementState } from '../evaluate/element-state.ts';
import { hasAborted } from '../state/aborted.ts';
import { slotOf } from '../state/layout.ts';
import { slotBytes, slotStateAt, type Slots } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';

/**
 * Returns when the next round begins: one tick after everything that has happened, so that a task's end time determines
 * its round. What ended in the current tick belongs to the previous round.
 */
export function nextRoundAt({ roundsAt }: Pick<RunHead, 'roundsAt'>, nowTicks: number): number {
  return Math.max(nowTicks, roundsAt.at(-1) ?? 0) + 1;
}

/**
 * Resets what failed, was lost or was cancelled, along with `finally` and the handlers of every element that runs
 * again.
 */
export function newRoundSlots(view: RunView): Slots {
  const slots = view.state.slots.slice();
  renew({ view, slots, held: new Map() }, { step: 0, member: 0 }, false);
  for (const step of view.plan.finally) clear(view, slots, { step, member: 0 });
  return slots;
}

interface Renewal {
  readonly view: RunView;
  readonly slots: Slots;
  /** Memoizes whether a cancel ended something within an element, by state slot. */
  readonly held: Map<number, boolean>;
}

/**
 * Resets an element unless it is done. `isUnsettled` says that its siblings are not all done, so a failure that
 * `maxFailures` tolerated runs again too.
 */
function renew(renewal: Renewal, at: StepMember, isUnsettled: boolean): void {
  const { view, slots } = renewal;
  const step = stepAt(view.plan, at.step);
  const wasCancelled = view.state.cancelled !== '' && containsCancelled(renewal, step, at.member);
  const elementState = stateAt(view, at);
  const isCounted = isUnsettled && elementState === 'Continued' && step.isCounted === true;
  if (isDone(elementState) && !wasCancelled && !isCounted) return;
  const own = slotStateAt(view.state.slots, slotOf(view.plan, view.state.maps, at.step, at.member));
  if (step.kind === 'Task' || own !== 'Waiting') clear(view, slots, at);
  for (const handler of handlersAt(step, at.member)) clearSubtree(renewal, handler);
  renewMembers(renewal, step, at.member);
  clearTest(renewal, step, at);
}

/** A loop resumes within its current pass, and decides again what follows it. */
function clearTest({ view, slots }: Renewal, step: PlanStep, at: StepMember): void {
  if (!isLoop(step)) return;
  const member = currentMemberOf(view.plan, view.state, at);
  if (member !== undefined) clear(view, slots, { step: testOf(step), member });
}

/**
 * A failure that `maxFailures` tolerated is not reset if a chord's body or another member may have used its null
 * result.
 */
function renewMembers(renewal: Renewal, step: PlanStep, member: number): void {
  const { view } = renewal;
  const isSettled =
    step.kind === 'Chord' && parallelMembersOf(step).every((each) => isDone(stateAt(view, { step: each, member })));
  const used = usedMembers(view, step, member);
  for (const inner of innerOf(view, step, member)) {
    const elementState = stateAt(view, inner);
    if (!used.has(inner.step) || (elementState !== 'Failed' && elementState !== 'Continued'))
      renew(renewal, inner, !isSettled);
  }
}

/** Returns the members on which a member that has started depends, directly or transitively. */
function usedMembers({ plan, state }: RunView, step: PlanStep, member: number): ReadonlySet<number> {
  const used = new Set<number>();
  if (!('order' in step) || step.maxFailures === undefined) return used;
  for (const index of (step.order ?? []).toReversed()) {
    if (!used.has(index) && !hasBegun(plan, state, index, member)) continue;
    for (const parent of stepAt(plan, index).dependsOn ?? []) used.add(parent);
  }
  return used;
}

/** Resets a handler completely. It is called again from its first task on, whatever it did in the previous round. */
function clearSubtree(renewal: Renewal, at: StepMember): void {
  const { view, slots } = renewal;
  const step = stepAt(view.plan, at.step);
  clear(view, slots, at);
  for (const inner of [...innerOf(view, step, at.member), ...handlersAt(step, at.member)]) clearSubtree(renewal, inner);
}

function handlersAt(element: PlanStep, member: number): readonly StepMember[] {
  return handlersOf(element).map((step) => ({ step, member }));
}

/**
 * Whether a cancel ended something within an element. The element itself may be done nevertheless, if it contains one
 * with `onFailure: Continue`.
 */
function containsCancelled(renewal: Renewal, step: PlanStep, member: number): boolean {
  if (step.kind === 'Task') return false;
  const { view, held } = renewal;
  const at = slotOf(view.plan, view.state.maps, step.index, member);
  // Its tasks were stopped by its own `maxFailures`.
  if (hasAborted(view.state.slots, at)) return false;
  const known = held.get(at);
  if (known !== undefined) return known;
  const contains = innerOf(view, step, member).some((inner) => {
    const elementState = stateAt(view, inner);
    return elementState === 'Cancelled' || containsCancelled(renewal, stepAt(view.plan, inner.step), inner.member);
  });
  held.set(at, contains);
  return contains;
}

/** Returns the direct members of an element. An unexpanded map has none yet. */
function innerOf({ plan, state }: RunView, step: PlanStep, member: number): readonly StepMember[] {
  const { count, at } = currentMembersAt(plan, state, { step: step.index, member });
  return Array.from({ length: count }, (_, nth) => at(nth));
}

function stateAt({ plan, state, evaluation }: RunView, { step, member }: StepMember): ElementState {
  return evaluation.states[slotOf(plan, state.maps, step, member)] ?? 'Waiting';
}

function clear({ plan, state }: RunView, slots: Slots, { step, member }: StepMember): void {
  const at = slotOf(plan, state.maps, step, member) * slotBytes;
  slots.fill(0, at, at + slotBytes);
}
