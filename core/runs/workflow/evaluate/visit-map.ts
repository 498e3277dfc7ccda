// Evaluates a map element of a run, as part of the tree walk in `evaluate.ts`: combines the states of its members, and
// applies `maxParallel` and `maxFailures`.
import { stepAt, type MapStep, isLoop } from '#core/runs/canvas/plan.ts';
import { memberOffset, type ExpandedMap } from '../state/expanded-map.ts';
import { emptyState, type Readiness } from './readiness.ts';
import {
  addToSummary,
  combinedState,
  newMemberSummary,
  mergeSummary,
  type ElementState,
  type MemberSummary,
} from './element-state.ts';
import { exceedsInMap, stoppedMapState } from './failure-limit.ts';
import { visitLoop } from './visit-loop.ts';
import { visitMembers, type MemberRange, type MemberRow } from './visit-members.ts';
import { visitPlainMembers, isPlain } from './visit-task.ts';
import { maxChangesPerEvaluation, type MemberPosition, type EvaluationWalk, type VisitElement } from './walk.ts';

interface MapVisit {
  readonly spot: MemberPosition;
  readonly admission: Readiness;
  readonly visit: VisitElement;
}

/** Returns the state of a map. A map that is ready but has no members yet is queued for expansion. */
export function visitMap(walk: EvaluationWalk, step: MapStep, { spot, admission, visit }: MapVisit): ElementState {
  const expanded = walk.state.maps.get(step.index + spot.offset);
  if (expanded === undefined) return visitUnexpanded(walk, step, spot, admission);
  if (isLoop(step)) return visitLoop(walk, step, expanded, { spot, admission, visit });
  const { base, count, width } = expanded;
  const row: MemberRow = {
    slotOf: (member) => base + member * width,
    isInner: step.map !== -1,
    evaluateRange: (within, range) =>
      admitInOrder(range, (items) => visitItems(within, { step, expanded, spot, visit }, items)),
  };
  const permits = walk.abortedStep === undefined ? (step.maxParallel ?? Infinity) : Infinity;
  const summary = visitMembers(walk, row, { first: 0, end: count, admission, permits });
  if (exceedsInMap(walk, step, spot, summary)) return 'Active';
  return stoppedMapState(walk, summary, combinedState(summary) ?? emptyState(admission));
}

function visitUnexpanded(
  walk: EvaluationWalk,
  step: MapStep,
  { offset }: MemberPosition,
  admission: Readiness,
): ElementState {
  if (admission !== 'Open') return admission === 'Closed' ? 'Waiting' : 'Skipped';
  if (walk.abortedStep !== undefined) return 'Skipped';
  if (walk.state.cancelled !== '' && step.role === 'Member') return 'Cancelled';
  if (walk.toExpand.length < maxChangesPerEvaluation) walk.toExpand.push(step.index + offset);
  return 'Active';
}

interface ExpandedMapVisit extends Pick<MapVisit, 'spot' | 'visit'> {
  readonly step: MapStep;
  readonly expanded: ExpandedMap;
}

function visitItems(
  walk: EvaluationWalk,
  { step, expanded, spot, visit }: ExpandedMapVisit,
  { first, end, admission }: MemberRange,
): MemberSummary {
  const each = stepAt(walk.plan, step.each);
  if (isPlain(each))
    return visitPlainMembers(walk, each, { base: expanded.base + first, count: end - first, admission });
  const summary = newMemberSummary();
  const stride = spot.stride * expanded.count;
  for (let nth = first; nth < end; nth += 1) {
    const memberPosition = {
      offset: memberOffset(step.index, expanded, nth),
      member: spot.member + nth * spot.stride,
      stride,
    };
    addToSummary(summary, visit(walk, step.each, memberPosition, admission));
  }
  return summary;
}

/**
 * Enforces `maxParallel`: evaluates a range of members with `evaluateRange`, and lets at most `permits` of them be in
 * progress. The later members are evaluated as `Closed`: they are not due, and pools do not scale for them. Members
 * start in order, so a member that has started is never closed.
 */
function admitInOrder(items: MemberRange, evaluateRange: (items: MemberRange) => MemberSummary): MemberSummary {
  const { end, admission, permits } = items;
  if (admission !== 'Open' || permits >= end - items.first) return evaluateRange(items);
  const summary = newMemberSummary();
  let { first } = items;
  while (first < end && summary.unfinished < permits) {
    const next = Math.min(end, first + permits - summary.unfinished);
    mergeSummary(summary, evaluateRange({ first, end: next, admission, permits }));
    first = next;
  }
  if (first < end) mergeSummary(summary, evaluateRange({ first, end, admission: 'Closed', permits }));
  return summary;
}
