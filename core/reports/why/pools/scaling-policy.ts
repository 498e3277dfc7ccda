// Part of `kubectl arpeggio why` and `doctor`: what a WorkerPool with the adaptive policy achieves, the advice to use
// that policy for a pool that starts many pods in vain, and the state of `autoscaling.windows`.
import { defaultTargetWait } from '#core/resources/worker-pool/adaptive.ts';
import { patchCommand } from '../suggested-commands.ts';
import { conditionOf, type ObservedPool, type Trouble, type Why } from '../why.ts';

const minUnusedPods = 5;
const minUnusedShare = 0.25;

/** The wait beside its target, the busy share, and the reason for the pool's size. Empty for other policies. */
export function adaptiveResults({ status }: ObservedPool): readonly Why[] {
  if (status?.adaptive === undefined) return [];
  const { targetWait, p95Wait, busyPercent = 0, obstacle } = status.adaptive;
  const size = status.lastDecision?.message;
  return [
    obstacle && `it cannot keep its targetWait of ${targetWait}: ${obstacle}`,
    p95Wait &&
      `95% of its recent tasks began within ${p95Wait} (the target is ${targetWait}), and its pods were busy ${busyPercent}% of the time`,
    size && `its size is ${status.lastDecision?.replicas}: ${size}`,
  ].flatMap((sentence) => (sentence === undefined ? [] : [{ sentence }]));
}

/** `adaptiveResults` already gives the reason for the size of its pools. */
export function describeOpenWindow({ status }: ObservedPool): readonly Why[] {
  if (status?.lastDecision?.reason !== 'Window' || status.adaptive !== undefined) return [];
  return [{ sentence: `its size is ${status.lastDecision.replicas}: ${status.lastDecision.message}` }];
}

export function windowTroubles(pool: ObservedPool): readonly Trouble[] {
  const { reason, message } = conditionOf(pool, 'ScalingLimited') ?? {};
  if (reason !== 'InvalidWindow') return [];
  const { name, namespace } = pool.metadata;
  const sentence = `WorkerPool ${name}: ${message}`;
  const command = `kubectl edit workerpools.arpeggio.dev ${name} -n ${namespace}`;
  return [{ why: { sentence, cause: 'InvalidWindow', command }, root: sentence, level: 'Warning' }];
}

/** The wait that the pool's autoscaler tolerates, if it has a target. */
export function targetWaitOf({ spec: { autoscaling } }: Pick<ObservedPool, 'spec'>): string | undefined {
  return autoscaling?.targetWait ?? (autoscaling?.policy === 'Adaptive' ? defaultTargetWait : undefined);
}

export function unusedPodTroubles({ metadata, spec: { autoscaling }, status }: ObservedPool): readonly Trouble[] {
  const { count = 0, of = 0 } = status?.unusedPods ?? {};
  if (autoscaling === undefined || autoscaling.policy === 'Adaptive') return [];
  if (count < Math.max(minUnusedPods, of * minUnusedShare)) return [];
  const sentence =
    `${count} of the last ${of} pods of WorkerPool ${metadata.name} ended without having run a task; ` +
    'autoscaling.policy: Adaptive starts no pod for a backlog that is gone before the pod is ready';
  const change = { policy: 'Adaptive', ...(autoscaling.tasksPerSlot > 1 ? { tasksPerSlot: 1 } : {}) };
  const why = {
    sentence,
    cause: 'UnusedPods',
    command: patchCommand('workerpools', metadata, { autoscaling: change }),
  } as const;
  return [{ why, root: sentence, level: 'Warning' }];
}
