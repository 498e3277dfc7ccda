// Finds a node whose kubelet keeps rejecting the pods of a WorkerPool, as NVIDIA's device plugin makes it do after a GPU
// has fallen off the bus. Each rejected pod fails at once, and the scheduler sends its replacement to the same node.
import { plainLine } from '#core/base/plain-text.ts';
import { shorten } from '#core/base/truncate.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { PodRejection } from '../../conditions/pool-ready-facts.ts';
import type { Pod } from '../observed-objects.ts';
import { isLivePod } from '../workers/pod-facts.ts';

/** Not `OutOfcpu` and the like, which come from a race with the scheduler and resolve by themselves. */
const admissionReasons: ReadonlySet<string | undefined> = new Set([
  'UnexpectedAdmissionError',
  'TopologyAffinityError',
]);
/** Rejected pods stay until they are garbage collected, so only those rejected within this time count. */
const recentMs = 60_000;
const maxErrorLength = 400;

/** Undefined once each of the `replicas` has a pod that a kubelet has admitted. */
export function findPodRejection(pods: readonly Pod[], replicas: number, nowMs: number): PodRejection | undefined {
  const rejected = pods.filter(
    (pod) => pod.status?.phase === 'Failed' && admissionReasons.has(pod.status.reason) && recentUntilMs(pod) > nowMs,
  );
  if (rejected.length === 0 || pods.filter(isAdmitted).length >= replicas) return undefined;
  const byNode = Map.groupBy(rejected, ({ spec }) => spec?.nodeName ?? '');
  // A single rejection may come from a restart of the device plugin. Sorting keeps the message the same for each pod.
  const [first] = [...byNode].filter(([, { length }]) => length > 1).sort(([one], [other]) => one.localeCompare(other));
  if (first === undefined) return undefined;
  const [node, ofNode] = first;
  const [text = ''] = ofNode.map(({ status }) => status?.message ?? status?.reason).sort();
  const error = shorten(plainLine(text.replace(/^Pod was rejected: |\.$/g, '')), maxErrorLength);
  return {
    ...reportCause('NodeRejectsPods', { node }, error),
    recheckAtMs: ofNode.reduce((earliest, pod) => Math.min(earliest, recentUntilMs(pod)), Infinity),
  };
}

/** A pod may wait long for its node, whose kubelet then sets `startTime`. That node's clock may be behind. */
function recentUntilMs({ metadata: { creationTimestamp = '' }, status }: Pod): number {
  return Math.max(Date.parse(creationTimestamp), Date.parse(status?.startTime ?? creationTimestamp)) + recentMs;
}

/** A kubelet reports containers only for a pod that it has admitted. */
function isAdmitted(pod: Pod): boolean {
  return isLivePod(pod) && pod.status?.containerStatuses !== undefined;
}
