// Names the type of a JSON text ("a list", "an object") for error messages, which must not reveal the value itself.
import type { JsonText } from '#core/base/json-text.ts';
import { isInlineValue } from '#core/celery/values/inline-value.ts';

const kinds: Readonly<Record<string, string>> = {
  '{': 'an object',
  '[': 'a list',
  '"': 'text',
  n: 'null',
  t: 'a boolean',
  f: 'a boolean',
};

/** Judges by the first character, without parsing. */
export function describeJsonType(text: JsonText): string {
  if (isInlineValue(text)) return 'an array, a tensor or a frame';
  return kinds[text.trimStart().charAt(0)] ?? 'a number';
}
