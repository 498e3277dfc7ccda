import { keepHeapTight } from '#io/process/heap-growth.ts';

/** Records of this size are those of some ten thousand runs. */
const manyBytes = 24 * 1024 * 1024;

/** The live small runs whose canvases came in one TaskQueue. */
export interface QueueTally {
  /** The name of the TaskQueue. */
  readonly queue: string;
  live: number;
  /** Those that do not only wait for a countdown or an eta. */
  running: number;
  /** Those that are owed a Workflow. */
  owed: number;
  /** Whether some of them wait until the engine has room for them. */
  isCrowded: boolean;
  /** The size of their records in Redis. */
  bytes: number;
  /** Their tasks: all, those that have ended, and those in flight. */
  total: number;
  done: number;
  inFlight: number;
}

export function emptyTally(queue: string): QueueTally {
  return { queue, live: 0, running: 0, owed: 0, isCrowded: false, bytes: 0, total: 0, done: 0, inFlight: 0 };
}

/** The memory that the small runs of all connections of an operator may use, in bytes, and what they use. */
export class SmallMemory {
  #records = 0;
  opened = 0;
  readonly #memoryBytes: number;

  constructor(memoryBytes: number) {
    this.#memoryBytes = memoryBytes;
  }

  countRecord(bytes: number): void {
    this.#records += bytes;
    if (this.#records > manyBytes || this.#records < manyBytes / 2) keepHeapTight(this.#records > manyBytes);
  }

  /** If not, further canvases go to the engine, which has bounds of its own. */
  get hasRoom(): boolean {
    return this.#records < this.#memoryBytes / 4;
  }

  /** If not, a run is closed as soon as it has taken its turn. */
  get mayStayOpen(): boolean {
    return this.opened < this.#memoryBytes / 24;
  }
}
