// Computes the `ScalingLimited` condition of a WorkerPool from the autoscaler's decision.
import type { ScalingLimit, ScalingSpec, ScalingVerdict, WindowState } from '#core/pools/scaling/decide-replicas.ts';
import type { ScalerIdentity } from '#core/pools/scaling/other-scaler.ts';
import type { ScaleInWait } from '#core/pools/scaling/scale-in.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { Verdict } from './condition-list.ts';

export interface ScalingFacts {
  readonly verdict: Pick<ScalingVerdict, 'limit' | 'reason' | 'replicas'>;
  readonly spec: ScalingSpec;
  /** Why the pool still has more pods than it needs. */
  readonly waitsFor?: ScaleInWait;
  readonly otherScaler?: ScalerIdentity;
}

const messages: Readonly<Record<ScalingLimit, (facts: ScalingFacts) => string>> = {
  WithinBounds: describeWithinLimits,
  TooManyReplicas: ({ spec }) =>
    `the load needs more pods than maxReplicas, which is ${formatReplicaLimit(spec, 'maxReplicas')}`,
  TooFewReplicas: ({ spec }) =>
    windowsOf(spec)?.raisedBy ??
    `the load needs fewer pods than minReplicas, which is ${formatReplicaLimit(spec, 'minReplicas')}`,
  NotAutoscaled: ({ verdict }) => `the number of pods is fixed at ${String(verdict.replicas)}`,
  UnknownDepth: ({ verdict }) =>
    `the depth of a queue is not known; the number of pods is held at ${String(verdict.replicas)} or more`,
};

const statuses: Readonly<Record<ScalingLimit, Verdict['status']>> = {
  WithinBounds: 'False',
  TooManyReplicas: 'True',
  TooFewReplicas: 'True',
  NotAutoscaled: 'False',
  UnknownDepth: 'Unknown',
};

/** Returns whether a limit of the spec or another scaler keeps the number of pods from matching the demand. */
export function judgeScalingLimited(facts: ScalingFacts): Verdict {
  if (facts.otherScaler !== undefined) {
    const { kind, name } = facts.otherScaler;
    return {
      type: 'ScalingLimited',
      status: 'True',
      reason: 'OtherScaler',
      ...reportCause('OtherScaler', { kind, name }),
    };
  }
  const { limit } = facts.verdict;
  const problem = windowsOf(facts.spec)?.problem;
  // No window matters while the pool is at its maximum.
  if (problem !== undefined && limit !== 'TooManyReplicas')
    return {
      type: 'ScalingLimited',
      status: 'True',
      reason: 'InvalidWindow',
      message: `a window stays closed: ${problem}`,
    };
  return { type: 'ScalingLimited', status: statuses[limit], reason: limit, message: messages[limit](facts) };
}

function describeWithinLimits({ verdict, waitsFor }: ScalingFacts): string {
  if (waitsFor === 'BusyPods')
    return (
      'the load needs fewer pods; the surplus pods accept no new tasks, and are removed when their running tasks ' +
      'have finished'
    );
  if (waitsFor === 'Rollout')
    return 'the load needs fewer pods; the surplus pods are removed when the rollout has finished';
  if (verdict.reason === 'ScaleDownDelay')
    return 'the load needs fewer pods; the surplus pods are removed after scaleDownDelay';
  return 'the number of pods matches the load';
}

function windowsOf(spec: ScalingSpec): WindowState | undefined {
  return spec.kind === 'Auto' ? spec.windows : undefined;
}

function formatReplicaLimit(spec: ScalingSpec, limitName: 'minReplicas' | 'maxReplicas'): string {
  return spec.kind === 'Auto' ? String(spec[limitName]) : '';
}
