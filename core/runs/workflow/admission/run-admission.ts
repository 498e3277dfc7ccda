// Admission control for runs: limits how many the operator drives at once, by their estimated memory. Runs that do not
// fit wait in FIFO queues (`queue`), by namespace and kind of run, and the queue that uses the least memory goes first.

/** The memory budget for the runs of one operator. */
export interface RunMemoryBudget {
  readonly allBytes: number;
  /**
   * The guaranteed minimum of each queue. A queue that uses less may start runs even beyond `allBytes`, so that a flood
   * blocks only its own queue.
   */
  readonly guaranteedBytesPerQueue: number;
  /** The limit on the sum of the guaranteed minimums of all queues. */
  readonly maxGuaranteedBytes: number;
}

/**
 * Derives the budget from the container's memory, at least half of which Node gives its heap. `copiesBytes` is what
 * the cached Workflow objects take of that.
 */
export function runMemoryBudgetOf(memoryBytes: number, copiesBytes: number): RunMemoryBudget {
  return {
    allBytes: (memoryBytes * 3) / 8 - copiesBytes,
    guaranteedBytesPerQueue: memoryBytes / 512,
    maxGuaranteedBytes: memoryBytes / 32,
  };
}

export interface AdmissionRequest {
  /** The admission queue of the run. The runs of one queue start in the order of their requests. */
  readonly queue: string;
  readonly bytes: number;
}

/**
 * Decides which runs may start. A run is admitted while any budget is left, whatever its own size, so that small runs
 * cannot starve a large one.
 */
export class RunAdmission {
  readonly #budget: () => RunMemoryBudget;
  readonly #requests = new Map<string, AdmissionRequest>();
  readonly #waiting = new Map<string, Map<string, AdmissionRequest>>();
  readonly #usedBytesByQueue = new Map<string, number>();
  #usedBytes = 0;
  #usedGuaranteedBytes = 0;

  constructor(budget: () => RunMemoryBudget) {
    this.#budget = budget;
  }

  isAdmitted(key: string): boolean {
    const request = this.#requests.get(key);
    return request !== undefined && this.#waiting.get(request.queue)?.has(key) !== true;
  }

  /** Appends a run to its queue, unless it is already waiting there or was admitted. */
  enqueue(key: string, request: AdmissionRequest): void {
    if (this.isAdmitted(key) || this.#requests.get(key)?.queue === request.queue) return;
    this.release(key);
    this.#requests.set(key, request);
    this.#waiting.set(
      request.queue,
      (this.#waiting.get(request.queue) ?? new Map<string, AdmissionRequest>()).set(key, request),
    );
  }

  /** Charges a run at its current size, even if that exceeds the budget. It stays in the queue that admitted it. */
  hold(key: string, request: AdmissionRequest): void {
    const { queue } = (this.isAdmitted(key) ? this.#requests.get(key) : undefined) ?? request;
    this.release(key);
    this.#requests.set(key, { queue, bytes: request.bytes });
    this.#charge(queue, request.bytes);
  }

  /** Frees the memory charged to a run, or removes it from its queue if it is waiting. */
  release(key: string): void {
    const request = this.#requests.get(key);
    if (request === undefined) return;
    this.#requests.delete(key);
    const waiting = this.#waiting.get(request.queue);
    if (waiting?.delete(key) !== true) this.#charge(request.queue, -request.bytes);
    else if (waiting.size === 0) this.#waiting.delete(request.queue);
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
  #next(): readonly [string, AdmissionRequest] | undefined {
    let smallest: { readonly bytes: number; readonly runs: ReadonlyMap<string, AdmissionRequest> } | undefined;
    for (const [queue, runs] of this.#waiting) {
      const bytes = this.#usedBytesByQueue.get(queue) ?? 0;
      if (smallest === undefined || bytes < smallest.bytes) smallest = { bytes, runs };
    }
    if (smallest === undefined) return undefined;
    const { allBytes, guaranteedBytesPerQueue, maxGuaranteedBytes } = this.#budget();
    const hasBudget =
      this.#usedBytes < allBytes ||
      (smallest.bytes < guaranteedBytesPerQueue && this.#usedGuaranteedBytes < maxGuaranteedBytes);
    // A queue with no admitted run always gets one, because the runs that use up the budget may be waiting for it.
    return hasBudget || smallest.bytes === 0 ? smallest.runs.entries().next().value : undefined;
  }

  #charge(queue: string, bytes: number): void {
    const { guaranteedBytesPerQueue } = this.#budget();
    const before = this.#usedBytesByQueue.get(queue) ?? 0;
    this.#usedBytes += bytes;
    this.#usedGuaranteedBytes +=
      Math.min(before + bytes, guaranteedBytesPerQueue) - Math.min(before, guaranteedBytesPerQueue);
    if (before + bytes > 0) this.#usedBytesByQueue.set(queue, before + bytes);
    else this.#usedBytesByQueue.delete(queue);
  }
}
