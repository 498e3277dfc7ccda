// Interleaves the measurements of a benchmark row's sides (Arpeggio and the systems that it is compared with), so that
// only one works at a time and a machine that slows down affects all of them alike.
import { median } from './percentile.ts';

/** Values by the figure's key. */
export type Values = Readonly<Record<string, number>>;

/**
 * Runs `round` repeatedly, alternating with the other sides, at most `maxRounds` times. Resolves to the median of each
 * value.
 */
export type MeasureRounds = (round: () => Promise<Values>, maxRounds?: number) => Promise<Values>;

/** Arpeggio or a peer in one row. It prepares, calls `measureRounds` or measures only once, and cleans up. */
export interface Side {
  readonly name: string;
  readonly measure: (measureRounds: MeasureRounds) => Promise<Values>;
}

export interface RoundOptions {
  readonly rounds: number;
  /** Resolves when the previous round no longer loads the machine. */
  readonly settle: () => Promise<void>;
  readonly onRound: (side: string, values: Values) => void;
}

/**
 * Runs all sides of a row under a FIFO lock: A prepares, B prepares, then A, B, A, B, …. A side that fails does not
 * stop the others.
 */
export function runInterleaved(sides: readonly Side[], options: RoundOptions): Promise<PromiseSettledResult<Values>[]> {
  let lockTail: Promise<unknown> = Promise.resolve();
  const run = async ({ name, measure }: Side): Promise<Values> => {
    let lock = Promise.withResolvers<undefined>();
    const reacquireLock = async (): Promise<void> => {
      lock.resolve(undefined);
      lock = Promise.withResolvers();
      const before = lockTail;
      lockTail = lock.promise;
      await before;
      await options.settle();
    };
    const measureRounds: MeasureRounds = async (round, maxRounds = Infinity) => {
      const all: Values[] = [];
      while (all.length < Math.min(maxRounds, options.rounds)) {
        await reacquireLock();
        const values = await round();
        options.onRound(name, values);
        all.push(values);
      }
      return mediansOf(all);
    };
    try {
      await reacquireLock();
      return await measure(measureRounds);
    } finally {
      lock.resolve(undefined);
    }
  };
  return Promise.allSettled(sides.map(run));
}

/** A round without a finite value makes the median NaN, so that the other rounds do not hide it. */
function mediansOf(rounds: readonly Values[]): Values {
  const keys = new Set(rounds.flatMap((values) => Object.keys(values)));
  return Object.fromEntries(
    [...keys].map((key) => {
      const samples = rounds.map((values) => values[key] ?? Number.NaN);
      return [key, samples.every(Number.isFinite) ? median(samples) : Number.NaN];
    }),
  );
}
