import type { AllowanceName, Allowed } from './allowances.ts';
import type { InvariantName } from './invariants.ts';
import { Violation } from './violation.ts';

/**
 * The assertion API of the simulation's checkers. It records which invariants were checked in one world, and which
 * allowances were used. A checker may excuse a violation only through this class.
 */
export class Findings {
  /** The invariants with at least one check that no allowance could have excused. */
  readonly checked = new Set<InvariantName>();
  readonly uses = new Map<AllowanceName, number>();

  /** Throws a `Violation` unless the invariant holds or an allowance applies. */
  assert<P extends InvariantName>(invariant: P, holds: boolean, why: () => string, allowed: Allowed<P> = {}): void {
    if (firstOf(allowed) === undefined) this.checked.add(invariant);
    if (!holds && !this.excuses(invariant, allowed)) throw new Violation(invariant, why());
  }

  /** The same for a check that throws its own `Violation`. */
  assertWith<P extends InvariantName>(invariant: P, check: () => void, allowed: Allowed<P> = {}): void {
    if (firstOf(allowed) === undefined) this.checked.add(invariant);
    try {
      check();
    } catch (error) {
      if (!(error instanceof Violation) || !this.excuses(invariant, allowed)) throw error;
    }
  }

  /**
   * Returns whether an allowance applies, and counts it as used. For a checker that cannot say what should have
   * happened.
   */
  excuses<P extends InvariantName>(_invariant: P, allowed: Allowed<P>): boolean {
    const name = firstOf(allowed);
    if (name !== undefined) this.uses.set(name, (this.uses.get(name) ?? 0) + 1);
    return name !== undefined;
  }
}

function firstOf(allowed: Partial<Record<AllowanceName, boolean>>): AllowanceName | undefined {
  return (Object.keys(allowed) as AllowanceName[]).find((name) => allowed[name]);
}
