// Derives whether an element of a run may start from the states of the elements that it depends on.
import { isDone, isOver, type ElementState, type MemberSummary } from './element-state.ts';

/** `Closed`: its dependencies have not ended. `Open`: it may start. `Barred`: a dependency failed, so it never will. */
export type Readiness = 'Closed' | 'Open' | 'Barred';

/** The state of an element without members, which is done as soon as it may start. */
export function emptyState(admission: Readiness): ElementState {
  return admission === 'Open' ? 'Succeeded' : admission === 'Closed' ? 'Waiting' : 'Skipped';
}

export function readinessAfter(state: ElementState): Readiness {
  if (isDone(state)) return 'Open';
  return isOver(state) ? 'Barred' : 'Closed';
}

/** The readiness of a chain's next member, from that of the chain and the members before it. */
export function readinessInChain(admission: Readiness, { firstNotDone, barring }: MemberSummary): Readiness {
  if (admission === 'Barred' || barring > 0) return 'Barred';
  return firstNotDone === undefined ? admission : 'Closed';
}

/** The readiness of a member with `dependsOn`. A single dependency that can never be done bars it at once. */
export function readinessAfterAll(states: readonly ElementState[]): Readiness {
  const notDone = states.filter((state) => !isDone(state));
  return notDone.length === 0 ? 'Open' : notDone.some(isOver) ? 'Barred' : 'Closed';
}

/**
 * The readiness of an element's callbacks, which get its result. An element that was passed over, or failed with
 * `onFailure: Continue`, has no result of its own, so its callbacks never run.
 */
export function readinessOfCallbacks(state: ElementState): Readiness {
  if (state === 'Succeeded') return 'Open';
  return isOver(state) ? 'Barred' : 'Closed';
}
