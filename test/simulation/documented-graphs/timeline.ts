import { setImmediate as turnOfLoop } from 'node:timers/promises';

/** Of the steps that are possible at one moment, these kinds go first unless an `Order` says otherwise. */
const usualRanks = { end: 1, begin: 2, fail: 2.2, ask: 3, send: 3.5 };

/** The rank of a step among those of the same moment; the lowest goes first. Undefined leaves the usual one. */
export type Order = (step: Step) => number | undefined;

export interface Step {
  readonly atMs: number;
  readonly kind: keyof typeof usualRanks;
  readonly path: string;
  /** The place of the item in each map around the element. */
  readonly items: readonly number[];
  readonly attempt: number | undefined;
}

interface Wait extends Step {
  readonly isOver: () => boolean;
  readonly resolve: () => void;
}

/** The clock of the model. It takes one step at a time, and moves on when no step is possible. */
export class Timeline {
  nowMs: number;
  /** The steps that were possible together with another. The manual leaves their order open. */
  readonly ties: Step[] = [];
  readonly #waits = new Set<Wait>();
  readonly #order: Order;

  constructor(startMs: number, order: Order) {
    this.nowMs = startMs;
    this.#order = order;
  }

  /** Resolves at the time of the step, or earlier when `isOver` holds. */
  wait(step: Step, isOver: () => boolean = () => false): Promise<void> {
    return new Promise((resolve) => this.#waits.add({ ...step, isOver, resolve }));
  }

  /** Resolves when nothing waits any more. */
  async run(): Promise<void> {
    await turnOfLoop();
    while (this.#waits.size > 0) {
      const possible = [...this.#waits].filter(({ atMs, isOver }) => atMs <= this.nowMs || isOver());
      if (possible.length > 0) this.#takeOneOf(possible);
      else this.nowMs = Math.min(...[...this.#waits].map(({ atMs }) => atMs));
      if (this.nowMs === Infinity) throw new Error('the model waits for ever');
      await turnOfLoop();
    }
  }

  #takeOneOf(possible: readonly Wait[]): void {
    const steps = possible.map(({ kind, path, items, attempt }) => ({ kind, path, items, attempt, atMs: this.nowMs }));
    const ranks = steps.map((step) => this.#order(step) ?? usualRanks[step.kind]);
    const first = ranks.indexOf(Math.min(...ranks));
    if (possible.length > 1) this.ties.push(steps[first]!);
    this.#waits.delete(possible[first]!);
    possible[first]!.resolve();
  }
}
