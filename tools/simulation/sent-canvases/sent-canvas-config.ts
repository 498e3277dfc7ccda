// Draws the configuration of a simulated world in which a Celery client sends canvases, instead of a user submitting
// Workflows.
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import { EngineCapacity } from '#operator/worker-driven-runs/engine-capacity.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { FaultKind } from '../kernel/faults.ts';
import { epochMs } from '../kernel/timeline.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import type { FixedCanvas } from './fixed-canvases.ts';

export interface SentSwarmConfig {
  readonly canvases: number;
  /** `canvases.workflowAfter` of the TaskQueue. If undefined, each canvas gets its Workflow immediately. */
  readonly workflowAfterMs: number | undefined;
  readonly maxRunning: number | undefined;
  /** Replaces the product's default limit on live Workflows, which no world would reach. */
  readonly defaultMaxRunning?: number;
  /** The engine has no capacity until this virtual time, so small canvases that need it wait in the backlog. */
  readonly engineFullUntilMs: number;
  /** Whether the pool's status lacks `continuesCanvases`. The engine then drives all canvases. */
  readonly hasUntriedImage: boolean;
  /** The probability that a worker ends a step with one script where it can. */
  readonly oneTripSteps: number;
  /** The probability that a task has a callback, and separately that it has an errback. */
  readonly handlers: number;
  /** Whether the canvases are sent together and have wide groups, so that they exceed the backpressure limit. */
  readonly isBurst: boolean;
  /** The probability that a task raises Celery's Retry. */
  readonly retries: number;
  /** If set, the client sends these instead of random canvases. */
  readonly written?: readonly FixedCanvas[];
  /** Whether canvases with client ids come from `arpeggio_celery`. Default: half of them do. */
  readonly asCelery?: boolean;
  /** This and the following fields are probabilities for each canvas. */
  readonly direct: number;
  readonly clientIds: number;
  readonly failures: number;
  readonly cancels: number;
  readonly promotions: number;
}

interface BaseConfig {
  readonly strengths: Map<FaultKind, number>;
  readonly faultsEndMs: number;
}

/** A time that no task of a world takes, whatever goes wrong. */
export const neverMs = 24 * 3_600_000;

/** Lowers limits of the product that no world would reach. The function that it returns restores them. */
export function lowerProductLimits(sent: SentSwarmConfig | undefined): () => void {
  const { defaultMaxRunning, engineFullUntilMs = 0 } = sent ?? {};
  const restoreMaxRunning = patchMethod(
    canvasDefaults as { maxRunning: number },
    'maxRunning',
    (real) => defaultMaxRunning ?? real,
  );
  const restoreCapacity = patchMethod(
    EngineCapacity.prototype,
    'admit',
    (admit) =>
      function (this: EngineCapacity, entry, nowMs, isFull) {
        return nowMs >= epochMs + engineFullUntilMs && admit.call(this, entry, nowMs, isFull);
      },
  );
  return () => {
    restoreMaxRunning();
    restoreCapacity();
  };
}

/**
 * Keeps the faults, workers and servers of a world, and replaces the user's Workflows by a Celery client's canvases.
 */
export function withSentCanvases<Config extends BaseConfig>(chance: SeededRandom, drawn: Config): Config {
  const sent: SentSwarmConfig = {
    canvases: chance.between(1, 4),
    workflowAfterMs: chance.happens(0.15) ? undefined : chance.pick([1_000, 1_000, 5_000, neverMs, neverMs]),
    maxRunning: chance.pick([1, 100, 100]),
    engineFullUntilMs: chance.pick([0, 0, 4_000]),
    hasUntriedImage: chance.happens(0.1),
    handlers: chance.pick([0, 0.3]),
    direct: chance.pick([0, 0.5, 1]),
    clientIds: chance.pick([0, 0.5, 1]),
    failures: chance.pick([0, 0.3]),
    cancels: chance.pick([0, 0, 0.4]),
    promotions: chance.pick([0, 0.5]),
    retries: chance.pick([0, 0.2]),
    isBurst: false,
    ...(chance.happens(0.85) && { maxRunning: undefined }),
    ...(chance.happens(0.1) && { isBurst: true, canvases: 4, maxRunning: undefined }),
    ...(chance.happens(0.12) && {
      defaultMaxRunning: 1,
      canvases: 4,
      maxRunning: undefined,
      workflowAfterMs: undefined,
    }),
    oneTripSteps: chance.split('one-trip steps').pick([0, 0.5, 1]),
  };
  // A greedy task fails permanently, and long outages of the broker are checked in other worlds.
  for (const kind of ['TaskGreedy', 'BrokerAway'] as const) drawn.strengths.delete(kind);
  const plain = { pool: undefined, escalation: undefined, crowd: undefined, reports: false, queueComesLate: false };
  return { ...drawn, ...plain, sent, workflows: 0, faultsEndMs: Math.min(drawn.faultsEndMs, 10_000) };
}
