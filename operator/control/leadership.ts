// What a leader knows about its own leadership. It is certain for as long as its last renewal of the Lease keeps other
// candidates out. After that it is cut off: another operator may lead, and only Redis can show that none does.
import { Listeners } from '#core/base/listeners.ts';
import type { Timers } from '#core/base/timers.ts';
import { KubeError } from '#io/kube/kube-error.ts';

export interface Leadership {
  /** Whether the last renewal is so recent that no other candidate can have taken the Lease. */
  readonly isCertain: () => boolean;
  /** A signal that aborts when the leader is next cut off, with `cutOffError` as its reason. */
  readonly whileCertain: () => AbortSignal;
  /** Calls `listener` when the leader is cut off, and when it is certain again. Returns a function that unsubscribes. */
  readonly onChange: (listener: () => void) => () => void;
  /** Postpones stepping down, because a request that was sent at `sinceMs` found the leader's fencing tokens in Redis. */
  readonly confirm: (sinceMs: number) => void;
  readonly stepDown: (reason: Error) => void;
}

/** The failure of work that needs the API server while the leader is cut off. */
export function cutOffError(): KubeError {
  return new KubeError('Unreachable', 'the operator cannot renew its Lease at the API server, and waits until it can');
}

export interface LeadershipTimes {
  /** How long a renewal keeps other candidates out. */
  readonly certainForMs: number;
  /** The leader steps down after this long without a renewal or a confirmation. */
  readonly stepDownAfterMs: number;
}

/** Derives the leadership from the times of renewals. A request that hangs does not prolong it. */
export class TimedLeadership implements Leadership {
  readonly stepDown: (reason: Error) => void;
  readonly #timers: Timers;
  readonly #times: LeadershipTimes;
  readonly #listeners = new Listeners();
  #certainty = new AbortController();
  #renewedAtMs = -Infinity;
  #confirmedAtMs = -Infinity;
  #isOver = false;
  #cancelTimer: () => void = () => undefined;

  constructor(timers: Timers, times: LeadershipTimes, stepDown: (reason: Error) => void) {
    this.#timers = timers;
    this.#times = times;
    this.stepDown = stepDown;
  }

  readonly isCertain = (): boolean => !this.#certainty.signal.aborted && this.#certainLeftMs() > 0;

  readonly whileCertain = (): AbortSignal => this.#certainty.signal;

  readonly onChange = (listener: () => void): (() => void) => {
    return this.#listeners.add(listener);
  };

  readonly confirm = (sinceMs: number): void => {
    this.#confirmedAtMs = Math.max(this.#confirmedAtMs, sinceMs);
  };

  /** `sinceMs`: when the request for the renewal was sent. */
  renewed(sinceMs: number): void {
    if (this.#isOver || sinceMs <= this.#renewedAtMs) return;
    const wasCertain = this.isCertain();
    this.#renewedAtMs = sinceMs;
    this.confirm(sinceMs);
    if (this.#certainty.signal.aborted && this.#certainLeftMs() > 0) this.#certainty = new AbortController();
    this.#checkAfter(this.#certainLeftMs());
    if (!wasCertain && this.isCertain()) this.#listeners.notify();
  }

  /** Call it when the Lease is lost or released. */
  end(): void {
    this.#isOver = true;
    this.#cancelTimer();
    this.#certainty.abort(cutOffError());
  }

  #certainLeftMs(): number {
    return this.#renewedAtMs + this.#times.certainForMs - this.#timers.nowMs();
  }

  #checkAfter(ms: number): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#timers.after(Math.max(0, ms), () => this.#check());
  }

  #check(): void {
    const { stepDownAfterMs } = this.#times;
    const leftMs = this.#confirmedAtMs + stepDownAfterMs - this.#timers.nowMs();
    if (leftMs < 1) {
      this.stepDown(new Error(`the lease was not renewed within ${String(stepDownAfterMs)} ms`));
      return;
    }
    this.#checkAfter(leftMs);
    if (this.#certainty.signal.aborted) return;
    this.#certainty.abort(cutOffError());
    this.#listeners.notify();
  }
}
