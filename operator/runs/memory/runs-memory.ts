// Bundles the three memory budgets that all runs of an operator share: retained results, unprocessed results, and texts
// that are being fetched or published. It also triggers garbage collection after long lists.
import { RetainedBudget, type HeldBounds } from './held-room.ts';
import { SharedInbox } from './inbox-room.ts';
import { WorkBudget, type WorkBounds } from './work-room.ts';

/** The memory limits for the runs of all connections in one operator, in characters of results. */
export interface MemoryBounds {
  /** For the results that runs retain. Others stay in the store until they are needed. */
  readonly held: HeldBounds;
  /** For results that were received and not processed yet. */
  readonly seen: number;
  /** For texts that are being fetched or published. */
  readonly work: WorkBounds;
}

/** Garbage is collected after this many characters of long lists. A collection takes about ten milliseconds. */
const shedAfter = 3_000_000;
/** The fixed garbage of one task counts as this many characters. */
const taskLength = 8_000;

/** The memory budgets that all runs of an operator share, whatever their connection. */
export class RunsMemory {
  readonly held: RetainedBudget;
  readonly seen: SharedInbox;
  readonly work: WorkBudget;

  readonly #shed: () => void;
  #passed = 0;

  /** The limits default to unlimited. `collectGarbage` runs the garbage collector of the process. */
  constructor({ held, seen, work }: Partial<MemoryBounds> = {}, shed: () => void = () => undefined) {
    this.#shed = shed;
    this.held = new RetainedBudget(held);
    this.seen = new SharedInbox(seen);
    this.work = new WorkBudget(work);
  }

  /**
   * Records that parts of a long list have passed through the operator. Each leaves several garbage copies, for which
   * the process would otherwise grow.
   */
  passedThrough(parts: number, length: number): void {
    this.#passed += parts * taskLength + length;
    if (this.#passed < shedAfter) return;
    this.#passed = 0;
    this.#shed();
  }
}
