// The preview of a binary result: its JSON without the arrays, the bytes and the long fields. The worker stores it
// beside the reference, so that conditions and users can read a model's metrics without downloading the model.
// `python/arpeggio_launcher/large_values/preview.py` implements the same rules.
import { isRawNumber, type JsonText } from '../../base/json-text.ts';
import { numberAsWritten, parsePythonJson, pythonNumber, stringifyPythonJson } from '../../base/python-json.ts';
import type { BinaryValue } from './binary-value.ts';

/** The field of a stored result that has the preview. The reference itself stays as older operators expect it. */
export const previewField = 'arpeggio_preview';

/** The most characters that a preview has as compact JSON. */
export const maxPreviewLength = 1024;

/** `{"$omitted": true}` stands in a preview for a part that only the value store has. */
export const omittedKey = '$omitted';

const omitted = { [omittedKey]: true };

export const omittedText = `{"${omittedKey}":true}` as JsonText;

export function isOmitted(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Reflect.get(value, omittedKey) === true;
}

/** Returns undefined if the result has no small field. */
export function previewOf({ valueText, key }: Pick<BinaryValue, 'valueText' | 'key'>): JsonText | undefined {
  const value = parsePythonJson(valueText, numberAsWritten);
  const preview = shrink(value, key);
  return preview === omitted ? undefined : textOf(preview);
}

function shrink(value: unknown, tensorKey: string): unknown {
  if (typeof value !== 'object' || value === null || isRawNumber(value)) return value;
  const keys = Object.keys(value);
  if (Object.hasOwn(value, tensorKey) || keys.length > maxPreviewLength / 2) return omitted;
  return fitted(
    Object.values(value).map((item) => shrink(item, tensorKey)),
    (parts) => (Array.isArray(value) ? parts : Object.fromEntries(keys.map((key, at) => [key, parts[at]]))),
  );
}

/** Omits the longest parts of a list or an object until it fits, and all of it if nothing else is left. */
function fitted(whole: readonly unknown[], build: (parts: readonly unknown[]) => unknown): unknown {
  const parts = [...whole];
  const savings = parts.map((part, at) => ({ at, saved: textOf(part).length - omittedText.length }));
  let length = textOf(build(parts)).length;
  for (const { at, saved } of savings.toSorted((one, other) => other.saved - one.saved)) {
    if (length <= maxPreviewLength || saved <= 0) break;
    parts[at] = omitted;
    length -= saved;
  }
  const isEmptied = parts.length > 0 && parts.every((part) => part === omitted);
  return length > maxPreviewLength || isEmptied ? omitted : build(parts);
}

function textOf(value: unknown): JsonText {
  return stringifyPythonJson(value, (_, item) => (typeof item === 'number' ? pythonNumber(item) : item));
}
