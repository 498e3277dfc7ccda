// The typed parameters of a WorkflowTemplate: checks a value against its parameter, and converts values to and from the
// text that a user types.
import { isRawNumber, parseJson, stringifyJson } from '#core/base/json-text.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { asFloat, floatKey, floatTextOf, isStoredAsInteger, stringifyWithFloats } from '../workflow/float.ts';
import { findNamedResults } from '../workflow/named-result.ts';

/** The types of JSON Schema. */
export const jsonTypes = ['string', 'integer', 'number', 'boolean', 'array', 'object'] as const;
/** A `float` is a number that a task gets as a float, also if it is whole. */
export const parameterTypes: readonly [...typeof jsonTypes, 'float'] = [...jsonTypes, 'float'];
export type ParameterType = (typeof parameterTypes)[number];

/** A parameter of a WorkflowTemplate. It is required unless it has a default. */
export interface Parameter {
  readonly name: string;
  readonly type: ParameterType;
  /** For an array: each of its items, at any depth, is a float. */
  readonly items?: 'float';
  readonly default?: unknown;
  readonly enum?: readonly unknown[];
  readonly description?: string;
}

export const typeDescriptions: Readonly<Record<ParameterType, string>> = {
  string: 'text',
  integer: 'an integer',
  number: 'a number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  float: 'a number',
};

/** The narrowest type of a value other than null. */
function typeOfValue(value: unknown): ParameterType {
  if (typeof value === 'number' || isRawNumber(value))
    return /^-?\d+$/.test(stringifyJson(value)) ? 'integer' : 'number';
  if (Array.isArray(value)) return 'array';
  if (floatTextOf(value) !== undefined) return 'float';
  return typeof value === 'string' ? 'string' : typeof value === 'boolean' ? 'boolean' : 'object';
}

/**
 * Returns why a value is invalid for a parameter, or undefined. The message omits the value, which may be a task's
 * argument.
 */
export function problemOfValue(parameter: Omit<Parameter, 'name'>, value: unknown): string | undefined {
  const { type, enum: choices } = parameter;
  if (value === null) return `must be ${typeDescriptions[type]}, but is null`;
  const found = typeOfValue(value);
  if (!isOfType(found, type)) return wrongType(type, found);
  if (parameter.items === 'float' && !hasOnlyNumbers(value)) return 'must be a list of numbers';
  if (choices?.some((choice) => isSameValue(choice, value)) === false)
    return `must be one of ${formatChoices(choices)}`;
  return findNamedResults(value).length === 0
    ? undefined
    : 'contains {"$result": …}; a parameter value cannot refer to a step, so rename that key';
}

/** Whether a value of the type `found` is valid for a parameter of the type `wanted`. */
export function isOfType(found: ParameterType, wanted: ParameterType): boolean {
  const numbers: readonly ParameterType[] = ['number', 'float'];
  return found === wanted || (numbers.includes(wanted) && (found === 'integer' || numbers.includes(found)));
}

function hasOnlyNumbers(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(hasOnlyNumbers);
  return value !== null && isOfType(typeOfValue(value), 'float');
}

/** The given value or else the default, in the form in which it is written into a spec. */
export function storedValueOf(parameter: Parameter, given: unknown): unknown {
  const withFloats = (value: unknown): unknown => (Array.isArray(value) ? value.map(withFloats) : asFloat(value));
  const value = given ?? parameter.default;
  return isFloat(parameter) ? withFloats(value) : value;
}

export function isFloat({ type, items }: Parameter): boolean {
  return type === 'float' || items === 'float';
}

/** Returns a warning if the API server would change a number of this value, so that a task would get another one. */
export function changeOfValue(parameter: Parameter, value: unknown): string | undefined {
  const [change] = isFloat(parameter) ? [] : numberChangesIn(value);
  if (change === undefined) return undefined;
  const [written, stored] = change;
  if (!/[.eE]/.test(written)) return `has ${written}, which exceeds 64 bits and becomes ${stored}; pass it as text`;
  const remedy = { number: 'type: float', array: 'items: float' }[parameter.type as string];
  const inTemplate = remedy === undefined ? '' : `, or give the parameter ${remedy}`;
  const advice = `to pass a float, write {"${floatKey}": ${stored}}${inTemplate}`;
  return `has ${written}, which a task in a cluster gets as the integer ${stored}; ${advice}`;
}

function numberChangesIn(value: unknown): readonly (readonly [written: string, stored: string])[] {
  if (typeof value !== 'object' || value === null || floatTextOf(value) !== undefined) return [];
  if (!isRawNumber(value)) return Object.values(value).flatMap(numberChangesIn);
  const { rawJSON: written } = value;
  const isChanged = /[.eE]/.test(written)
    ? isStoredAsInteger(Number(written))
    : BigInt.asIntN(64, BigInt(written)) !== BigInt(written);
  return isChanged ? [[written, String(Number(written))]] : [];
}

/** The problems of the values for a template's parameters, each with the name of its parameter. */
export function problemsOfValues(
  parameters: readonly Parameter[],
  given: ReadonlyMap<string, unknown>,
  problemOf: (parameter: Parameter, value: unknown) => string | undefined = problemOfValue,
): readonly { readonly name: string; readonly message: string }[] {
  const unknown = [...given.keys()].filter((key) => !parameters.some(({ name }) => name === key)).slice(0, 20);
  return [
    ...unknown.map((name) => ({ name: name.slice(0, 64), message: unknownParameter(name, parameters) })),
    ...parameters.flatMap((parameter) => {
      const value = given.get(parameter.name) ?? parameter.default;
      const message =
        value === undefined
          ? `is missing and has no default; give ${typeDescriptions[parameter.type]}`
          : problemOf(parameter, value);
      return message === undefined ? [] : [{ name: parameter.name, message }];
    }),
  ];
}

function wrongType(expected: ParameterType, found: ParameterType): string {
  const is = isOfType(found, 'number') && expected === 'integer' ? 'a decimal number' : typeDescriptions[found];
  const needsQuotes = expected === 'string' && found !== 'array' && found !== 'object';
  return `must be ${typeDescriptions[expected]}, but is ${is}${needsQuotes ? '; put it in quotes' : ''}`;
}

/** Treats `1.0` and `1` as the same choice, because the API server serializes both alike. */
function isSameValue(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at]));
  const isFraction = (value: unknown): boolean => ['number', 'float'].includes(typeOfValue(value));
  if (!isFraction(one) && !isFraction(other)) return isSameJson(one, other);
  return Number(stringifyWithFloats(one)) === Number(stringifyWithFloats(other));
}

const maxListedChoices = 12;

function formatChoices(choices: readonly unknown[]): string {
  const shown = choices.slice(0, maxListedChoices).map((choice) => stringifyJson(choice).slice(0, 80));
  return shown.join(', ') + (choices.length > maxListedChoices ? ` and ${choices.length - maxListedChoices} more` : '');
}

/** Builds the message for an unknown parameter, with the nearest name or the list of known ones. */
export function unknownParameter(name: string, parameters: readonly Pick<Parameter, 'name'>[]): string {
  const names = parameters.map((parameter) => parameter.name);
  const near = nearestWord(name, names);
  if (near !== undefined) return `is not a parameter of the template; did you mean ${near}?`;
  return `is not a parameter of the template, which has ${names.length === 0 ? 'none' : names.join(', ')}`;
}

/**
 * Parses text that a user typed on a command line or in a form. A string parameter gets the text itself, and any other
 * type is parsed as JSON. Invalid JSON stays text, so that `problemOfValue` rejects it.
 */
export function valueOfText({ type }: Pick<Parameter, 'type'>, text: string): unknown {
  if (type === 'string') return text;
  try {
    return parseJson(text) ?? text;
  } catch {
    return text;
  }
}

/** Inverse of `valueOfText`. */
export function textOfValue(value: unknown): string {
  return typeof value === 'string' ? value : stringifyJson(value);
}
