// Parses, validates and evaluates CEL expressions within limits on length, depth and cost. Shared by the conditions of
// steps (`when`) and of retries (`retry.when`).
import { Environment, type ParseResult } from '@marcbachmann/cel-js';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { syntaxHintFor } from './syntax-hints.ts';
import { budgetExceeded, meterExpression, type Meter } from './meter.ts';
import { collectReferences, type ExpressionReferences, type Vocabulary } from './expression-references.ts';
import type { SyntaxNode } from './syntax.ts';

const maxExcerptLength = 80;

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

/** The fields that all errors of the CEL library have. `message` may contain values; `code` and `node` do not. */
interface LibraryError {
  readonly code: string;
  readonly summary: string;
  readonly node?: { readonly start: number; readonly end: number };
}

/**
 * Explains why an evaluation failed: the kind of failure and the part of the expression. The message never contains a
 * value that the condition read, which may be sensitive.
 */
function describeEvaluationError(error: unknown, text: string): string {
  if (error === budgetExceeded)
    return (
      `evaluating the condition with these values exceeds the limit of ${limits.conditionWork} operations; ` +
      'simplify the condition, or decide in a task'
    );
  if (!isLibraryError(error)) return 'the condition cannot be evaluated: its values are nested too deeply';
  const { code, node } = error;
  const part = node === undefined ? text : text.slice(node.start, node.end);
  if (code === 'unsupported_type')
    return (
      `the condition cannot be evaluated: ${shorten(part)} uses an array, a tensor, a frame or a long field beside ` +
      'them, which only tasks can read; return what the condition needs as a plain value, for example with item(), ' +
      'in a dict whose keys are strings'
    );
  return `the condition cannot be evaluated: ${code.replaceAll('_', ' ')} at ${shorten(part)}`;
}

/**
 * Explains why an expression is invalid. It was not evaluated, so the library's message can contain only the author's
 * own text.
 */
function describeParseError(error: unknown): string {
  if (!isLibraryError(error)) return 'the expression is nested too deeply';
  const { summary, node } = error;
  return node === undefined ? summary : `${summary}, at character ${node.start + 1}`;
}

function isLibraryError(error: unknown): error is LibraryError {
  return error instanceof Error && 'code' in error && 'summary' in error;
}

/** The type of a value, for an error message. */
function describeValueType(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'bigint' || typeof value === 'number') return 'a number';
  return typeof value === 'string' ? 'text' : 'a map';
}

function shorten(part: string): string {
  return part.length <= maxExcerptLength ? part : `${part.slice(0, maxExcerptLength)}…`;
}
