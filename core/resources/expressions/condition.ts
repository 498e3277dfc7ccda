// Parses and evaluates the `when` condition of a step: a CEL expression over the incoming value, the results and states
// of earlier steps, and the run's name.
import { isRawNumber, parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { parsePythonJson, type SourceReviver } from '#core/base/python-json.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { isOmitted } from '#core/celery/values/preview.ts';
import {
  evaluateToBoolean,
  newCelEnvironment,
  readExpression,
  memoizeParser,
  type Dialect,
  type Program,
} from './read-expression.ts';
import type { SyntaxNode } from './syntax.ts';

/**
 * Integers of up to this many characters are exact. A longer one becomes a double, as does every number with a point or
 * an exponent.
 */
const exactDigits = 64;

/**
 * Stands for an inline value, or a part of a binary result that its preview omits. CEL has no such type, so a condition that uses the part
 * fails, instead of deciding by a wrong value.
 */
const unreadable = Symbol('omitted');

/**
 * Slower than `convert`, but needed for text with Python's `NaN` or `Infinity`. It receives the source text of each
 * number.
 */
const revive: SourceReviver = (_key, value, { source }) => {
  if (typeof value === 'number') return isExact(source) ? BigInt(source) : value;
  if (isOmitted(value)) return unreadable;
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? mapOf(Object.entries(value)) : value;
};

/** A type that is registered with kombu also has the fields of the object that its encoder has returned. */
function mapOf(entries: readonly (readonly [string, unknown])[]): unknown {
  const map = new Map(entries);
  const encoded = map.size === 2 && map.has('__type__') ? map.get('__value__') : undefined;
  if (encoded === unreadable) return unreadable;
  return encoded instanceof Map ? new Map([...(encoded as Map<string, unknown>), ...map]) : map;
}

/** The data that a condition can read. */
export interface ConditionScope {
  /** The value passed to the step; undefined when there is none. */
  readonly result: JsonText | undefined;
  /** The result of a step; undefined when the step failed or was skipped. */
  readonly stepResult: (name: string) => JsonText | undefined;
  readonly stepState: (name: string) => string;
  readonly run: { readonly name: string; readonly namespace: string; readonly uid: string };
}

/** A valid CEL expression that gives true or false. */
export interface Condition {
  readonly text: string;
  /** The names of all steps that it mentions. */
  readonly stepNames: readonly string[];
  /** The steps whose results it reads. Of the others it reads only the state. */
  readonly resultNames: readonly string[];
  /** Whether it reads the value passed to the step. */
  readonly usesResult: boolean;
  readonly root: SyntaxNode;
  readonly program: Program;
}

const dialect: Dialect = {
  language: newCelEnvironment()
    .registerVariable('result', 'dyn')
    .registerVariable('steps', 'map<string, map<string, dyn>>')
    .registerVariable('run', 'map<string, string>'),
  vocabulary: {
    values: ['result'],
    fields: new Map([['run', ['name', 'namespace', 'uid']]]),
    hasSteps: true,
    known: 'result, steps.NAME.result, steps.NAME.state, run.name, run.namespace and run.uid',
  },
};

/**
 * Parses a condition. Results are cached by text. The error says what is wrong, as a clause for the caller to add a
 * subject to.
 */
export const parseCondition: (text: string) => Result<Condition, string> = memoizeParser((text) => {
  const read = readExpression(text, dialect);
  if (!read.ok) return read;
  const { survey, root, program } = read.value;
  return ok({ text, ...survey, root, program });
});

/**
 * Evaluates a condition within a cost budget. Never throws. The error explains to the workflow's author why the result
 * is neither true nor false, and never contains a value.
 */
export function evaluateCondition(condition: Condition, scope: ConditionScope): Result<boolean, string> {
  const values = valuesFor(condition, scope);
  if (!values.ok) return values;
  const evaluated = evaluateToBoolean(condition, values.value);
  if (evaluated.ok) return evaluated;
  const texts = [scope.result, ...condition.resultNames.map(scope.stepResult)];
  return texts.some((text) => text?.includes('"__type__"')) ? fail(`${evaluated.error}; ${typedValueHint}`) : evaluated;
}

const typedValueHint =
  'a registered type has only the fields that its encoder returns, and any other encoding, such as the text of a ' +
  'date, is in its field __value__';

function valuesFor(condition: Condition, scope: ConditionScope): Result<Readonly<Record<string, unknown>>, string> {
  const values: Record<string, unknown> = { run: new Map(Object.entries(scope.run)) };
  if (condition.usesResult) {
    if (scope.result === undefined)
      return fail('the condition uses result, but the step receives no input from a previous step');
    const result = valueOf(scope.result, 'result');
    if (!result.ok) return result;
    values['result'] = result.value;
  }
  const steps = new Map<string, ReadonlyMap<string, unknown>>();
  for (const name of condition.stepNames) {
    const step = stepOf(name, condition, scope);
    if (!step.ok) return step;
    steps.set(name, step.value);
  }
  return ok({ ...values, steps });
}

function stepOf(
  name: string,
  { resultNames }: Condition,
  scope: ConditionScope,
): Result<ReadonlyMap<string, unknown>, string> {
  const step = new Map<string, unknown>([['state', scope.stepState(name)]]);
  const text = resultNames.includes(name) ? scope.stepResult(name) : undefined;
  if (text === undefined) return ok(step);
  const result = valueOf(text, `steps.${name}.result`);
  return result.ok ? ok(step.set('result', result.value)) : result;
}

function valueOf(text: JsonText, name: string): Result<unknown, string> {
  if (isLongerThan(text, limits.conditionValueBytes))
    return fail(
      `${name} is larger than ${limits.conditionValueBytes / 1024} KiB, the limit for a value in a condition; ` +
        'return only what the condition needs, or decide in a task',
    );
  try {
    return ok(expressionValueOf(text));
  } catch {
    return fail(`${name} is not valid JSON, or is nested too deeply for a condition`);
  }
}

/**
 * Converts JSON text to a value for CEL. Integers become `bigint`, which is CEL's int, and other numbers doubles.
 * Objects become Maps, so that no key is confused with a property of JavaScript objects. Throws SyntaxError for text
 * that is not JSON even as Python writes it, and RangeError when the nesting is deeper than the stack.
 */
export function expressionValueOf(text: JsonText): unknown {
  try {
    return convert(parseJson(text));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return parsePythonJson(text, revive);
  }
}

function convert(value: unknown): unknown {
  if (typeof value === 'number' || isRawNumber(value)) {
    // Only the text is exact: `1234567890123456800` is how JavaScript prints the double 1234567890123456768.
    const source = stringifyJson(value);
    return isExact(source) ? BigInt(source) : Number(source);
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(convert);
  if (isOmitted(value)) return unreadable;
  return mapOf(Object.entries(value).map(([key, item]) => [key, convert(item)]));
}

function isExact(source: string | undefined): source is string {
  return source !== undefined && source.length <= exactDigits && /^-?[0-9]+$/.test(source);
}
