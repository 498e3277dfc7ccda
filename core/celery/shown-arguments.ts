import { stringOf } from '../base/json-fields.ts';
import { topLevelSpan } from '../base/json-span.ts';
import { parsePythonJson } from '../base/python-json.ts';

/**
 * What the sender of a message shows of its arguments in logs and events: Celery's headers `argsrepr` and `kwargsrepr`.
 * The message was decoded before, so it is JSON.
 */
export function shownArguments(raw: string): { readonly args: string; readonly kwargs: string } {
  const span = topLevelSpan(raw, 'headers');
  const headers = span === undefined ? {} : parsePythonJson(raw.slice(span[0], span[1]));
  const { argsrepr, kwargsrepr } = headers as { readonly argsrepr?: unknown; readonly kwargsrepr?: unknown };
  return { args: stringOf(argsrepr) ?? '', kwargs: stringOf(kwargsrepr) ?? '' };
}
