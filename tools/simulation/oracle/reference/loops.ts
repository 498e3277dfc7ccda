// The rules of loops and waits in the reference model.
import type { Loop, Wait } from '../../canvas/canvas.ts';
import type { RecordedEnd, ReferenceState } from './expectation.ts';
import type { Outcome, Scope } from './outcomes.ts';

export interface EndedPass {
  readonly nth: number;
  readonly body: ReferenceState;
  /** Whether `until` is true. Undefined if the loop has none. */
  readonly holds: boolean | undefined;
  /** The record of the test, which says whether a cancel or an abort came first. */
  readonly test: RecordedEnd;
  readonly isStopped: boolean;
  /** Whether the record says that the loop itself failed. */
  readonly hasAborted: boolean;
}

/** The state of a loop after a pass, or `Again` if another pass must follow. */
export function stateAfterPass({ kind, passes }: Loop, pass: EndedPass): ReferenceState | 'Again' {
  const { body, test } = pass;
  const isDone = body === 'Succeeded' || body === 'PassedOver' || body === 'Continued';
  if (kind === 'retry' ? body !== 'Failed' : !isDone) return isDone ? 'Succeeded' : body;
  if (pass.isStopped && test.state === 'Open' && !pass.hasAborted) return stateWhenStopped(kind, test);
  return stateByRules(kind, pass.nth + 1 === passes, pass.holds);
}

function stateWhenStopped(kind: Loop['kind'], test: RecordedEnd): ReferenceState {
  return kind === 'retry' && test.wasTried !== true ? 'Failed' : 'Cancelled';
}

function stateByRules(kind: Loop['kind'], isLast: boolean, holds: boolean | undefined): ReferenceState | 'Again' {
  if (holds === true) return 'Succeeded';
  if (!isLast) return 'Again';
  return kind === 'repeat' && holds === undefined ? 'Succeeded' : 'Failed';
}

export function outcomeOfWait(wait: Wait, end: RecordedEnd, { isStopped = false }: Scope): Outcome {
  const state = stateOfWait(end, isStopped);
  const value = state === 'Succeeded' ? (wait.value ?? 'a rejected wait') : 'null';
  return { state, value, listed: value, called: [] };
}

/** A wait without an end was cancelled, or an enclosing element aborted. */
function stateOfWait({ state, wasTried }: RecordedEnd, isAborted: boolean): ReferenceState {
  if (state === 'Open') return isAborted && wasTried !== true ? 'Skipped' : 'Cancelled';
  return state === 'Succeeded' ? state : 'Failed';
}
