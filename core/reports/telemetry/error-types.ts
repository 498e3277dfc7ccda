// Determines the `error.type` attribute of OpenTelemetry spans for failed tasks and runs, which is the class name of
// the exception.
import { failedWithin } from '#core/runs/workflow/evaluate/failed-member.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import { decodeFailure } from '#core/runs/workflow/state/failure.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { displayError } from '#core/runs/workflow/state/display-error.ts';
import { taskOutcomeOf } from './telemetry.ts';

/** OpenTelemetry's `error.type` for an error whose class is not known. */
const unknownType = '_OTHER';

/** Returns the class of the error with which an attempt ended. Undefined unless it failed permanently or was lost. */
export function errorTypeOfTask({ slot, keep }: Pick<SlotRecord, 'slot' | 'keep'>): string | undefined {
  const outcome = taskOutcomeOf(slot.state);
  if (outcome === 'lost') return typeIn(keep) ?? 'WorkerLostError';
  return outcome === 'failed' ? (typeIn(keep) ?? unknownType) : undefined;
}

/** Returns the error class of the first task that failed the run. Undefined unless the run has failed. */
export function errorTypeOfRun(view: RunView): string | undefined {
  if (view.evaluation.states[0] !== 'Failed') return undefined;
  const { step, member } = failedWithin(view, { step: 0, member: 0 });
  return typeIn(view.state.kept.get(slotOf(view.plan, view.state.maps, step, member))) ?? unknownType;
}

function typeIn(storedFailure: RetainedText | undefined): string | undefined {
  return typeof storedFailure === 'string'
    ? displayError(decodeFailure(storedFailure), { areDiscreet: true }).type
    : undefined;
}
