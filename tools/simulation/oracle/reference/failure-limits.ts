// The rules of `maxFailures` in the reference model: how many members may fail, and which states result.
import type { Element } from '../../canvas/canvas.ts';
import type { ReferenceState } from './expectation.ts';

/** Whether the failure of a member is within `maxFailures`. */
export type FailureVerdict = 'Allowed' | 'TooMany';

/** How many of the element's members may fail. */
export function allowedFailures({ maxFailures = Infinity }: Element, members: number): number {
  return typeof maxFailures === 'number' ? maxFailures : Math.floor((maxFailures.percent * members) / 100);
}

/** The state of a member that failed. Its own `onFailure: Continue` takes precedence over `maxFailures`. */
export function failedState({ continues = false }: Element, counted: FailureVerdict | undefined): ReferenceState {
  return continues || counted === 'Allowed' ? 'Continued' : 'Failed';
}

export function hasFailed(state: ReferenceState): boolean {
  return state === 'Failed' || state === 'Continued';
}

/** A composite that was stopped is cancelled if anything in it had begun, and otherwise skipped. */
export function stoppedState(state: ReferenceState, within: readonly ReferenceState[]): ReferenceState {
  return state === 'Skipped' && within.some((each) => each !== 'Skipped') ? 'Cancelled' : state;
}
