// Describes the autoscaler's decisions for a WorkerPool in words: the number of pods, and the reason for it.
import { scalingDecisionReasons } from '#core/resources/reasons.ts';
import type { ScalingDecision } from '#core/resources/worker-pool/scaling-decision.ts';
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';

const reasons: Readonly<Record<string, string | undefined>> = scalingDecisionReasons;

/** For example, `4 pods: the work needs as many`. */
export function describeScalingDecision(
  { replicas, reason, message }: Pick<ScalingDecision, 'replicas' | 'reason' | 'message'>,
  isAdaptive = false,
): string {
  const pods = `${replicas} pod${replicas === 1 ? '' : 's'}`;
  // The adaptive policy's message already gives the reason.
  if (message !== undefined && isAdaptive) return `${pods}: ${message}.`;
  return [`${pods}: ${reasons[reason] ?? reason}`, message].filter((text) => text !== undefined).join(' ');
}

/** These reasons say why a pool has not shrunk further. The texts say why it has shrunk. */
const fallReasons: Readonly<Record<string, string | undefined>> = {
  ScaleDownDelay: 'the removed pods were not needed during scaleDownDelay',
  IdleTimeout: 'the work ended, and only the last pod stayed for idleTimeout',
  KeptWarm: 'the work ended, and only one pod stayed for the next task',
  BusyPods: 'surplus pods were removed once their tasks had ended',
  Rollout: 'surplus pods were removed as far as the rollout allowed',
};

/** The recent sizes of a pool, the newest first, each with the time and the reason of the change to it. */
export function describeResizes({
  lastDecision,
  earlierDecisions = [],
  adaptive,
}: WorkerPoolStatus): readonly { readonly at: string; readonly text: string }[] {
  if (lastDecision === undefined) return [];
  const { resize } = lastDecision;
  const sizes = [
    resize === undefined ? lastDecision : { ...resize, replicas: lastDecision.replicas },
    ...earlierDecisions,
  ];
  return sizes.map((size, index) => {
    const { at, replicas } = size;
    const fall = fallReasons[size.reason];
    if (fall === undefined) return { at, text: describeScalingDecision(size, adaptive !== undefined) };
    // Such a reason follows a rise if somebody else resized the pool, or in a status of formats up to 7.
    const message = replicas < (sizes[index + 1]?.replicas ?? 0) ? fall : 'the reason for this change is not known';
    return { at, text: describeScalingDecision({ ...size, message }, true) };
  });
}
