import type { PromiseName } from './promises.ts';

/**
 * The error that a checker of the simulation throws for a broken invariant. docs/contribute/simulation.md lists the
 * invariants by number.
 */
export class Violation extends Error {
  override readonly name = 'Violation';

  constructor(promise: PromiseName, message: string) {
    super(`${promise}: ${message}`);
  }
}

/** Throws a `Violation` unless the two values are equal as JSON. */
export function same(promise: PromiseName, what: string, is: unknown, expected: unknown): void {
  const [one, other] = [JSON.stringify(is), JSON.stringify(expected)];
  if (one !== other) throw new Violation(promise, `${what} is ${one} and should be ${other}`);
}
