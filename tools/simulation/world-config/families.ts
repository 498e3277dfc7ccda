// Defines the families of simulated worlds. A family is built to exercise one invariant that random worlds rarely
// reach.
import type { Canvas, Task } from '../canvas/canvas.ts';
import { smallWorld } from '../runner/exhaustive.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { withLongLists } from './long-lists.ts';
import type { InvariantName } from '../oracle/invariants.ts';
import { withCompetingPool, withNewTasksRollout, type PoolSwarmConfig } from '../pools/pool-config.ts';
import { withAppliedReleases } from '../pools/pool-bugs.ts';
import { immutableChain } from '../bugs/recovery-bugs.ts';
import { withLongApiOutage } from './with-long-api-outage.ts';
import { withJumpingRedis, withWrongClocks } from './with-wrong-clocks.ts';
import type { WrongVoter } from '../kernel/wrong-clocks.ts';
import type { SeedOptions } from '../runner/run-seed.ts';
import type { SwarmConfig } from './swarm-config.ts';
import { withComposedCanvases } from '../canvas/random-loops.ts';

/** A family: its invariant, and the options that generate its worlds. */
export interface Family {
  readonly promise: InvariantName;
  /** A planted bug that breaks the invariant in these worlds. */
  readonly bug: string;
  readonly options: SeedOptions;
}

/** The virtual time at which the test of a pool begins. */
const testedAtMs = 25_000;

/** The families by name, as `npm run simulate -- --family NAME` takes it. */
export const families: Readonly<Record<string, Family>> = {
  newImage: { promise: 'P26', bug: 'newTasksFail', options: withPool([immutableChain(3)], withLateRollout) },
  appliedReleases: { promise: 'P26', bug: 'startsOnOlderPods', options: withAppliedReleases },
  pausedPool: { promise: 'P29', bug: 'pausedPoolWorks', options: withPool([burstOf(10)], pausedWhileBusy) },
  twoPools: { promise: 'P30', bug: 'blindToPreference', options: withPool([burstOf(6)], withSecondPool) },
  longLists: { promise: 'P4', bug: 'rangeRepeats', options: withLongLists },
  limitedRuns: { promise: 'P16', bug: 'permitsUncounted', options: { swarm: withRunLimit } },
  loops: { promise: 'P4', bug: 'changesSignal', options: { swarm: withComposedCanvases } },
  loopsWithLosses: { promise: 'P4', bug: 'changesSignal', options: { forgets: true, swarm: withComposedCanvases } },
  apiAway: { promise: 'P1', bug: 'needsApiServer', options: withLongApiOutage({ flushesRedis: false }) },
  apiAwayWithLoss: { promise: 'P9', bug: 'trustsFenceNumbers', options: withLongApiOutage({ flushesRedis: true }) },
  wrongRedisClock: { promise: 'P32', bug: 'trustsRedisClock', options: wrongClocksWith('Redis') },
  wrongOperatorClocks: { promise: 'P2', bug: 'followsClockJumps', options: wrongClocksWith('Operators') },
  wrongApiClock: { promise: 'P15', bug: 'earlyTimer', options: wrongClocksWith('ApiServer') },
  jumpingRedis: { promise: 'P15', bug: 'trustsRedisClock', options: withJumpingRedis() },
  wipedRedis: {
    promise: 'P33',
    bug: 'beginsAnew',
    options: smallWorld(immutableChain(8), {
      taskMs: 6_000,
      faultsEndMs: 60_000,
      operators: 3,
      hasNoCheckpoints: false,
      strengths: new Map<FaultKind, number>([
        ['RedisWiped', 6],
        ['RedisFailover', 3],
        ['OperatorCrash', 6],
        ['WatchLag', 0.3],
      ]),
    }),
  },
};

function wrongClocksWith(voter: WrongVoter): SeedOptions {
  return { swarm: withWrongClocks({ voter, workers: true }) };
}

/**
 * Faults are drawn as in any world but end early, so that their allowances have expired when the test of the pool
 * begins.
 */
function withPool(canvases: readonly Canvas[], change: (pool: PoolSwarmConfig) => PoolSwarmConfig): SeedOptions {
  const plain = { edits: 0, limits: undefined, pause: undefined, beside: undefined, rolloutAtMs: undefined };
  const swarm = (drawn: SwarmConfig): SwarmConfig => ({
    ...drawn,
    deletes: 0,
    cancels: 0,
    deadlines: 0,
    suspends: 0,
    faultsEndMs: 1_000,
    taskMs: 3_000,
    hasLease: false,
    pool: drawn.pool && change({ ...drawn.pool, ...plain, weights: undefined, pollIntervalMs: 1_000 }),
  });
  return { pools: true, canvases, swarm };
}

/** Six Workflows compete for one or two permits, under the faults that the seed has drawn. */
function withRunLimit(drawn: SwarmConfig): SwarmConfig {
  const size = { ...drawn.size, tasks: Math.min(drawn.size.tasks, 4), wide: 0 };
  const edits = { deletes: 0.15, cancels: 0.15, retries: 0.6 };
  const maxRunning = drawn.workers === 3 ? 2 : 1;
  return { ...drawn, ...edits, size, maxRunning, workflows: 6, crowd: undefined, taskMs: Math.max(drawn.taskMs, 300) };
}

/** The Workflows are submitted together with the new image. */
function withLateRollout(pool: PoolSwarmConfig): PoolSwarmConfig {
  return { ...withNewTasksRollout(pool), rolloutAtMs: testedAtMs };
}

/** The pause comes while pods run tasks and more wait. */
function pausedWhileBusy(pool: PoolSwarmConfig): PoolSwarmConfig {
  const small = { minReplicas: 1, maxReplicas: 2, concurrency: 1 };
  return { ...pool, ...small, pause: { fromMs: testedAtMs + 2_000, toMs: testedAtMs + 17_000 } };
}

/** The work is too much for the preferred pool in some worlds, and not in others. */
function withSecondPool(pool: PoolSwarmConfig): PoolSwarmConfig {
  return withCompetingPool({ ...pool, minReplicas: 0 }, pool.startMs === 500 ? 'Before' : 'After');
}

function burstOf(tasks: number): Canvas {
  const noHandlers = { link: [], linkError: [] };
  const call = { ...noHandlers, args: [], kwargs: '{}', immutable: false, countdownMs: testedAtMs };
  const each: Task = { ...call, kind: 'task', task: 't1', outcomes: ['succeeds'], result: '1' };
  return { root: { ...noHandlers, kind: 'map', over: tasks, each }, finally: [] };
}
