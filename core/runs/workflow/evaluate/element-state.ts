// The states that evaluation derives for the elements of a run, and how the states of parallel members combine into the
// state of their group or map.
import type { PlanStep } from '#core/runs/canvas/plan.ts';
import { isInFlight, slotBytes, slotStates, type Slots, type SlotState } from '../state/slots.ts';

/**
 * `Skipped`: something before it failed, so it never runs. `PassedOver`: its `when` was false. `Continued`: it failed,
 * but what follows runs anyway.
 */
export type ElementState =
  | 'Waiting'
  | 'Active'
  | 'Succeeded'
  | 'PassedOver'
  | 'Continued'
  | 'Failed'
  | 'Cancelled'
  | 'Skipped';

/** Whether an element has ended, successfully or not. */
export function isOver(state: ElementState): boolean {
  return state !== 'Waiting' && state !== 'Active';
}

/** Whether what follows an element may begin. */
export function isDone(state: ElementState): boolean {
  return state === 'Succeeded' || state === 'PassedOver' || state === 'Continued';
}

/** The state of an element that failed: `Continued` if its `onFailure` lets what follows run anyway. */
export function failedAs({ onFailure }: Pick<PlanStep, 'onFailure'>): 'Failed' | 'Continued' {
  return onFailure === 'Continue' ? 'Continued' : 'Failed';
}

/** The state of a task whose state slot has ended. */
export function endedState(state: SlotState): ElementState {
  switch (state) {
    case 'Succeeded':
    case 'PassedOver':
    case 'Continued':
    case 'Cancelled':
      return state;
    default:
      return 'Failed';
  }
}

/** Element states by the numeric code in a state slot. Undefined where the slot alone does not determine it. */
const settledStates: readonly (ElementState | undefined)[] = Array.from({ length: 256 }, (_, code) => {
  const slotState = (Object.keys(slotStates) as SlotState[]).find((name) => slotStates[name] === code);
  if (slotState === undefined || slotState === 'Waiting' || slotState === 'Scheduled') return undefined;
  return isInFlight(slotState) ? 'Active' : endedState(slotState);
});

/** The state of a task if its state slot alone decides it. Undefined if it also depends on earlier steps or time. */
export function settledState(slots: Slots, at: number): ElementState | undefined {
  return settledStates[slots[at * slotBytes] ?? 0];
}

/** The precedence of states: parallel elements together have the state with the highest weight. */
const weights: Readonly<Record<ElementState, number>> = {
  Succeeded: 0,
  PassedOver: 0,
  Continued: 0,
  Skipped: 1,
  Cancelled: 2,
  Failed: 3,
  Active: 4,
  Waiting: 5,
};

/** A summary of the states of the members that have been evaluated so far. */
export interface MemberSummary {
  worst: ElementState;
  /** The state of the first member that is not done. */
  firstNotDone: ElementState | undefined;
  /** Members that have ended and are not done, so that nothing after them may begin. */
  barring: number;
  waiting: number;
  /** Members that have not ended: they wait or are active. */
  unfinished: number;
  continued: number;
  skipped: number;
  members: number;
}

export function newMemberSummary(): MemberSummary {
  return {
    worst: 'Succeeded',
    firstNotDone: undefined,
    barring: 0,
    waiting: 0,
    unfinished: 0,
    continued: 0,
    skipped: 0,
    members: 0,
  };
}

/** Adds `times` members that have the same state. */
export function addToSummary(summary: MemberSummary, state: ElementState, times = 1): void {
  if (times === 0) return;
  summary.members += times;
  if (state === 'Continued') summary.continued += times;
  if (isDone(state)) return;
  summary.firstNotDone ??= state;
  if (state === 'Waiting') summary.waiting += times;
  else if (state === 'Skipped') summary.skipped += times;
  if (isOver(state)) summary.barring += times;
  else summary.unfinished += times;
  if (weights[state] > weights[summary.worst]) summary.worst = state;
}

/** Merges the summary of further members into the first one. */
export function mergeSummary(
  summary: MemberSummary,
  { worst, firstNotDone, barring, waiting, unfinished, continued, skipped, members }: MemberSummary,
): void {
  summary.firstNotDone ??= firstNotDone;
  summary.barring += barring;
  summary.members += members;
  summary.waiting += waiting;
  summary.unfinished += unfinished;
  summary.continued += continued;
  summary.skipped += skipped;
  if (weights[worst] > weights[summary.worst]) summary.worst = worst;
}

/** Returns the combined state of parallel members, or undefined if all are done. */
export function combinedState({ worst, waiting, members }: MemberSummary): ElementState | undefined {
  if (worst === 'Succeeded') return undefined;
  return worst === 'Waiting' && waiting < members ? 'Active' : worst;
}
