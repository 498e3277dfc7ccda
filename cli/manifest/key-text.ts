// Converts a YAML mapping key to a field name as kubectl does. YAML allows keys that are not strings, while JSON does
// not.
import { isRawNumber } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { YamlNode } from './yaml-node.ts';

/** A decimal number of up to six digits. kubectl would reformat a longer one. */
const shortFraction = /^-?(?=[0-9.]{1,7}$)[0-9]+(\.[0-9]+)?$/;
const maxIntegerLength = 18;

/** Returns the field name for a key, such as `true`, `5` or `1.5`, or an error that says why the key is not allowed. */
export function fieldNameOfKey(key: YamlNode): Result<string, string> {
  if (key.kind === 'Mapping')
    return fail(
      'YAML reads {{ as an object used as a key: render the template first, or quote a string that starts with {{',
    );
  if (key.kind !== 'Scalar' || key.value === null)
    return fail('a key must be a string; kubectl does not accept lists, objects or null as keys');
  if (typeof key.value === 'string') return ok(key.value);
  if (typeof key.value === 'boolean') return ok(String(key.value));
  const written = isRawNumber(key.value) ? key.value.rawJSON : JSON.stringify(key.value);
  const isInteger = /^[-+]?([0-9_]+|0.[0-9a-fA-F_]+)$/.test(key.text) && written.length <= maxIntegerLength;
  return isInteger || shortFraction.test(written)
    ? ok(written)
    : fail(`the key ${key.text} is not a string; put it in quotes`);
}
