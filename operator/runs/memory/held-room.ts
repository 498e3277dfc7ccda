// Limits the memory that the results of live runs occupy in the operator: per run, per namespace and in total. Above a
// limit, results are evicted from memory, and fetched from Redis again when they are needed.

/** Maximum number of characters of results in memory: for one run, for the runs of a namespace, and for all runs. */
export interface HeldBounds {
  readonly run: number;
  readonly namespace: number;
  readonly all: number;
}

/** One run's texts in the memory of this operator. */
export interface Holder {
  readonly namespace: string;
  readonly length: number;
  /**
   * Evicts texts that the store has, until at most `maxLength` characters are in memory. More remains if the run cannot
   * do without it.
   */
  leave(maxLength: number): void;
}

interface Holders {
  length: number;
  readonly all: Map<Holder, Ceiling>;
  readonly ceiling: Ceiling;
}

/**
 * When a limit is exceeded, texts are evicted down to this fraction of it. Otherwise every further text would start
 * another eviction.
 */
const kept = 0.75;
/**
 * Some texts, such as failures, cannot be evicted. If they alone exceed a limit, eviction is not retried until the
 * total has grown by this factor.
 */
const grown = 1.05;

/** A limit that is raised temporarily when the texts above it could not be evicted. */
class Ceiling {
  readonly #bound: number;
  #effectiveLimit: number;

  constructor(bound: number) {
    this.#bound = bound;
    this.#effectiveLimit = bound;
  }

  isPassed(length: number): boolean {
    if (length <= this.#bound) this.reset();
    return length > this.#effectiveLimit;
  }

  /** Restores the configured limit. */
  reset(): void {
    this.#effectiveLimit = this.#bound;
  }

  /** Records that `length` characters remain after everything evictable was evicted. */
  tried(length: number): void {
    this.#effectiveLimit = Math.max(this.#bound, length * grown);
  }
}

/**
 * The run that holds the most is evicted from first, so that one large run does not affect other runs, nor one
 * namespace the others.
 */
export class RetainedBudget {
  readonly #bounds: HeldBounds;
  readonly #namespaces = new Map<string, Holders>();
  readonly #ceiling: Ceiling;
  #length = 0;

  constructor(bounds: HeldBounds = { run: Infinity, namespace: Infinity, all: Infinity }) {
    this.#bounds = bounds;
    this.#ceiling = new Ceiling(bounds.all);
  }

  get length(): number {
    return this.#length;
  }

  /**
   * Records that a holder's length has changed by `by`. With 0 the length is the same, but the holder may be able to
   * evict more than before.
   */
  change(holder: Holder, by: number): void {
    const holders = this.#holdersIn(holder.namespace);
    holders.length += by;
    this.#length += by;
    const ceiling = holders.all.get(holder) ?? new Ceiling(this.#bounds.run);
    if (holder.length > 0) holders.all.set(holder, ceiling);
    else holders.all.delete(holder);
    if (holders.all.size === 0) this.#namespaces.delete(holder.namespace);
    if (by < 0) return;
    if (by === 0 ? holder.length > this.#bounds.run : ceiling.isPassed(holder.length)) {
      holder.leave(this.#bounds.run * kept);
      ceiling.tried(holder.length);
    }
    this.#boundTogether(holders);
  }

  /** Records that a holder can now evict much that it needed before. */
  freed(holder: Holder): void {
    this.#holdersIn(holder.namespace).ceiling.reset();
    this.#ceiling.reset();
    this.change(holder, 0);
  }

  #holdersIn(namespace: string): Holders {
    const known = this.#namespaces.get(namespace);
    if (known !== undefined) return known;
    const holders = { length: 0, all: new Map<Holder, Ceiling>(), ceiling: new Ceiling(this.#bounds.namespace) };
    this.#namespaces.set(namespace, holders);
    return holders;
  }

  #boundTogether(holders: Holders): void {
    const { namespace, all } = this.#bounds;
    if (holders.ceiling.isPassed(holders.length)) {
      lighten(holders, namespace * kept);
      holders.ceiling.tried(holders.length);
    }
    if (!this.#ceiling.isPassed(this.#length)) return;
    const byWeight = [...this.#namespaces.values()].sort((one, other) => other.length - one.length);
    for (const each of byWeight) {
      const others = this.#length - each.length;
      lighten(each, Math.max(each.length / 2, all * kept - others));
      if (this.#length <= all * kept) break;
    }
    this.#ceiling.tried(this.#length);
  }
}

/**
 * Makes the largest holders evict up to half of their texts each, until the namespace holds at most `maxLength`
 * characters.
 */
function lighten(holders: Holders, maxLength: number): void {
  for (const holder of [...holders.all.keys()].sort((one, other) => other.length - one.length)) {
    if (holders.length <= maxLength) return;
    const others = holders.length - holder.length;
    holder.leave(Math.max(holder.length / 2, maxLength - others));
  }
}
