// Draws the random configuration of the WorkerPool in a simulated world: its size and delays, the user's edits, and the
// faults that affect pods.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { drawLimits, type LimitChange } from './queue-limits.ts';

/** Times are in milliseconds. */
export interface PoolSwarmConfig {
  /** Slots of one pod. */
  readonly concurrency: number;
  readonly tasksPerSlot: number;
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly scaleDownDelayMs: number;
  readonly drainMs: number;
  /** The typical time from the creation of a pod until its worker runs. */
  readonly startMs: number;
  readonly pollIntervalMs: number;
  /** The typical duration of a task. Long tasks are still running when pods are removed. */
  readonly taskMs: number;
  /** How often the user changes the replica limits. */
  readonly edits: number;
  /**
   * When the user applies an image with new tasks, and submits the Workflows that use them. If absent, all images have
   * all tasks.
   */
  readonly rolloutAtMs?: number | undefined;
  /** When the user releases new images, while applying the Workflows with kubectl. */
  readonly appliedReleasesAtMs?: readonly number[] | undefined;
  /** The virtual times at which the user pauses and resumes the pool. If absent, it is never paused. */
  readonly pause?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The virtual times between which the user sets `replicas: 0`. Unlike a pause, that stops busy pods. */
  readonly scaledToZero?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** How long one pod stays after the last task. With 0, only the scale-down delay applies. */
  readonly idleTimeoutMs: number;
  /** If absent, it starts no pod before its work is due. */
  readonly startAheadMs?: number | undefined;
  /** If set, it has the adaptive policy with this `targetWait`. */
  readonly adaptiveWaitMs?: number | undefined;
  /** If set, a second, equal pool serves the same queue, and gets its work before or after this one. */
  readonly beside?: 'Before' | 'After' | undefined;
  /** The limits of its default queue over time, if it has any. */
  readonly limits?: readonly LimitChange[] | undefined;
  /** The weights of its queues, the default one first. If absent, it has only that one. */
  readonly weights?: readonly number[] | undefined;
}

/** The faults that affect only pods and depth readings, with the maximum probability of each per occasion. */
export const poolFaultProbabilities: Readonly<Partial<Record<FaultKind, number>>> = {
  DepthsRefused: 1,
  TakenUnknown: 1,
  PodStartsLate: 0.5,
  PodEvicted: 0.3,
  PodVanishes: 0.2,
  DeploymentRefused: 0.5,
  PodPreempted: 0.4,
  SpotNodeLost: 0.4,
};

/** The fraction of pools whose first image lacks some tasks. */
const fractionWithNewTasks = 0.15;
/** The fraction that is paused for a time. */
const fractionWithPause = 0.15;
/** The fraction that shares its queue with a second pool. */
const fractionWithSecondPool = 0.15;
/** The fraction whose queue has limits. */
const fractionWithLimits = 0.3;

export function drawPool(chance: SeededRandom): PoolSwarmConfig {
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
    pause: drawPause(chance.split('pause')),
    idleTimeoutMs: chance.split('idle').pick([0, 0, 0, 3_000, 40_000]),
    limits: ofLimits.happens(fractionWithLimits) ? drawLimits(ofLimits) : undefined,
  };
  if (chance.split('release').happens(fractionWithNewTasks)) return withNewTasksRollout(drawn);
  const ofTwo = chance.split('beside');
  return ofTwo.happens(fractionWithSecondPool) ? withCompetingPool(drawn, ofTwo.pick(['Before', 'After'])) : drawn;
}

function drawPause(chance: SeededRandom): PoolSwarmConfig['pause'] {
  if (!chance.happens(fractionWithPause)) return undefined;
  const fromMs = chance.between(0, chance.pick([1_000, 10_000]));
  return { fromMs, toMs: fromMs + chance.between(100, 40_000) };
}

/**
 * Adds a second pool. It disables `idleTimeout`, because the checker cannot see when each of the two last had a task.
 */
export function withCompetingPool(pool: PoolSwarmConfig, beside: 'Before' | 'After'): PoolSwarmConfig {
  return { ...pool, beside, idleTimeoutMs: 0 };
}

/** The adaptive policy takes no `tasksPerSlot`. */
export function withAdaptivePolicy(pool: PoolSwarmConfig, adaptiveWaitMs: number): PoolSwarmConfig {
  return { ...pool, tasksPerSlot: 1, adaptiveWaitMs };
}

/** Adds a rollout of new tasks, and makes sure that pods of the first image are running when it begins. */
export function withNewTasksRollout(pool: PoolSwarmConfig): PoolSwarmConfig {
  const minReplicas = Math.max(1, pool.minReplicas);
  const maxReplicas = Math.max(minReplicas, pool.maxReplicas);
  return { ...pool, minReplicas, maxReplicas, rolloutAtMs: 1_000 + 2 * pool.startMs };
}
