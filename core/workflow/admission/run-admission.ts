// Admission control for runs: limits how many the operator drives at once, by their estimated memory. Runs that do not
// fit wait in FIFO queues (`line`), by namespace and kind of run, and the queue that uses the least memory goes first.

/** The memory budget for the runs of one operator. */
export interface RunMemoryBudget {
  readonly allBytes: number;
  /**
   * The guaranteed minimum of each queue. A queue that uses less may start runs even beyond `allBytes`, so that a flood
   * blocks only its own queue.
   */
  readonly floorBytes: number;
  /** The limit on the sum of the guaranteed minimums of all queues. */
  readonly floorsBytes: number;
}

/**
 * Derives the budget from the container's memory, half of which Node gives its heap. `copiesBytes` is what the cached
 * Workflow objects take of that.
 */
export function runMemoryBudgetOf(memoryBytes: number, copiesBytes: number): RunMemoryBudget {
  return {
    allBytes: (memoryBytes * 3) / 8 - copiesBytes,
    floorBytes: memoryBytes / 512,
    floorsBytes: memoryBytes / 32,
  };
}

export interface Claim {
  /** The admission queue of the run. The runs of one queue start in the order of their requests. */
  readonly line: string;
  readonly bytes: number;
}

/**
 * Decides which runs may start. A run is admitted while any budget is left, whatever its own size, so that small runs
 * cannot starve a large one.
 */
export class RunAdmission {
  readonly #budget: () => RunMemoryBudget;
  readonly #claims = new Map<string, Claim>();
  readonly #waiting = new Map<string, Map<string, Claim>>();
  readonly #usedBytesByQueue = new Map<string, number>();
  #heldBytes = 0;
  #floorsBytes = 0;

  constructor(budget: () => RunMemoryBudget) {
    this.#budget = budget;
  }

  isAdmitted(key: string): boolean {
    const claim = this.#claims.get(key);
    return claim !== undefined && this.#waiting.get(claim.line)?.has(key) !== true;
  }

  /** Appends a run to its queue, unless it is already waiting there or was admitted. */
  ask(key: string, claim: Claim): void {
    if (this.isAdmitted(key) || this.#claims.get(key)?.line === claim.line) return;
    this.release(key);
    this.#claims.set(key, claim);
    this.#waiting.set(claim.line, (this.#waiting.get(claim.line) ?? new Map<string, Claim>()).set(key, claim));
  }

  /** Charges a run at its current size, even if that exceeds the budget. It stays in the queue that admitted it. */
  hold(key: string, claim: Claim): void {
    const { line } = (this.isAdmitted(key) ? this.#claims.get(key) : undefined) ?? claim;
    this.release(key);
    this.#claims.set(key, { line, bytes: claim.bytes });
    this.#count(line, claim.bytes);
  }

  /** Frees the memory charged to a run, or removes it from its queue if it is waiting. */
  release(key: string): void {
    const claim = this.#claims.get(key);
    if (claim === undefined) return;
    this.#claims.delete(key);
    const waiting = this.#waiting.get(claim.line);
    if (waiting?.delete(key) !== true) this.#count(claim.line, -claim.bytes);
    else if (waiting.size === 0) this.#waiting.delete(claim.line);
  }

  /** Admits as many runs as the budget allows, and returns their keys. */
  admit(): readonly string[] {
    const admitted: string[] = [];
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      this.hold(...next);
      admitted.push(next[0]);
    }
    return admitted;
  }

  /** Returns the first run of the queue that uses the least memory, if the budget allows it. */
  #next(): readonly [string, Claim] | undefined {
    let smallest: { readonly bytes: number; readonly runs: ReadonlyMap<string, Claim> } | undefined;
    for (const [line, runs] of this.#waiting) {
      const bytes = this.#usedBytesByQueue.get(line) ?? 0;
      if (smallest === undefined || bytes < smallest.bytes) smallest = { bytes, runs };
    }
    if (smallest === undefined) return undefined;
    const { allBytes, floorBytes, floorsBytes } = this.#budget();
    const hasBudget = this.#heldBytes < allBytes || (smallest.bytes < floorBytes && this.#floorsBytes < floorsBytes);
    // A queue with no admitted run always gets one, because the runs that use up the budget may be waiting for it.
    return hasBudget || smallest.bytes === 0 ? smallest.runs.entries().next().value : undefined;
  }

  #count(line: string, bytes: number): void {
    const { floorBytes } = this.#budget();
    const before = this.#usedBytesByQueue.get(line) ?? 0;
    this.#heldBytes += bytes;
    this.#floorsBytes += Math.min(before + bytes, floorBytes) - Math.min(before, floorBytes);
    if (before + bytes > 0) this.#usedBytesByQueue.set(line, before + bytes);
    else this.#usedBytesByQueue.delete(line);
  }
}
