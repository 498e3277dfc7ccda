/*
 * Copies the state of a running deduplicated (`unique`) call, such as STARTED or a progress report, to the result keys
 * of its duplicates (the equal calls that wait for its result), so that their callers see it under their own ids.
 */
import { isoOf } from '#core/base/iso-date.ts';
import { nullText } from '#core/base/json-text.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import {
  decodeResultMeta,
  encodeResultMeta,
  isFinalResult,
  type ResultMeta,
} from '#core/celery/results/result-meta.ts';
import { MAX_COPIED_STATE_BYTES, mergedIntoOf } from '#core/celery/headers/running-primary.ts';

/** A task, and what the result store has under its id. */
interface Stored {
  readonly id: string;
  readonly text: string | undefined;
}

/** The results to store. A duplicate that has ended, or that already shows the primary's state, gets none. */
export function stateCopiesOf(
  primary: Stored,
  duplicates: readonly (Stored & { readonly isRevoked: boolean })[],
  nowMs: number,
): readonly { readonly id: string; readonly text: string }[] {
  const state = sharedStateOf(primary.text);
  if (state === undefined) return [];
  const mergedInto = primary.id;
  return duplicates.flatMap(({ id, text: stored, isRevoked }) => {
    const text = isRevoked
      ? encodeRevokedResult(id, nowMs, mergedInto)
      : encodeResultMeta({ ...state, id, dateDone: null, mergedInto });
    return stored !== undefined && (stored === text || isFinalResult(stored)) ? [] : [{ id, text }];
  });
}

export function encodeRevokedResult(id: string, nowMs: number, mergedInto?: string): string {
  const resultText = encodeException(celeryException('TaskRevokedError', 'revoked'));
  return encodeResultMeta({ id, status: 'REVOKED', resultText, dateDone: isoOf(nowMs), mergedInto });
}

/** Undefined for a final state: each duplicate ends through its own message, so that its callbacks run. */
function sharedStateOf(text: string | undefined): Pick<ResultMeta, 'status' | 'resultText' | 'traceback'> | undefined {
  // A primary that was itself a duplicate before may still have a copy of the former primary's state.
  if (text === undefined || mergedIntoOf(text) !== undefined) return { status: 'PENDING', resultText: nullText };
  const decoded = decodeResultMeta(text);
  if (!decoded.ok || isFinalResult(text)) return undefined;
  const { status, resultText, traceback } = decoded.value;
  return isLongerThan(text, MAX_COPIED_STATE_BYTES)
    ? { status, resultText: nullText }
    : { status, resultText, traceback };
}
