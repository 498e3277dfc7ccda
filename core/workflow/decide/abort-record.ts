// Builds the failure with which a group, chord or map aborts when more of its members have failed than `maxFailures`
// allows.
import { truncateText } from '#core/base/truncate.ts';
import { limits } from '#core/base/limits.ts';
import { maxFailuresOf } from '#core/canvas/counted-members.ts';
import { stepAt, type PlanStep } from '#core/canvas/plan.ts';
import { allowedFailures } from '#core/resources/workflow/max-failures.ts';
import { failedAs } from '../evaluate/element-state.ts';
import type { FailureExcess } from '../evaluate/evaluation.ts';
import { failedWithin, failureAt } from '../evaluate/failed-member.ts';
import type { RunView } from '../evaluate/run-view.ts';
import type { SlotRecord } from '../state/advance.ts';
import { membersAt } from '../state/map-instance.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { encodeFailure, engineFailure, readFailure } from '../state/failure.ts';
import { abortedSlot } from '../state/aborted.ts';
import { slotOf } from '../state/layout.ts';

type View = Pick<RunView, 'plan' | 'state' | 'evaluation'>;

/**
 * Returns the record for the state slot of the aborting element. Its message quotes the error of the first member that
 * failed.
 */
export function abortRecord(view: View, excess: FailureExcess, nowTicks: number): SlotRecord {
  const { plan, state } = view;
  const step = stepAt(plan, excess.step);
  const first = failedWithin(view, firstFailed(view, step, excess));
  const { type, message } = readFailure(failureAt(view, first));
  const cause = `${nameOf(stepAt(plan, first.step))} failed with ${truncateText(type, limits.classNameCharacters)}`;
  const quoted = message === '' ? '' : `: ${truncateText(message, limits.shownErrorCharacters)}`;
  const failure = engineFailure('TooManyFailures', `${step.path}: ${describeExcess(step, excess)}; ${cause}`, quoted);
  const at = slotOf(plan, state.maps, excess.step, excess.member);
  return { at, slot: abortedSlot(failedAs(step), nowTicks), keep: encodeFailure(failure) };
}

function describeExcess(step: PlanStep, { failed, members, items }: FailureExcess): string {
  const maxFailures = maxFailuresOf(step) ?? 0;
  const percentage = String(maxFailures).includes('%') ? ` (${maxFailures})` : '';
  const counts = items === undefined ? `${failed} of ${members} members` : `${items.failed} of ${items.all} items`;
  return `${counts} failed, and maxFailures allows ${allowedFailures(maxFailures, items?.all ?? members)}${percentage}`;
}

function nameOf(step: PlanStep): string {
  return step.kind === 'Task' ? `task ${step.task}` : step.path;
}

function firstFailed(
  { plan, state, evaluation }: View,
  step: PlanStep,
  { member, members }: FailureExcess,
): StepMember {
  const inner = membersAt(plan, state.maps, { step: step.index, member });
  for (let nth = 0; nth < members; nth += 1) {
    const at = inner.at(nth);
    const memberState = evaluation.states[slotOf(plan, state.maps, at.step, at.member)];
    if (memberState === 'Continued' && stepAt(plan, at.step).isCounted === true) return at;
  }
  throw new RangeError(`${step.path}: aborted, although none of its members has failed`);
}
