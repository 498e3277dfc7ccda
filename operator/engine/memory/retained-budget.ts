// Limits the memory that the results of live runs occupy in the operator: per run, per namespace and in total. Above a
// limit, results are evicted from memory, and fetched from Redis again when they are needed.

/** Maximum number of characters of results in memory: for one run, for the runs of a namespace, and for all runs. */
export interface RetainedLimits {
  readonly run: number;
  readonly namespace: number;
  readonly all: number;
}

/** One run's texts in the memory of this operator. */
export interface ResultHolder {
  readonly namespace: string;
  readonly length: number;
  /**
   * Evicts texts that the store has, until at most `maxLength` characters are in memory. More remains if the run cannot
   * do without it.
   */
  evict(maxLength: number): void;
}

interface NamespaceHolders {
  length: number;
  readonly all: Map<ResultHolder, Ceiling>;
  readonly ceiling: Ceiling;
}

/**
 * When a limit is exceeded, texts are evicted down to this fraction of it. Otherwise every further text would start
 * another eviction.
 */
const evictionTarget = 0.75;
/**
 * Some texts, such as failures, cannot be evicted. If they alone exceed a limit, eviction is not retried until the
 * total has grown by this factor.
 */
const retryGrowthFactor = 1.05;

/** A limit that is raised temporarily when the texts above it could not be evicted. */
class Ceiling {
  readonly #limit: number;
  #effectiveLimit: number;

  constructor(limit: number) {
    this.#limit = limit;
    this.#effectiveLimit = limit;
  }

  isExceeded(length: number): boolean {
    if (length <= this.#limit) this.reset();
    return length > this.#effectiveLimit;
  }

  /** Restores the configured limit. */
  reset(): void {
    this.#effectiveLimit = this.#limit;
  }

  /** Records that `length` characters remain after everything evictable was evicted. */
  tried(length: number): void {
    this.#effectiveLimit = Math.max(this.#limit, length * retryGrowthFactor);
  }
}

/**
 * The run that holds the most is evicted from first, so that one large run does not affect other runs, nor one
 * namespace the others.
 */
export class RetainedBudget {
  readonly #limits: RetainedLimits;
  readonly #namespaces = new Map<string, NamespaceHolders>();
  readonly #ceiling: Ceiling;
  #length = 0;

  constructor(bounds: RetainedLimits = { run: Infinity, namespace: Infinity, all: Infinity }) {
    this.#limits = bounds;
    this.#ceiling = new Ceiling(bounds.all);
  }

  get length(): number {
    return this.#length;
  }

  /**
   * Records that a holder's length has changed by `by`. With 0 the length is the same, but the holder may be able to
   * evict more than before.
   */
  change(holder: ResultHolder, by: number): void {
    const holders = this.#holdersIn(holder.namespace);
    holders.length += by;
    this.#length += by;
    const ceiling = holders.all.get(holder) ?? new Ceiling(this.#limits.run);
    if (holder.length > 0) holders.all.set(holder, ceiling);
    else holders.all.delete(holder);
    if (holders.all.size === 0) this.#namespaces.delete(holder.namespace);
    if (by < 0) return;
    if (by === 0 ? holder.length > this.#limits.run : ceiling.isExceeded(holder.length)) {
      holder.evict(this.#limits.run * evictionTarget);
      ceiling.tried(holder.length);
    }
    this.#enforceSharedLimits(holders);
  }

  /** Records that a holder can now evict much that it needed before. */
  freed(holder: ResultHolder): void {
    this.#holdersIn(holder.namespace).ceiling.reset();
    this.#ceiling.reset();
    this.change(holder, 0);
  }

  #holdersIn(namespace: string): NamespaceHolders {
    const known = this.#namespaces.get(namespace);
    if (known !== undefined) return known;
    const holders = { length: 0, all: new Map<ResultHolder, Ceiling>(), ceiling: new Ceiling(this.#limits.namespace) };
    this.#namespaces.set(namespace, holders);
    return holders;
  }

  #enforceSharedLimits(holders: NamespaceHolders): void {
    const { namespace, all } = this.#limits;
    if (holders.ceiling.isExceeded(holders.length)) {
      evictFromLargest(holders, namespace * evictionTarget);
      holders.ceiling.tried(holders.length);
    }
    if (!this.#ceiling.isExceeded(this.#length)) return;
    const byWeight = [...this.#namespaces.values()].sort((one, other) => other.length - one.length);
    for (const each of byWeight) {
      const others = this.#length - each.length;
      evictFromLargest(each, Math.max(each.length / 2, all * evictionTarget - others));
      if (this.#length <= all * evictionTarget) break;
    }
    this.#ceiling.tried(this.#length);
  }
}

/**
 * Makes the largest holders evict up to half of their texts each, until the namespace holds at most `maxLength`
 * characters.
 */
function evictFromLargest(holders: NamespaceHolders, maxLength: number): void {
  for (const holder of [...holders.all.keys()].sort((one, other) => other.length - one.length)) {
    if (holders.length <= maxLength) return;
    const others = holders.length - holder.length;
    holder.evict(Math.max(holder.length / 2, maxLength - others));
  }
}
