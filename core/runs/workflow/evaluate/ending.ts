// Derives the final state and reason of a run from the state of its root element, and from whether it was cancelled.
import type { Cancelled } from '../state/advance.ts';
import type { ElementState } from './element-state.ts';

/** How a run ended, as status shows it and as `finally` tasks get it. */
export interface Ending {
  readonly state: 'Succeeded' | 'Failed' | 'Cancelled';
  readonly reason: 'Succeeded' | 'Failed' | Exclude<Cancelled, ''>;
}

/** Whether the operator has cancelled the run. That counts as a failure, so errbacks are called. */
export function isFailingCancel(cancelled: Cancelled): cancelled is Exclude<Cancelled, '' | 'Cancelled'> {
  return cancelled !== '' && cancelled !== 'Cancelled';
}

/** For a run that is still in progress, returns the outcome that it would have now. */
export function endingOf(root: ElementState, cancelled: Cancelled): Ending {
  if (root === 'Succeeded') return { state: 'Succeeded', reason: 'Succeeded' };
  if (isFailingCancel(cancelled)) return { state: 'Failed', reason: cancelled };
  const state = root === 'Cancelled' || cancelled === 'Cancelled' ? 'Cancelled' : 'Failed';
  return { state, reason: state };
}
