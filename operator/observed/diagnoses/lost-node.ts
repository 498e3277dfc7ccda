import type { ObservedCondition, Pod } from '../observed-objects.ts';

/**
 * Whether the node of a pod no longer reports to the cluster. This is derived from the pod, because the operator may
 * not read nodes. The node controller marks such a pod unready, leaves the state of its containers unchanged, and has
 * the pod evicted.
 */
export function isNodeLost({ status = {} }: Pod): boolean {
  const find = (type: string): ObservedCondition | undefined => status.conditions?.find((each) => each.type === type);
  return (
    status.phase === 'Unknown' ||
    (find('Ready')?.status === 'False' && find('ContainersReady')?.status === 'True') ||
    find('DisruptionTarget')?.reason === 'DeletionByTaintManager'
  );
}
