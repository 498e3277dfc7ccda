// Tracks the aftermath of each injected fault: the time in which it is active, plus the time that the operator gets to
// recover. Checkers grant an allowance for a fault only within that time.
import type { FaultWindow } from '../kernel/faults.ts';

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
export const operatorAffectingFaults =
  /^(Operator|TwoLeaders|Api|Watch|Secret|Redis|Broker|RunLost|ValuesLost|OutboxLost|RequestLost|AnswerLost|Slow)/;

/** Faults in which a Redis loses data. */
export const dataLossFaults = /^Redis(TailLost|Failover|Wiped)/;

export const anyFault = /./;

/** Answers whether the aftermath of a fault covers a given time. All times are virtual. */
export class Aftermath {
  readonly #windows: readonly FaultWindow[];
  readonly #nowMs: () => number;

  /** `windows` is ordered by start time, and grows while the world runs. */
  constructor(windows: readonly FaultWindow[], nowMs: () => number) {
    this.#windows = windows;
    this.#nowMs = nowMs;
  }

  /** Whether the aftermath of a fault of these kinds covers the current time. */
  isActive(kinds: RegExp): boolean {
    return this.overlaps(kinds, this.#nowMs());
  }

  /** Whether it covers any time between `fromMs` and `toMs`, which defaults to now. */
  overlaps(kinds: RegExp, fromMs: number, toMs = this.#nowMs()): boolean {
    return this.#windows.findLast((window) => isExcuse(window, kinds, fromMs, toMs)) !== undefined;
  }

  /** The number of faults whose aftermath overlaps the interval. */
  count(kinds: RegExp, fromMs: number, toMs: number): number {
    return this.#windows.filter((window) => isExcuse(window, kinds, fromMs, toMs)).length;
  }

  /** The first time from `fromMs` on that no aftermath covers, as far as is known now. */
  overAtMs(kinds: RegExp, fromMs: number): number {
    return this.#windows.reduce(
      (overMs, window) => (isExcuse(window, kinds, overMs, overMs) ? excusesUntilMs(window) : overMs),
      fromMs,
    );
  }

  /** The time up to which all updates must have arrived by now, if they take `normalDelayMs` without a fault. */
  deliveredUpToMs(kinds: RegExp, normalDelayMs: number): number {
    return this.#windows.reduceRight(
      (deliveredMs, window) =>
        isExcuse(window, kinds, deliveredMs, Infinity)
          ? Math.min(deliveredMs, window.fromMs - normalDelayMs)
          : deliveredMs,
      this.#nowMs() - normalDelayMs,
    );
  }
}

function excusesUntilMs({ kind, untilMs }: FaultWindow): number {
  return untilMs + (kind === 'ApiOutage' ? apiRecoveryMs : recoveryMs);
}

function isExcuse(window: FaultWindow, kinds: RegExp, fromMs: number, toMs: number): boolean {
  return excusesUntilMs(window) >= fromMs && window.fromMs <= toMs && kinds.test(window.kind);
}
