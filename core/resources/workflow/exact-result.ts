// The final result of a run, as a Workflow's status and a past run hold it. The API server would change some numbers
// and lone surrogates in `result`, so a result that has one is also stored as text, in `resultJson`.
import { jsonIn } from '#core/base/json-fields.ts';
import { parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { parseKeepingNumbers, strictJson } from '#core/base/python-json.ts';
import { isIntegerText, markOf, replaceNumbers } from './marked-numbers.ts';
import { problemOfTextIn } from './unstorable-text.ts';

export interface ResultFields {
  readonly result?: unknown;
  readonly resultJson?: string;
}

/** Throws SyntaxError for text that is not Python's JSON. */
export function resultFieldsOf(text: JsonText): ResultFields {
  const strict = strictJson(text);
  let isExact = strict === text;
  const result = replaceNumbers(parseJson(strict), (number) => {
    if (markOf(number) === undefined) return undefined;
    isExact = false;
    // A string keeps the digits of an integer that the API server would round.
    return isIntegerText(number) || !Number.isFinite(Number(number)) ? number : undefined;
  });
  return isExact && problemOfTextIn(result) === undefined ? { result } : { result, resultJson: text };
}

/** What the last task returned. Undefined if the result is not shown. */
export function exactResultOf({ result, resultJson }: ResultFields): JsonText | undefined {
  return result === undefined ? undefined : ((resultJson as JsonText | undefined) ?? stringifyJson(result));
}

/** The same, as `parseKeepingNumbers` returns it. */
export function parsedResultOf({ result, resultJson }: ResultFields): unknown {
  return result === undefined || resultJson === undefined ? result : jsonIn(resultJson, parseKeepingNumbers);
}
