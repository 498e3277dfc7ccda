// Bundles the three memory budgets that all runs of an operator share: retained results, unprocessed results, and texts
// that are being fetched or published. It also triggers garbage collection after long lists.
import { RetainedBudget, type RetainedLimits } from './retained-budget.ts';
import { SharedInboxBudget } from './inbox-budget.ts';
import { WorkBudget, type WorkLimits } from './work-budget.ts';

/** The memory limits for the runs of all connections in one operator, in characters of results. */
export interface RunMemoryLimits {
  /** For the results that runs retain. Others stay in the store until they are needed. */
  readonly held: RetainedLimits;
  /** For results that were received and not processed yet. */
  readonly seen: number;
  /** For texts that are being fetched or published. */
  readonly work: WorkLimits;
}

/** Garbage is collected after this many characters of long lists. A collection takes about ten milliseconds. */
const gcAfterLength = 3_000_000;
/** The fixed garbage of one task counts as this many characters. */
const taskOverheadLength = 8_000;

/** The memory budgets that all runs of an operator share, whatever their connection. */
export class RunsMemory {
  readonly held: RetainedBudget;
  readonly seen: SharedInboxBudget;
  readonly work: WorkBudget;

  readonly #collectGarbage: () => void;
  #lengthSinceGc = 0;

  /** The limits default to unlimited. `collectGarbage` runs the garbage collector of the process. */
  constructor({ held, seen, work }: Partial<RunMemoryLimits> = {}, collectGarbage: () => void = () => undefined) {
    this.#collectGarbage = collectGarbage;
    this.held = new RetainedBudget(held);
    this.seen = new SharedInboxBudget(seen);
    this.work = new WorkBudget(work);
  }

  /**
   * Records that parts of a long list have passed through the operator. Each leaves several garbage copies, for which
   * the process would otherwise grow.
   */
  passedThrough(parts: number, length: number): void {
    this.#lengthSinceGc += parts * taskOverheadLength + length;
    if (this.#lengthSinceGc < gcAfterLength) return;
    this.#lengthSinceGc = 0;
    this.#collectGarbage();
  }
}
