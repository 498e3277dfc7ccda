// Evaluates a loop of a run (a `repeat`, or an element with `retry`), as part of the tree walk in `evaluate.ts`. It
// visits only the current pass. Once that has ended, `decide/test-pass.ts` decides whether another one follows.

import { type LoopStep, testOf } from '#core/runs/canvas/plan.ts';
import { type ExpandedMap, memberOffset, endOf } from '#core/runs/workflow/state/expanded-map.ts';
import { currentPassOf, type Pass, forEachSlotOfPasses } from '#core/runs/workflow/state/passes.ts';
import { slotStateAt, readSlot } from '#core/runs/workflow/state/slots.ts';
import { type ElementState, settledState, isOver, isDone, newMemberSummary } from './element-state.ts';
import { type Readiness, emptyState } from './readiness.ts';
import { type MemberRow, visitMembers } from './visit-members.ts';
import { maxChangesPerEvaluation, type MemberPosition, type VisitElement, type EvaluationWalk } from './walk.ts';

interface LoopVisit {
  readonly spot: MemberPosition;
  readonly admission: Readiness;
  readonly visit: VisitElement;
}

export function visitLoop(
  walk: EvaluationWalk,
  step: LoopStep,
  expanded: ExpandedMap,
  { spot, admission, visit }: LoopVisit,
): ElementState {
  const nth = currentPassOf(walk.state.slots, expanded);
  const offset = memberOffset(step.index, expanded, nth);
  const member = spot.member + nth * spot.stride;
  const pass = { step, expanded, nth, member, loopSlot: step.index + spot.offset, testSlot: testOf(step) + offset };
  if (nth > 0) visitEarlierPasses(walk, expanded, nth);
  walk.states.fill('Skipped', pass.testSlot + 1, endOf(expanded));
  const { openHandlers } = walk;
  const body = visit(walk, step.each, { offset, member, stride: spot.stride * expanded.count }, admission);
  const ended = stateWithoutNextPass(walk, pass, body);
  const state = ended ?? (admission === 'Open' ? 'Active' : emptyState(admission));
  walk.states[pass.testSlot] = isOver(state) ? 'Skipped' : 'Waiting';
  if (ended === undefined && admission === 'Open') requestTest(walk, pass, walk.openHandlers > openHandlers);
  return state;
}

function visitEarlierPasses(walk: EvaluationWalk, expanded: ExpandedMap, count: number): void {
  const row: MemberRow = {
    slotOf: (nth) => expanded.base + nth * expanded.width,
    evaluateRange: ({ state, states }, { first, end }) => {
      forEachSlotOfPasses(state.maps, expanded, [first, end], (at) => {
        states[at] = settledState(state.slots, at) ?? 'Skipped';
      });
      return newMemberSummary();
    },
  };
  visitMembers(walk, row, { first: 0, end: count, admission: 'Barred', permits: Infinity });
}

/** The state of the loop, unless the pass has ended and another one may follow. */
function stateWithoutNextPass(
  { state, abortedStep }: EvaluationWalk,
  { step, testSlot }: Pass,
  body: ElementState,
): ElementState | undefined {
  const test = slotStateAt(state.slots, testSlot);
  const isRetry = step.loop.kind === 'Retry';
  const mayGoOn = isRetry ? body === 'Failed' : isDone(body);
  if (!mayGoOn || test === 'PassedOver') return isDone(body) ? 'Succeeded' : body;
  if (state.cancelled === '' && abortedStep === undefined) return undefined;
  return isRetry && test === 'Waiting' ? 'Failed' : 'Cancelled';
}

/** The next pass also waits for the callbacks and errbacks of this one, so that the tasks of two passes never overlap. */
function requestTest(walk: EvaluationWalk, pass: Pass, hasOpenHandlers: boolean): void {
  const { state, atTicks } = readSlot(walk.state.slots, pass.testSlot);
  if (state === 'Scheduled' && atTicks > walk.nowTicks)
    walk.nextDueTicks = Math.min(walk.nextDueTicks ?? atTicks, atTicks);
  else if (!(state === 'Scheduled' && hasOpenHandlers) && walk.changes.length < maxChangesPerEvaluation)
    walk.changes.push({ at: pass.testSlot, to: 'Tested', pass });
}
