// Detects whether Kueue, the Kubernetes job queueing system, manages the pods of a WorkerPool. The Deployment's rollout
// strategy depends on that.
import type { Deployment, Pod } from './observed-objects.ts';

export const kueueQueueLabel = 'kueue.x-k8s.io/queue-name';
const kueueLabels = [kueueQueueLabel, 'kueue.x-k8s.io/managed'];

/**
 * The pool need not have the label itself: a LocalQueue named `default` takes all pods that name no queue. Kueue's
 * webhooks then label the template, or only the pods.
 */
export function isUnderKueue(deployment: Deployment | undefined, pods: readonly Pod[]): boolean {
  return [deployment?.spec?.template, ...pods].some((each) =>
    kueueLabels.some((label) => each?.metadata?.labels?.[label] !== undefined),
  );
}
