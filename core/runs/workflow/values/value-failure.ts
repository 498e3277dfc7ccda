// Classifies the errors that are thrown while a step's input is built from earlier results, such as a lost or oversized
// result.
import { engineFailure, type Failure } from '../state/failure.ts';
import { NotAList } from '../state/items.ts';
import { TextsLeft } from '../state/unfetched-texts.ts';
import { NoSuchField, ResultLost, ResultTooLarge } from '../state/value-errors.ts';

/** Converts such an error to the failure of the step. Returns undefined for errors of any other kind. */
export function failureOfValue(error: unknown): Failure | undefined {
  const isKnown =
    error instanceof ResultLost ||
    error instanceof ResultTooLarge ||
    error instanceof NotAList ||
    error instanceof NoSuchField;
  return isKnown ? engineFailure(error.name, error.message) : undefined;
}

/** Whether an error means that a value cannot be shown now: it cannot be built, or it has not been fetched. */
export function isUnavailable(error: unknown): boolean {
  return error instanceof TextsLeft || failureOfValue(error) !== undefined;
}
