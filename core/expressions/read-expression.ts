// Parses, validates and evaluates CEL expressions within limits on length, depth and cost. Shared by the conditions of
// steps (`when`) and of retries (`retry.when`).
import { Environment, type ParseResult } from '@marcbachmann/cel-js';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { describeEvaluationError, describeValueType, describeParseError } from './evaluation-failure.ts';
import { syntaxHintFor } from './syntax-hints.ts';
import { budgetExceeded, meterExpression, type Meter } from './meter.ts';
import { collectReferences, type ExpressionReferences, type Vocabulary } from './expression-references.ts';
import type { SyntaxNode } from './syntax.ts';

/**
 * Evaluates an expression with these values of its variables. Throws the errors of the library, and always throws when
 * the cost exceeds `budget`.
 */
export type Program = (values: Readonly<Record<string, unknown>>, budget: number) => unknown;

/** The CEL environment and the variables of one kind of condition. */
export interface Dialect {
  readonly language: Environment;
  readonly vocabulary: Vocabulary;
}

/**
 * Operators that mix integers and doubles. CEL calculates only with two integers or two doubles, but in JSON both 1 and
 * 0.95 are simply numbers.
 */
const operations: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
};

export function newCelEnvironment(): Environment {
  const language = new Environment({ limits: { maxAstNodes: limits.conditionParts, maxDepth: limits.conditionDepth } });
  for (const [sign, operation] of Object.entries(operations)) {
    const mixed = (a: number | bigint, b: number | bigint): number => operation(Number(a), Number(b));
    language
      .registerOperator(`int ${sign} double: double`, mixed)
      .registerOperator(`double ${sign} int: double`, mixed);
  }
  return language;
}

const maxCacheEntries = 256;

/** Caches parsed expressions, because thousands of members of a group can have the same text. */
export function memoizeParser<T>(read: (text: string) => Result<T, string>): (text: string) => Result<T, string> {
  const cache = new Map<string, Result<T, string>>();
  return (text) => {
    const found = cache.get(text);
    if (found !== undefined) return found;
    if (cache.size >= maxCacheEntries) cache.clear();
    const result = read(text);
    if (text.length <= limits.conditionCharacters) cache.set(text, result);
    return result;
  };
}

export interface Expression {
  readonly survey: ExpressionReferences;
  readonly root: SyntaxNode;
  readonly program: Program;
}

/** Parses and checks an expression. The error says what is wrong, as a clause for the caller to add a subject to. */
export function readExpression(text: string, { language, vocabulary }: Dialect): Result<Expression, string> {
  if (text.length > limits.conditionCharacters)
    return fail(
      `is longer than ${limits.conditionCharacters} characters; move the logic into a task that returns true or ` +
        'false',
    );
  const parsed = parse(text, language);
  if (!parsed.ok) return parsed;
  const root = parsed.value.ast as unknown as SyntaxNode;
  const surveyed = collectReferences(root, vocabulary);
  if (!surveyed.ok) return surveyed;
  const { valid, type = 'dyn', error } = parsed.value.check();
  if (!valid) return fail(`cannot be evaluated: ${withComparisonHint(describeParseError(error))}`);
  if (type !== 'bool' && type !== 'dyn')
    return fail(`evaluates to a value of type ${type}; it must evaluate to true or false`);
  return ok({ survey: surveyed.value, root, program: programOf(parsed.value) });
}

/** `1 < x < 3` compares a boolean with 3, so the error gets advice for that case. */
function withComparisonHint(summary: string): string {
  return /: bool [<>]/.test(summary) ? `${summary}; write a < b && b < c for a < b < c` : summary;
}

function parse(text: string, language: Environment): Result<ParseResult, string> {
  try {
    return ok(language.parse(text));
  } catch (error) {
    return fail(`is not a valid CEL expression: ${syntaxHintFor(text) ?? describeParseError(error)}`);
  }
}

let anyDialect: Environment | undefined;

/** Returns the syntax tree of an expression without checking its names, or undefined if it is not CEL. */
export function parseSyntax(text: string): SyntaxNode | undefined {
  anyDialect ??= newCelEnvironment();
  const parsed = text.length > limits.conditionCharacters ? undefined : parse(text, anyDialect);
  return parsed?.ok === true ? (parsed.value.ast as unknown as SyntaxNode) : undefined;
}

function programOf(parsed: ParseResult): Program {
  const meter: Meter = { left: 0 };
  meterExpression(parsed.ast as unknown as SyntaxNode, meter);
  return (values, budget) => {
    meter.left = budget;
    const value: unknown = parsed({ ...values });
    // The library ignores an error that cannot change the result, as in `true || …`. The limit must hold even then.
    if (meter.left < 0) throw budgetExceeded;
    return value;
  };
}

/**
 * Evaluates a condition within the cost budget. Never throws. The error says why the result is neither true nor false,
 * and never contains a value.
 */
export function evaluateToBoolean(
  { text, program }: { readonly text: string; readonly program: Program },
  values: Readonly<Record<string, unknown>>,
): Result<boolean, string> {
  try {
    const value = program(values, limits.conditionWork);
    if (typeof value === 'boolean') return ok(value);
    return fail(`the condition evaluates to ${describeValueType(value)}, but must evaluate to true or false`);
  } catch (error) {
    return fail(describeEvaluationError(error, text));
  }
}
