// Concentrates a few kinds of faults in the seconds in which a Celery client's canvases run. A worker-driven run is so
// short that faults at random times would rarely hit one.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { FaultKind } from '../kernel/faults.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { neverMs, type SentSwarmConfig } from './sent-canvas-config.ts';

/** The fraction of the worlds with sent canvases that get such faults. */
export const targetedFraction = 0.4;

const strengths = {
  OperatorCrash: 2,
  OperatorPause: 2,
  TwoLeaders: 3,
  AnswerLost: 0.05,
  RequestLost: 0.05,
  RedisRestart: 2,
  RedisFull: 2,
  RedisWiped: 1,
  RedisFailover: 2,
  RedisTailLost: 2,
  Slow: 0.05,
  WorkerDiesBeforeResult: 0.08,
  WorkerDiesBeforeAck: 0.2,
  MessageVanishes: 0.3,
  MessageRepeated: 0.3,
} as const satisfies Partial<Record<FaultKind, number>>;

export type TargetedFaultKind = keyof typeof strengths;

export function drawTargetedKinds(chance: SeededRandom): readonly TargetedFaultKind[] {
  return Array.from({ length: chance.between(1, 3) }, () => chance.pick(Object.keys(strengths) as TargetedFaultKind[]));
}

/** Replaces all faults of a world by these. */
export function withTargetedFaults(drawn: SwarmConfig, kinds: readonly TargetedFaultKind[]): SwarmConfig {
  return {
    ...drawn,
    strengths: new Map(kinds.map((kind) => [kind, strengths[kind]])),
    scheduledFaultsFromMs: 700,
    faultsEndMs: 6_000,
    taskMs: 300,
    operators: 2,
  };
}

/** Options for worlds in which workers drive four canvases under these faults. */
export function drivenWorlds(kinds: readonly TargetedFaultKind[], change: Partial<SentSwarmConfig> = {}) {
  const usual = {
    canvases: 4,
    workflowAfterMs: neverMs,
    maxRunning: undefined,
    hasUntriedImage: false,
    oneTripSteps: 0,
  };
  return {
    canvasesSent: true,
    kinds: [],
    swarm: (drawn: SwarmConfig) =>
      withTargetedFaults({ ...drawn, isCelery: false, sent: { ...drawn.sent!, ...usual, ...change } }, kinds),
  };
}
