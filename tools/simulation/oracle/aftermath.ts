// Tracks the aftermath of each injected fault: the time in which it is active, plus the time that the operator gets to
// recover. Checkers grant an allowance for a fault only within that time.
import type { Spell } from '../kernel/faults.ts';

/**
 * How long the operator may take to recover after a fault has ended. The slowest recovery is a reconnect after up to 8
 * s, followed by a sweep, which runs every 5 s and skips the last 2 s. A failover is faster: the old leader steps down
 * after 10 s, and its Lease lasts 4 s.
 *
 * The numbers are not imported from the product, so that a slower timer there does not weaken the checkers.
 */
export const recoveryMs = 15_000;
/**
 * The same after an outage of the API server, during which a controller doubles its backoff for each object, up to a
 * minute.
 */
export const apiRecoveryMs = 60_000;

/**
 * Faults that stop or slow an operator, or a server that it needs. Faults of workers and pods do not excuse a delay.
 */
export const hindering =
  /^(Operator|TwoLeaders|Api|Watch|Secret|Redis|Broker|RunLost|ValuesLost|OutboxLost|RequestLost|AnswerLost|Slow)/;

/** Faults in which a Redis loses data. */
export const losing = /^Redis(TailLost|Failover|Wiped)/;

export const anyFault = /./;

/** Answers whether the aftermath of a fault covers a given time. All times are virtual. */
export class Aftermath {
  readonly #spells: readonly Spell[];
  readonly #nowMs: () => number;

  /** `windows` is ordered by start time, and grows while the world runs. */
  constructor(spells: readonly Spell[], nowMs: () => number) {
    this.#spells = spells;
    this.#nowMs = nowMs;
  }

  /** Whether the aftermath of a fault of these kinds covers the current time. */
  lasts(kinds: RegExp): boolean {
    return this.touches(kinds, this.#nowMs());
  }

  /** Whether it covers any time between `fromMs` and `toMs`, which defaults to now. */
  touches(kinds: RegExp, fromMs: number, toMs = this.#nowMs()): boolean {
    return this.#spells.findLast((spell) => isExcuse(spell, kinds, fromMs, toMs)) !== undefined;
  }

  /** The number of faults whose aftermath overlaps the interval. */
  count(kinds: RegExp, fromMs: number, toMs: number): number {
    return this.#spells.filter((spell) => isExcuse(spell, kinds, fromMs, toMs)).length;
  }

  /** The first time from `fromMs` on that no aftermath covers, as far as is known now. */
  overAtMs(kinds: RegExp, fromMs: number): number {
    return this.#spells.reduce(
      (overMs, spell) => (isExcuse(spell, kinds, overMs, overMs) ? excusesUntilMs(spell) : overMs),
      fromMs,
    );
  }

  /** The time up to which all updates must have arrived by now, if they take `normalDelayMs` without a fault. */
  deliveredUpToMs(kinds: RegExp, usualMs: number): number {
    return this.#spells.reduceRight(
      (deliveredMs, spell) =>
        isExcuse(spell, kinds, deliveredMs, Infinity) ? Math.min(deliveredMs, spell.fromMs - usualMs) : deliveredMs,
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
