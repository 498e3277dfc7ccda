// Serializes a task argument from a Workflow's spec, keeping references to the results of other steps separate so that
// the engine can substitute them later.
import { isRawNumber, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { floatTextOf, stringifyWithFloats } from '#core/resources/workflow/float.ts';
import {
  findNamedResults,
  namedResultKey,
  resultReferenceOf,
  type ResultReference,
} from '#core/resources/workflow/named-result.ts';
import type { ArgumentText } from './element.ts';

/** The JSON text of an argument. If it contains `{$result: name}`, a list of text fragments and references instead. */
export function argumentText(value: unknown): ArgumentText {
  if (findNamedResults(value).length === 0) return stringifyWithFloats(value);
  const parts: (string | ResultReference)[] = [];
  addValue(value, parts);
  return parts;
}

function addValue(value: unknown, parts: (string | ResultReference)[]): void {
  if (typeof value !== 'object' || value === null || isRawNumber(value) || floatTextOf(value) !== undefined) {
    addText(stringifyWithFloats(value), parts);
  } else if (Array.isArray(value)) {
    addText('[', parts);
    value.forEach((item: unknown, index) => {
      if (index > 0) addText(',', parts);
      addValue(item, parts);
    });
    addText(']', parts);
  } else addObject(value as Readonly<Record<string, unknown>>, parts);
}

function addObject(value: Readonly<Record<string, unknown>>, parts: (string | ResultReference)[]): void {
  const name = value[namedResultKey];
  if (typeof name === 'string') {
    parts.push(resultReferenceOf(name));
    return;
  }
  Object.entries(value).forEach(([key, item], index) => {
    addText(`${index === 0 ? '{' : ','}${stringifyJson(key)}:`, parts);
    addValue(item, parts);
  });
  addText(Object.keys(value).length === 0 ? '{}' : '}', parts);
}

/** Appends text, merging it with a preceding text fragment. */
function addText(text: JsonText | string, parts: (string | ResultReference)[]): void {
  const last = parts.at(-1);
  if (typeof last === 'string') parts[parts.length - 1] = last + text;
  else parts.push(text);
}
