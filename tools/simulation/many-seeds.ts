import { emptyTally, merge, type Tally } from './report.ts';
import type { SeedShare } from './seed-share.ts';
import { inThread, newCounter } from './world-threads.ts';

export interface ManySeeds {
  readonly from: number;
  readonly count: number;
  /** Threads that share the seeds. Default 2. */
  readonly threads?: number;
  readonly endsAtFailure?: boolean;
  /** So many of the first seeds run twice. Default 0. */
  readonly twice?: number;
  /** Redis may forget, in part or wholly. */
  readonly forgets?: boolean;
  /** Every world has a pool; else a share of them has. */
  readonly pools?: boolean;
  /** Busy pods have to go all the time; every world has a pool then. */
  readonly interrupted?: boolean;
  /** A Celery client sends canvases in every world. */
  readonly canvases?: boolean;
  /** Canvases have `dependsOn` and maps within maps. */
  readonly graphs?: boolean;
  readonly cached?: boolean;
  readonly costs?: boolean;
  readonly keys?: boolean;
  /** So many operators divide the namespaces. Default: one leads in all. */
  readonly operators?: number | undefined;
  readonly family?: string | undefined;
  readonly bug?: string;
  /** With `bug`: the same worlds without it. Default no. */
  readonly isHealthy?: boolean;
  /** Told now and then how far it is. */
  readonly told?: (tally: Tally) => void;
}

/** Runs many seeds in threads of their own, in which real time and chance are trapped. */
export async function runSeeds({ threads = 2, told, ...many }: ManySeeds): Promise<Tally> {
  const whole = emptyTally();
  const taken = newCounter();
  const usual = { endsAtFailure: false, twice: 0, forgets: false, pools: false, interrupted: false };
  const share: SeedShare = { ...usual, canvases: false, graphs: false, isHealthy: false, ...many, taken };
  const work = async (): Promise<void> => {
    for await (const tally of inThread(share)) {
      merge(whole, tally);
      told?.(whole);
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(threads, many.count) }, work));
  } finally {
    // If a thread fell over, the others end too.
    Atomics.store(taken, 0, many.count);
  }
  return whole;
}
