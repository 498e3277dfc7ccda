// Parses an entry of Celery's result backend into the state, value, failure and children that `AsyncResult` shows.
import { defined } from '#core/base/defined.ts';
import { decodeResultMeta, formatExceptionArguments } from '#core/celery/results/result-meta.ts';
import { mergedIntoOf } from '#core/celery/headers/running-primary.ts';
import { hasInlineValue, withArraysAsLists } from '#core/celery/values/inline-value.ts';
import type { ResultSnapshot } from './transport.ts';

/** As in Celery, an id without an entry is `PENDING`. */
export function parseStoredResult(text: string | undefined): ResultSnapshot {
  if (text === undefined) return { state: 'PENDING', children: [] };
  const decoded = decodeResultMeta(text);
  if (!decoded.ok) return { state: 'UNKNOWN', unavailable: decoded.error.message, children: [] };
  const { status: state, resultText, excType, excMessageText, traceback, childrenText, isReference } = decoded.value;
  const known = { state, children: idsIn(JSON.parse(childrenText)), ...defined({ mergedInto: mergedIntoOf(text) }) };
  if (excType !== undefined) {
    const failure = {
      type: excType,
      message: formatExceptionArguments(excMessageText),
      traceback: traceback ?? undefined,
    };
    return { ...known, failure };
  }
  if (isReference && hasInlineValue(resultText)) return { ...known, valueText: withArraysAsLists(resultText) };
  if (isReference) return { ...known, unavailable: `it is in the store for large values: ${resultText}` };
  return { ...known, valueText: resultText };
}

/** A result tuple is `[[id, parent], members]`. A group has no result of its own, so its members are listed instead. */
function idsIn(tuples: unknown): readonly string[] {
  if (!Array.isArray(tuples)) return [];
  return tuples.flatMap((tuple: unknown) => {
    const [own, members] = Array.isArray(tuple) ? (tuple as unknown[]) : [];
    if (Array.isArray(members)) return idsIn(members);
    return Array.isArray(own) && typeof own[0] === 'string' ? [own[0]] : [];
  });
}
