// Decides which result to store for a task that never ran in a canvas that a Celery client sent, for example because an
// earlier step failed. The client may be waiting on that task's id, and expects what Celery itself would have stored.
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import { isHandler } from '#core/runs/canvas/members.ts';
import { stepAt, type PlanStep } from '#core/runs/canvas/plan.ts';
import { pythonRepr } from '#core/celery/python-repr.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { mapInstanceAt } from '../state/map-instance.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { isEngineFailure, readError, type Failure } from '../state/failure.ts';
import { slotOf } from '../state/layout.ts';
import { hasEnded, slotStateAt } from '../state/slots.ts';
import { failedWithin, failureAt } from '../evaluate/failed-member.ts';

/** The result to store. With SUCCESS, `of` is the element whose value it is. */
export type NeverRanResult =
  | { readonly status: 'FAILURE' | 'REVOKED'; readonly failure: Failure }
  | { readonly status: 'SUCCESS'; readonly of: StepMember };

type UnsuccessfulResult = Extract<NeverRanResult, { failure: Failure }>;

/** The result of a cancelled task, as Celery's workers store it. */
export const revokedResult = revokedAs('revoked');

/** A run counts a task that expired as failed. A Celery client expects REVOKED under its id. */
export function endOfFailure(failure: Failure): UnsuccessfulResult {
  const hasExpired = isEngineFailure(failure) && readError(failure.exc).type === 'Expired';
  return hasExpired ? revokedAs('expired') : { status: 'FAILURE', failure };
}

function revokedAs(reason: string): UnsuccessfulResult {
  const exc = stringifyJson({ exc_type: 'TaskRevokedError', exc_message: [reason], exc_module: 'celery.exceptions' });
  return { status: 'REVOKED', failure: { exc, traceback: nullText } };
}

/**
 * Follows celery/backends/base.py (5.7.0): later steps of a chain get the failure, and the body of a chord gets a
 * ChordError. Where Celery stores nothing, the task is REVOKED. Create a new instance for each view.
 */
export class NeverRanEnds {
  readonly #view: RunView;
  readonly #idOf: (at: StepMember) => string;
  /** Memoized by a composite's state slot. A wide body would otherwise search a wide header for each of its tasks. */
  readonly #failures = new Map<number, NeverRanResult>();

  /** `idOf` returns the id by which the client knows a task. */
  constructor(view: RunView, idOf: (at: StepMember) => string) {
    this.#view = view;
    this.#idOf = idOf;
  }

  endOf({ step, member }: StepMember): NeverRanResult {
    const { plan } = this.#view;
    let inner = stepAt(plan, step);
    for (; inner.parent !== -1 && !isHandler(plan, inner); inner = stepAt(plan, inner.parent)) {
      const found = this.#ownEnd(inner, member) ?? this.#endOfParent(inner, member) ?? this.#endBefore(inner, member);
      if (found !== undefined) return found;
    }
    return (inner.role === 'Member' ? this.#ownEnd(inner, member) : undefined) ?? revokedResult;
  }

  /** The end of an element that ended before it began. */
  #ownEnd(step: PlanStep, member: number): NeverRanResult | undefined {
    const slot = this.#slotOf(step, member);
    const own = slot === undefined ? 'Waiting' : slotStateAt(this.#view.state.slots, slot);
    if (!hasEnded(own)) return undefined;
    const at = { step: step.index, member };
    return own === 'PassedOver' ? { status: 'SUCCESS', of: at } : this.#failureOf(at);
  }

  /** The failure of the member that this one depends on, directly or through others that were skipped. */
  #endOfParent(step: PlanStep, member: number): NeverRanResult | undefined {
    const stateOf = (each: PlanStep) => this.#view.evaluation.states[this.#slotOf(each, member) ?? -1];
    let found: PlanStep | undefined = step;
    while (found !== undefined && stateOf(found) === 'Skipped') {
      const parents: readonly PlanStep[] = (found.dependsOn ?? []).map((each) => stepAt(this.#view.plan, each));
      found = parents.find((each) => ['Failed', 'Cancelled', 'Skipped'].includes(stateOf(each) ?? ''));
    }
    if (found === undefined || found === step) return undefined;
    return this.#failureOf(failedWithin(this.#view, { step: found.index, member }));
  }

  /** The failure that propagates from the members before this one, if one of them has failed. */
  #endBefore(inner: PlanStep, member: number): NeverRanResult | undefined {
    const outer = stepAt(this.#view.plan, inner.parent);
    const slot = this.#slotOf(outer, member);
    const isAfterOthers = outer.kind === 'Chain' || (outer.kind === 'Chord' && outer.body === inner.index);
    if (slot === undefined || !isAfterOthers || !this.#hasFailed(outer, member)) return undefined;
    if (hasEnded(slotStateAt(this.#view.state.slots, slot)) || this.#hasFailed(inner, member)) return undefined;
    const found = this.#failures.get(slot) ?? this.#propagated(outer, member, inner);
    this.#failures.set(slot, found);
    return found;
  }

  /** What a failed element propagates to the steps after it, or a chord to its body. */
  #propagated(step: PlanStep, member: number, to: PlanStep): NeverRanResult {
    const { plan } = this.#view;
    const failed = failedWithin(this.#view, { step: step.index, member });
    const end = this.#failureOf(failed);
    const isBodyGroup = to.parent === step.index && isJoin(step) && (to.kind === 'Group' || to.kind === 'Map');
    if (isBodyGroup || (end.status === 'REVOKED' && this.#view.state.cancelled !== '')) return end;
    for (let inner = stepAt(plan, failed.step); inner.index !== step.index; inner = stepAt(plan, inner.parent)) {
      if (isParallelMember(stepAt(plan, inner.parent), inner)) return chordError(this.#idOf(failed), end.failure);
    }
    return end;
  }

  #failureOf(at: StepMember): UnsuccessfulResult {
    const slot = this.#slotOf(stepAt(this.#view.plan, at.step), at.member) ?? 0;
    if (this.#view.evaluation.states[slot] === 'Cancelled') return revokedResult;
    return endOfFailure(failureAt(this.#view, at));
  }

  #hasFailed(step: PlanStep, member: number): boolean {
    const state = this.#view.evaluation.states[this.#slotOf(step, member) ?? -1];
    return state === 'Failed' || state === 'Cancelled' || state === 'Continued';
  }

  /** Undefined within a map that has not been expanded. */
  #slotOf({ index, map }: PlanStep, member: number): number | undefined {
    const { plan, state } = this.#view;
    const hasBegun = map === -1 || mapInstanceAt(plan, state.maps, { step: map, member }) !== undefined;
    return hasBegun ? slotOf(plan, state.maps, index, member) : undefined;
  }
}

/** A chord whose header has errbacks is planned as a chain of header and body. */
function isJoin(step: PlanStep): boolean {
  return step.kind === 'Chord' || (step.kind === 'Chain' && step.members.length === 2);
}

function isParallelMember(outer: PlanStep, inner: PlanStep): boolean {
  return outer.kind === 'Chord' ? outer.body !== inner.index : outer.kind !== 'Chain';
}

function chordError(id: string, { exc }: Failure): NeverRanResult {
  const { type, message } = readError(exc);
  const text = `Dependency ${id} raised ${type}(${message === '' ? '' : pythonRepr(message)})`;
  const error = { exc_type: 'ChordError', exc_message: [text], exc_module: 'celery.exceptions' };
  return { status: 'FAILURE', failure: { exc: stringifyJson(error), traceback: nullText } };
}
