// Finds text that the API server would silently replace with U+FFFD: half of a surrogate pair, which Python uses for a
// file name that is not valid UTF-8.
import { stringifyJson } from '#core/base/json-text.ts';

/** Returns a clause that says what is wrong with a value for a spec, or undefined. */
export function problemOfTextIn(value: unknown): string | undefined {
  // JSON.stringify escapes a surrogate only if it has no partner.
  const escapes = stringifyJson(value).match(/\\(?:ud[89a-f]..|.)/g) ?? [];
  const surrogate = escapes.find(({ length }) => length > 2);
  return (
    surrogate &&
    `contains the lone surrogate ${surrogate}, which Kubernetes cannot store; encode that text, for example as Base64`
  );
}
