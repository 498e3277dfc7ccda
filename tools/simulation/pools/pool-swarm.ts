import type { Chance } from '../kernel/chance.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { drawLimits, type LimitChange } from './queue-limits.ts';

/** What the pool of a world is like; times are in milliseconds. */
export interface PoolSwarm {
  /** Slots of one pod. */
  readonly concurrency: number;
  readonly tasksPerSlot: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly scaleDownDelayMs: number;
  readonly drainMs: number;
  /** From a pod's creation until its worker runs, usually. */
  readonly startMs: number;
  readonly pollIntervalMs: number;
  /** How long a task usually takes: long ones meet pods that go. */
  readonly taskMs: number;
  /** How often its author changes the bounds. */
  readonly edits: number;
  /** Workers of version 0.1.0 take messages though their pod is to rest. */
  readonly canRest: boolean;
  /**
   * When its author applies an image with new tasks; workflows that use them come at that time, too. Absent: all images know
   * all tasks.
   */
  readonly releasesAtMs?: number | undefined;
  /** When its author pauses the pool and lets it go on; virtual time. Absent: never. */
  readonly pause?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** How long one pod stays after the last task. 0: as long as the delay. */
  readonly idleTimeoutMs: number;
  /** Absent: it starts no pod before its work is due. */
  readonly startAheadMs?: number | undefined;
  /** Another pool of the same queue, like this one: whether it gets its work before or after. Absent: there is none. */
  readonly beside?: 'Before' | 'After' | undefined;
  /** Limits of its usual queue. Absent: it has none. */
  readonly limits?: readonly LimitChange[] | undefined;
  /** The weights of its queues, the usual one first. Absent: it has no other. */
  readonly weights?: readonly number[] | undefined;
}

/** What can go wrong with pods and depths alone, and how likely it is at most at each occasion. */
export const poolOccasions: Readonly<Partial<Record<FaultKind, number>>> = {
  DepthsRefused: 1,
  TakenUnknown: 1,
  PodStartsLate: 0.5,
  PodEvicted: 0.3,
  PodVanishes: 0.2,
  DeploymentRefused: 0.5,
  PodPreempted: 0.4,
  SpotNodeLost: 0.4,
};

/** Of the pools: those whose first image does not know every task. */
const shareOfReleases = 0.15;
/** Those that are paused for a time. */
const shareOfPauses = 0.15;
/** Those beside which another pool works. */
const shareOfTwo = 0.15;
/** Those whose queue has limits. */
const shareOfLimits = 0.3;

export function drawPool(chance: Chance): PoolSwarm {
  const minReplicas = chance.pick([0, 0, 0, 1, 2]);
  const ofLimits = chance.split('limits');
  const drawn = {
    concurrency: chance.pick([1, 1, 2, 3]),
    tasksPerSlot: chance.pick([1, 1, 2]),
    minReplicas,
    maxReplicas: Math.max(1, minReplicas + chance.between(0, 4)),
    scaleDownDelayMs: chance.pick([0, 0, 1_000, 5_000, 30_000]),
    drainMs: chance.pick([1_000, 5_000, 30_000, 3_600_000]),
    startMs: chance.pick([50, 500, 3_000]),
    pollIntervalMs: chance.pick([250, 1_000, 3_000]),
    taskMs: chance.pick([20, 300, 3_000, 10_000]),
    edits: chance.pick([0, 0, 1, 3]),
    canRest: chance.split('rest').happens(0.8),
    pause: drawPause(chance.split('pause')),
    idleTimeoutMs: chance.split('idle').pick([0, 0, 0, 3_000, 40_000]),
    limits: ofLimits.happens(shareOfLimits) ? drawLimits(ofLimits) : undefined,
  };
  if (chance.split('release').happens(shareOfReleases)) return withRelease(drawn);
  const ofTwo = chance.split('beside');
  return ofTwo.happens(shareOfTwo) ? withPoolBeside(drawn, ofTwo.pick(['Before', 'After'])) : drawn;
}

function drawPause(chance: Chance): PoolSwarm['pause'] {
  if (!chance.happens(shareOfPauses)) return undefined;
  const fromMs = chance.between(0, chance.pick([1_000, 10_000]));
  return { fromMs, toMs: fromMs + chance.between(100, 40_000) };
}

/** How long it is since the last task of one of them nobody sees from outside. */
export function withPoolBeside(pool: PoolSwarm, beside: 'Before' | 'After'): PoolSwarm {
  return { ...pool, beside, idleTimeoutMs: 0 };
}

/** Pods of the first image are there when the next one comes. */
export function withRelease(pool: PoolSwarm): PoolSwarm {
  const minReplicas = Math.max(1, pool.minReplicas);
  const maxReplicas = Math.max(minReplicas, pool.maxReplicas);
  return { ...pool, minReplicas, maxReplicas, releasesAtMs: 1_000 + 2 * pool.startMs };
}
