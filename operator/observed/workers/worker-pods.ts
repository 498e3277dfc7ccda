// Combines a pool's pods with what Redis says about their workers: how many tasks each holds, and whether it is
// cordoned (takes no more tasks). Scale-in uses this to remove only idle pods.
import type { CordonablePod } from '#core/pools/scaling/scale-in.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import type { Pod } from '../observed-objects.ts';
import { isLivePod, podFactsOf } from './pod-facts.ts';

/** The annotation by which Kubernetes chooses the pods to remove: lowest number first. */
export const deletionCostAnnotation = 'controller.kubernetes.io/pod-deletion-cost';
/** The label by which a Deployment distinguishes the pods of different templates. */
export const templateLabel = 'pod-template-hash';

/**
 * A pod counts as cordoned only if its cordon lasts at least this much longer, which covers the time until it is told
 * to stop.
 */
const minCordonMs = 5_000;

/** A pod with the number of tasks that its worker has claimed. */
export interface WorkerPod extends CordonablePod {
  readonly object: Pod;
}

/** Returns the live pods among these. Undefined while it is unknown what workers have claimed. */
export function workerPodsOf(
  pods: readonly Pod[],
  { taken, cordoned, ejections }: DepthReading,
): readonly WorkerPod[] | undefined {
  if (taken === undefined) return undefined;
  const held = new Map<string, number>();
  for (const { podUid, count } of taken) held.set(podUid, (held.get(podUid) ?? 0) + count);
  const isFailing = (uid: string): boolean => (ejections?.get(uid)?.state ?? 'Readmitted') !== 'Readmitted';
  return pods.filter(isLivePod).map((object) => {
    const { uid = '', labels = {}, annotations = {} } = object.metadata;
    const { isReady, waitingReason } = podFactsOf(object);
    const cordonMs = cordoned?.get(uid) ?? 0;
    return {
      object,
      uid,
      isReady,
      cordonMs,
      template: labels[templateLabel] ?? '',
      // The worker process has exited, so nothing works on what it had claimed. The next process requeues that.
      held: waitingReason === undefined ? (held.get(uid) ?? 0) : 0,
      isCordoned: cordonMs >= minCordonMs,
      cost: costOf(annotations),
      isFailing: isFailing(uid),
    };
  });
}

/** A text that is not a number counts as 0, as in Kubernetes. */
function costOf(annotations: Readonly<Record<string, string>>): number {
  return Number(annotations[deletionCostAnnotation] ?? 0) || 0;
}
