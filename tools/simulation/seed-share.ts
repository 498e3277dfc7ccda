import { defined } from '#core/base/defined.ts';
import { families } from './families.ts';
import { withGraphs } from './graphs.ts';
import { count, emptyTally, type Tally } from './report.ts';
import { runSeed, type SeedOptions } from './seed-run.ts';
import { withInterruptions } from './pools/interruptions.ts';
import { plantedBugs } from './planted-bugs.ts';
import { withCachedCanvases } from './canvas/random-cache.ts';

/** What the threads are to do together. Each takes the next seed that nobody has taken. */
export interface SeedShare {
  readonly from: number;
  readonly count: number;
  /** One number in shared memory: how many seeds were taken. To end the work, set it to `count`. */
  readonly taken: Int32Array;
  /** Ends at the first failure. */
  readonly endsAtFailure: boolean;
  /** So many of the first seeds run twice: both runs must give one hash. */
  readonly twice: number;
  /** Redis may forget. */
  readonly forgets: boolean;
  /** Every world has a pool. */
  readonly pools: boolean;
  /** Busy pods have to go all the time. */
  readonly interrupted: boolean;
  /** A Celery client sends canvases in every world. */
  readonly canvases: boolean;
  /** Canvases have `dependsOn` and maps within maps. */
  readonly graphs: boolean;
  /** Workflows share a canvas whose tasks have `cache`. */
  readonly cached?: boolean;
  /** Pods run drawn tasks, and their costs are booked. */
  readonly costs?: boolean;
  /** The queue of a pool has rules by key. */
  readonly keys?: boolean;
  /** So many operators divide the namespaces. Default: one leads in all. */
  readonly operators?: number | undefined;
  /** Name of a family of worlds. */
  readonly family?: string | undefined;
  /** Name of a planted bug. */
  readonly bug?: string | undefined;
  /** The worlds that show the bug, without it. */
  readonly isHealthy: boolean;
}

/** After so many seeds a thread tells how far it is. */
const tellEvery = 100;

/** Runs this thread's part of the seeds. Resolves to what it has found since it last called `tell`. */
export async function runShare(share: SeedShare, tell: (tally: Tally) => void): Promise<Tally> {
  const options = optionsOf(share);
  const take = (): number => Atomics.add(share.taken, 0, 1);
  let tally = emptyTally();
  for (let nth = take(); nth < share.count; nth = take()) {
    const seed = share.from + nth;
    const result = await runSeed(seed, options);
    count(tally, result);
    if (nth < share.twice && (await runSeed(seed, options)).hash !== result.hash) {
      tally.failures.push({ seed, violation: 'two runs of the seed went different ways', faults: [] });
    }
    if (tally.failures.length > 0 && share.endsAtFailure) Atomics.store(share.taken, 0, share.count);
    if (tally.seeds < tellEvery) continue;
    tell(tally);
    tally = emptyTally();
  }
  return tally;
}

/** Which worlds the seeds stand for. Default: worlds of all kinds, without a planted bug. */
export type WorldKind = Partial<
  Pick<
    SeedShare,
    | 'bug'
    | 'isHealthy'
    | 'forgets'
    | 'pools'
    | 'interrupted'
    | 'canvases'
    | 'graphs'
    | 'cached'
    | 'costs'
    | 'keys'
    | 'operators'
    | 'family'
  > &
    Pick<SeedOptions, 'variant'>
>;

const withoutBugs: SeedOptions = {
  ...{ ports: undefined, asked: undefined, reader: undefined, shelves: undefined },
  ...{ kube: undefined, lease: undefined, spoil: undefined },
};

/** With both, the bug is planted in the worlds of the family. */
function namedOptions({ bug = '', family = '' }: WorldKind): SeedOptions {
  return { ...plantedBugs[bug]?.options, ...families[family]?.options };
}

export function optionsOf(kind: WorldKind): SeedOptions {
  const { isHealthy, forgets = false, pools, interrupted, canvases, graphs, operators } = kind;
  return {
    ...defined({ operators, costs: kind.costs, keys: kind.keys, variant: kind.variant }),
    ...namedOptions(kind),
    ...(isHealthy ? withoutBugs : {}),
    forgets,
    ...(pools ? { pools: true } : {}),
    ...(canvases ? { canvasesSent: true } : {}),
    ...(graphs ? { swarm: withGraphs } : {}),
    ...(kind.cached ? { swarm: withCachedCanvases } : {}),
    ...(interrupted ? { pools: true, swarm: withInterruptions } : {}),
  };
}
