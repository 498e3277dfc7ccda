// Parses and evaluates the `when` condition of a step: a CEL expression over the incoming value, the results and states
// of earlier steps, and the run's name.
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import { expressionValueOf } from './expression-value.ts';
import {
  evaluateToBoolean,
  newCelEnvironment,
  readExpression,
  memoizeParser,
  type Dialect,
  type Program,
} from './read-expression.ts';
import type { SyntaxNode } from './syntax.ts';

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
  return values.ok ? evaluateToBoolean(condition, values.value) : values;
}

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
