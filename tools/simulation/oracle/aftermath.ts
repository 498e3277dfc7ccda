import type { Spell } from '../kernel/faults.ts';

/**
 * How long a fault excuses the operator after it has stopped acting. The longest way back is a connection that is opened
 * again after up to 8 s, and then a sweep, which comes every 5 s and leaves out the last 2 s. A new leader is there
 * sooner: the old one gives up after 10 s, and its Lease lasts for 4 s.
 *
 * The numbers are not imported from the product, so that a slower timer there does not make the judges milder.
 */
export const recoveryMs = 15_000;
/** While the API server is away, a controller doubles its wait for each object, up to a minute. */
export const apiRecoveryMs = 60_000;

/** Faults that stop or slow an operator, or a server that it needs. Faults of workers and pods are no reason to be late. */
export const hindering =
  /^(Operator|TwoLeaders|Api|Watch|Secret|Redis|Broker|RunLost|ValuesLost|OutboxLost|RequestLost|AnswerLost|Slow)/;

/** Faults in which a Redis loses data. */
export const losing = /^Redis(TailLost|Failover|Wiped)/;

export const anyFault = /./;

/** The times in which faults are an excuse: each while it acts, and until the operator must have recovered. All in virtual time. */
export class Aftermath {
  readonly #spells: readonly Spell[];
  readonly #nowMs: () => number;

  /** `spells` grows while the world runs, in the order in which they begin. */
  constructor(spells: readonly Spell[], nowMs: () => number) {
    this.#spells = spells;
    this.#nowMs = nowMs;
  }

  /** Whether a fault of these kinds is an excuse now. */
  lasts(kinds: RegExp): boolean {
    return this.touches(kinds, this.#nowMs());
  }

  /** Whether one is an excuse at some moment between the two. Default: until now. */
  touches(kinds: RegExp, fromMs: number, toMs = this.#nowMs()): boolean {
    return this.#spells.findLast((spell) => isExcuse(spell, kinds, fromMs, toMs)) !== undefined;
  }

  /** How many are. */
  count(kinds: RegExp, fromMs: number, toMs: number): number {
    return this.#spells.filter((spell) => isExcuse(spell, kinds, fromMs, toMs)).length;
  }

  /** The first moment from `fromMs` on at which none is an excuse, as far as is known now. */
  overAtMs(kinds: RegExp, fromMs: number): number {
    return this.#spells.reduce(
      (overMs, spell) => (isExcuse(spell, kinds, overMs, overMs) ? excusesUntilMs(spell) : overMs),
      fromMs,
    );
  }

  /** Of news that take `usualMs` without a fault, all up to this moment must have arrived by now. */
  heardUpToMs(kinds: RegExp, usualMs: number): number {
    return this.#spells.reduceRight(
      (heardMs, spell) =>
        isExcuse(spell, kinds, heardMs, Infinity) ? Math.min(heardMs, spell.fromMs - usualMs) : heardMs,
      this.#nowMs() - usualMs,
    );
  }
}

function excusesUntilMs({ kind, untilMs }: Spell): number {
  return untilMs + (kind === 'ApiOutage' ? apiRecoveryMs : recoveryMs);
}

function isExcuse(spell: Spell, kinds: RegExp, fromMs: number, toMs: number): boolean {
  return excusesUntilMs(spell) >= fromMs && spell.fromMs <= toMs && kinds.test(spell.kind);
}
