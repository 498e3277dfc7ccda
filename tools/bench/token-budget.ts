// The token budget of a simulated hosted API, for the benchmark row `throttle` and the tests of the control rule.
import { hashFraction } from '#core/base/hash-fraction.ts';

export interface BudgetOptions {
  /** A bucket refills evenly. A window gets all its tokens back at once. */
  readonly kind: 'bucket' | 'window';
  /** The API allows this many tokens in each period, and has them all at the start. */
  readonly tokens: number;
  readonly periodMs: number;
}

/** 100 to 4,000 tokens, most of them few. The mean is about 1,050. */
export function promptTokens(nth: number, seed = ''): number {
  return Math.round(100 * 40 ** hashFraction(`prompt ${seed} ${nth}`));
}

/** Its periods begin with the first request. */
export class TokenBudget {
  refusals = 0;
  readonly #options: BudgetOptions;
  #left: number;
  #refilledMs: number | undefined;

  constructor(options: BudgetOptions) {
    this.#options = options;
    this.#left = options.tokens;
  }

  /** Returns undefined if the request is accepted, and otherwise its Retry-After in whole seconds. */
  spend(wanted: number, nowMs: number): number | undefined {
    const { kind, tokens, periodMs } = this.#options;
    const sinceMs = nowMs - (this.#refilledMs ?? nowMs);
    const countedMs = kind === 'bucket' ? sinceMs : sinceMs - (sinceMs % periodMs);
    this.#left = Math.min(tokens, this.#left + (tokens * countedMs) / periodMs);
    this.#refilledMs = nowMs - sinceMs + countedMs;
    if (wanted <= this.#left) {
      this.#left -= wanted;
      return undefined;
    }
    this.refusals += 1;
    const missing = Math.min(wanted, tokens) - this.#left;
    const waitMs = kind === 'bucket' ? (missing / tokens) * periodMs : periodMs - (sinceMs % periodMs);
    return Math.max(1, Math.ceil(waitMs / 1_000));
  }

  /** The time after which a client that knew the budget could have sent this many tokens. */
  shortestMs(total: number): number {
    const { kind, tokens, periodMs } = this.#options;
    const periods = Math.max(0, total / tokens - 1);
    return (kind === 'bucket' ? periods : Math.ceil(periods)) * periodMs;
  }
}
