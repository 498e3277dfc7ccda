// Parses and evaluates `retry.when`: a CEL expression over the error and the attempt number that decides whether a
// failed task is retried.
import { ok, type Result } from '#core/base/result.ts';
import {
  evaluateToBoolean,
  newCelEnvironment,
  readExpression,
  memoizeParser,
  type Dialect,
  type Program,
} from './read-expression.ts';
import type { SyntaxNode } from './syntax.ts';

/** The failed attempt for which a retry is being decided. */
export interface FailedAttempt {
  readonly error: { readonly type: string; readonly module: string; readonly message: string };
  /** 0 for the first attempt, as in status. */
  readonly attempt: number;
}

/** A CEL expression that decides whether a failed attempt is followed by another one. */
export interface RetryCondition {
  readonly text: string;
  readonly root: SyntaxNode;
  readonly program: Program;
}

const dialect: Dialect = {
  language: newCelEnvironment().registerVariable('error', 'map<string, string>').registerVariable('attempt', 'int'),
  vocabulary: {
    values: ['attempt'],
    fields: new Map([['error', ['type', 'module', 'message']]]),
    hasSteps: false,
    known: 'error.type, error.module, error.message and attempt',
  },
};

/** Parses a condition of `retry.when`, as `parseCondition` does for `when`. */
export const parseRetryCondition: (text: string) => Result<RetryCondition, string> = memoizeParser((text) => {
  const read = readExpression(text, dialect);
  return read.ok ? ok({ text, root: read.value.root, program: read.value.program }) : read;
});

export function evaluateRetryCondition(
  condition: RetryCondition,
  { error, attempt }: FailedAttempt,
): Result<boolean, string> {
  return evaluateToBoolean(condition, { error: new Map(Object.entries(error)), attempt: BigInt(attempt) });
}
