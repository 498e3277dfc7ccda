// Turns errors of the CEL library into messages for the author of a condition. The messages never contain the values
// that the condition read, which may be sensitive.
import { limits } from '#core/base/limits.ts';
import { budgetExceeded } from './meter.ts';

/** The fields that all errors of the CEL library have. `message` may contain values; `code` and `node` do not. */
interface LibraryError {
  readonly code: string;
  readonly summary: string;
  readonly node?: { readonly start: number; readonly end: number };
}

const maxExcerptLength = 80;

/** Explains why an evaluation failed: the kind of failure and the part of the expression, never a value. */
export function describeEvaluationError(error: unknown, text: string): string {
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
      `the condition cannot be evaluated: ${shorten(part)} is only in the value store; a condition can read the ` +
      'small fields of a binary result, if a worker of 0.9.0 or later has stored it, but not its arrays or long fields'
    );
  return `the condition cannot be evaluated: ${code.replaceAll('_', ' ')} at ${shorten(part)}`;
}

/**
 * Explains why an expression is invalid. It was not evaluated, so the library's message can contain only the author's
 * own text.
 */
export function describeParseError(error: unknown): string {
  if (!isLibraryError(error)) return 'the expression is nested too deeply';
  const { summary, node } = error;
  return node === undefined ? summary : `${summary}, at character ${node.start + 1}`;
}

function isLibraryError(error: unknown): error is LibraryError {
  return error instanceof Error && 'code' in error && 'summary' in error;
}

/** The type of a value, for an error message. */
export function describeValueType(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'bigint' || typeof value === 'number') return 'a number';
  return typeof value === 'string' ? 'text' : 'a map';
}

function shorten(part: string): string {
  return part.length <= maxExcerptLength ? part : `${part.slice(0, maxExcerptLength)}…`;
}
