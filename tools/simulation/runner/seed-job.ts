// The job of one simulation thread: it claims the next seed of a range from a shared counter and runs it, until none is
// left. Also translates the flags of a run into the options of its worlds.
import { defined } from '#core/base/defined.ts';
import { families } from '../world-config/families.ts';
import { withGraphs } from '../world-config/graphs.ts';
import { addToTally, emptyTally, type Tally } from './tally.ts';
import { runSeed, type SeedOptions } from './run-seed.ts';
import { withInterruptions } from '../pools/interruptions.ts';
import { plantedBugs } from '../bugs/planted-bugs.ts';
import { withCachedCanvases } from '../canvas/random-cache.ts';

/** The job that all threads share. */
export interface SeedJob {
  readonly from: number;
  readonly count: number;
  /** A counter in shared memory: how many seeds have been claimed. To stop the threads, set it to `count`. */
  readonly taken: Int32Array;
  /** Whether to stop at the first failure. */
  readonly endsAtFailure: boolean;
  /** How many of the first seeds run twice. Both runs must give the same hash. */
  readonly twice: number;
  /** Whether Redis may lose data. */
  readonly forgets: boolean;
  /** Whether every world has a pool. */
  readonly pools: boolean;
  /** Whether busy pods are terminated all the time. */
  readonly interrupted: boolean;
  /** Whether a Celery client sends canvases in every world. */
  readonly canvases: boolean;
  /** Whether canvases have `dependsOn` and nested maps. */
  readonly graphs: boolean;
  /** Whether Workflows share a canvas whose tasks have `cache`. */
  readonly cached?: boolean;
  /** Whether the worlds test cost accounting. */
  readonly costs?: boolean;
  /** Whether the queue of a pool is keyed. */
  readonly keys?: boolean;
  /** The number of operators that partition the namespaces. By default, one leads in all. */
  readonly operators?: number | undefined;
  /** Name of a family of worlds. */
  readonly family?: string | undefined;
  /** Name of a planted bug. */
  readonly bug?: string | undefined;
  /** Whether to run the worlds of the bug without planting it. */
  readonly isHealthy: boolean;
}

/** A thread reports its progress after this many seeds. */
const seedsPerReport = 100;

/** Runs this thread's part of the seeds. Resolves to the results since its last call of `report`. */
export async function runSeedJob(job: SeedJob, report: (tally: Tally) => void): Promise<Tally> {
  const options = optionsOf(job);
  const take = (): number => Atomics.add(job.taken, 0, 1);
  let tally = emptyTally();
  for (let nth = take(); nth < job.count; nth = take()) {
    const seed = job.from + nth;
    const result = await runSeed(seed, options);
    addToTally(tally, result);
    if (nth < job.twice && (await runSeed(seed, options)).hash !== result.hash) {
      tally.failures.push({ seed, violation: 'two runs of the seed went different ways', faults: [] });
    }
    if (tally.failures.length > 0 && job.endsAtFailure) Atomics.store(job.taken, 0, job.count);
    if (tally.seeds < seedsPerReport) continue;
    report(tally);
    tally = emptyTally();
  }
  return tally;
}

/** Selects the worlds that the seeds generate. Default: worlds of all kinds, without a planted bug. */
export type WorldKind = Partial<
  Pick<
    SeedJob,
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
  ports: undefined,
  asked: undefined,
  reader: undefined,
  kube: undefined,
  lease: undefined,
  spoil: undefined,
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
