// Runs a range of simulation seeds in parallel threads, and merges their results into one tally.
import { emptyTally, mergeTallies, type Tally } from './tally.ts';
import type { SeedJob } from './seed-job.ts';
import { runInThread, newCounter } from '../world-threads.ts';

export interface RunSeedsOptions {
  readonly from: number;
  readonly count: number;
  /** The number of threads. Default 2. */
  readonly threads?: number;
  readonly endsAtFailure?: boolean;
  /** How many of the first seeds run twice, to check that they are deterministic. Default 0. */
  readonly twice?: number;
  /** Whether Redis may lose some or all of its data in every world. */
  readonly forgets?: boolean;
  /** Whether every world has a pool. Otherwise a fraction of them has one. */
  readonly pools?: boolean;
  /** Whether busy pods are terminated all the time. Every world then has a pool. */
  readonly interrupted?: boolean;
  /** Whether a Celery client sends canvases in every world. */
  readonly canvases?: boolean;
  /** Whether canvases have `dependsOn` and nested maps. */
  readonly graphs?: boolean;
  readonly cached?: boolean;
  readonly costs?: boolean;
  readonly keys?: boolean;
  /** The number of operators that partition the namespaces. By default, one leads in all. */
  readonly operators?: number | undefined;
  readonly family?: string | undefined;
  readonly bug?: string;
  /** With `bug`: runs the worlds of that bug without planting it. Default false. */
  readonly isHealthy?: boolean;
  /** Called periodically with the tally so far. */
  readonly told?: (tally: Tally) => void;
}

/** Real time and randomness throw in the threads. */
export async function runSeeds({ threads = 2, told, ...many }: RunSeedsOptions): Promise<Tally> {
  const total = emptyTally();
  const taken = newCounter();
  const defaults = { endsAtFailure: false, twice: 0, forgets: false, pools: false, interrupted: false };
  const job: SeedJob = { ...defaults, canvases: false, graphs: false, isHealthy: false, ...many, taken };
  const work = async (): Promise<void> => {
    for await (const tally of runInThread(job)) {
      mergeTallies(total, tally);
      told?.(total);
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(threads, many.count) }, work));
  } finally {
    // If one thread has failed, this makes the others stop too.
    Atomics.store(taken, 0, many.count);
  }
  return total;
}
