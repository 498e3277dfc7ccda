import { stringOf } from '../../base/json-fields.ts';
import { topLevelSpan } from '../../base/json-span.ts';
import { parsePythonJson } from '../../base/python-json.ts';

/**
 * Reads Celery's headers `argsrepr` and `kwargsrepr` from a raw message: the text that the sender wants logs and events
 * to show for its arguments. The message must have been decoded before, so that it is known to be JSON.
 */
export function argumentReprsOf(raw: string): { readonly args: string; readonly kwargs: string } {
  const span = topLevelSpan(raw, 'headers');
  const headers = span === undefined ? {} : parsePythonJson(raw.slice(span[0], span[1]));
  const { argsrepr, kwargsrepr } = headers as { readonly argsrepr?: unknown; readonly kwargsrepr?: unknown };
  return { args: stringOf(argsrepr) ?? '', kwargs: stringOf(kwargsrepr) ?? '' };
}
