// Enforces the `maxParallel` of a map while a run is evaluated: only the first members that have not ended may be in
// progress.
import type { Readiness } from './readiness.ts';
import { mergeSummary, newMemberSummary, type MemberSummary } from './element-state.ts';

/** The members of a map from `first` up to, not including, `end`. */
export interface MemberRange {
  readonly first: number;
  readonly end: number;
  readonly admission: Readiness;
}

/**
 * Evaluates a range of members with `evaluateRange`, and lets at most `permits` of them be in progress. The later
 * members are evaluated as `Closed`: they are not due, and pools do not scale for them. Members start in order, so a
 * member that has started is never closed.
 */
export function admitInOrder(
  items: MemberRange,
  permits: number,
  evaluateRange: (items: MemberRange) => MemberSummary,
): MemberSummary {
  const { end, admission } = items;
  if (admission !== 'Open' || permits >= end - items.first) return evaluateRange(items);
  const summary = newMemberSummary();
  let { first } = items;
  while (first < end && summary.unfinished < permits) {
    const next = Math.min(end, first + permits - summary.unfinished);
    mergeSummary(summary, evaluateRange({ first, end: next, admission }));
    first = next;
  }
  if (first < end) mergeSummary(summary, evaluateRange({ first, end, admission: 'Closed' }));
  return summary;
}
