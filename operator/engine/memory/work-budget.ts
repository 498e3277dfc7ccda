// A weighted, first-come-first-served semaphore that limits how much large text runs may fetch or build into messages
// at once, per namespace and in total. A message takes several times its length in memory while it is published.

/** Maximum number of characters of large texts that runs may work on at once: per namespace, and in total. */
export interface WorkLimits {
  readonly namespace: number;
  readonly all: number;
}

/** A run that works on large texts, or waits to do so. */
export interface BudgetRequester {
  readonly namespace: string;
  /** Called when the run's request is granted. The memory is already reserved for it. */
  readonly granted: (length: number) => void;
}

interface PendingRequest {
  readonly worker: BudgetRequester;
  readonly length: number;
  /** The request's sequence number; the lowest came first. */
  readonly sequence: number;
}

/**
 * A namespace that has used up its budget delays only its own runs. A request for more than the whole limit is granted
 * when nothing else is reserved.
 */
export class WorkBudget {
  readonly #limits: WorkLimits;
  readonly #reserved = new Map<string, number>();
  #all = 0;
  /** The waiting requests by namespace, each in order of arrival. */
  readonly #waiting = new Map<string, Map<BudgetRequester, PendingRequest>>();
  #sequence = 0;

  constructor(bounds: WorkLimits = { namespace: Infinity, all: Infinity }) {
    this.#limits = bounds;
  }

  get taken(): number {
    return this.#all;
  }

  /**
   * Requests a reservation, and returns whether it was granted at once. If not, `granted` is called later. The
   * requester must hold no reservation.
   */
  take(worker: BudgetRequester, length: number): boolean {
    this.cancelRequest(worker);
    const { namespace } = worker;
    const waiting = this.#waiting.get(namespace) ?? new Map<BudgetRequester, PendingRequest>();
    this.#waiting.set(namespace, waiting.set(worker, { worker, length, sequence: (this.#sequence += 1) }));
    this.#grant(worker);
    return this.#waiting.get(namespace)?.has(worker) !== true;
  }

  release({ namespace }: BudgetRequester, length: number): void {
    this.#change(namespace, -length);
    this.#grant();
  }

  /** Cancels a pending request. */
  cancelRequest(worker: BudgetRequester): void {
    const waiting = this.#waiting.get(worker.namespace);
    waiting?.delete(worker);
    if (waiting?.size === 0) this.#waiting.delete(worker.namespace);
  }

  /**
   * Grants requests in order of arrival while the budget allows. A request that waits for its namespace's limit delays
   * only that namespace. A request that waits for the total limit delays everyone behind it, because it might otherwise
   * starve.
   */
  #grant(caller?: BudgetRequester): void {
    const full = new Set<string>();
    for (let next = this.#next(full); next !== undefined; next = this.#next(full)) {
      const { worker, length } = next;
      const { namespace } = worker;
      const reserved = this.#reserved.get(namespace) ?? 0;
      if (reserved > 0 && reserved + length > this.#limits.namespace) {
        full.add(namespace);
        continue;
      }
      if (this.#all > 0 && this.#all + length > this.#limits.all) return;
      this.cancelRequest(worker);
      this.#change(namespace, length);
      // A run that no longer needs the reservation releases it at once, which serves the next requests.
      if (worker !== caller) worker.granted(length);
    }
  }

  /** The earliest request outside the full namespaces. */
  #next(full: ReadonlySet<string>): PendingRequest | undefined {
    let first: PendingRequest | undefined;
    for (const [namespace, waiting] of this.#waiting) {
      const [next] = full.has(namespace) ? [] : waiting.values();
      if (next !== undefined && next.sequence < (first?.sequence ?? Infinity)) first = next;
    }
    return first;
  }

  #change(namespace: string, by: number): void {
    const reserved = (this.#reserved.get(namespace) ?? 0) + by;
    this.#all += by;
    if (reserved > 0) this.#reserved.set(namespace, reserved);
    else this.#reserved.delete(namespace);
  }
}
