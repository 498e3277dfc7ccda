// Classifies from a pod's status whether its worker was stopped deliberately or died. That decides whether the tasks
// that it held may be to blame.
import type { WorkerEnd } from '#io/brokers/broker.ts';
import type { ContainerStatus, Pod, TerminatedState } from '../observed-objects.ts';
import { workerContainerOf } from '../workers/pod-facts.ts';

/** Exit codes of processes that were told to stop, or were killed after their grace period. */
export const stopExitCodes: ReadonlySet<number> = new Set([0, 137, 143]);

/**
 * How the last worker of a pod ended, for a pod or worker that no longer runs.
 *
 * `Stopped`: the pod was scaled in, drained, preempted, replaced or lost with its node. Its tasks were not the reason.
 * `Died`: the kubelet evicted the pod to free memory or disk, or the container exited before it was told to. Then a
 * task may be the reason.
 */
export function workerEndOf(pod: Pod): WorkerEnd {
  const container = workerContainerOf(pod);
  const ended = container?.state?.terminated;
  const hasDied =
    pod.status?.reason === 'Evicted' ||
    (ended === undefined ? waitsToStartAgain(container) : endedByItself(ended) || !endedAfterStopRequest(ended, pod));
  return hasDied ? 'Died' : 'Stopped';
}

function waitsToStartAgain(container: ContainerStatus | undefined): boolean {
  return container?.state?.waiting !== undefined && container.lastState?.terminated !== undefined;
}

function endedByItself({ reason, exitCode }: TerminatedState): boolean {
  return reason === 'OOMKilled' || !stopExitCodes.has(exitCode);
}

/** Whether the worker has exited although its pod still exists. Sooner or later it will be restarted. */
export function isWorkerDown(pod: Pod): boolean {
  const container = workerContainerOf(pod);
  return container?.state?.terminated !== undefined || waitsToStartAgain(container);
}

/** Whether the container was told to stop before it exited. Times are whole seconds, and a tie counts as true. */
export function endedAfterStopRequest({ finishedAt }: TerminatedState, { metadata, status }: Pod): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = metadata;
  // When a node shuts down or preempts a pod, it gives the reason in the pod's status.
  if (deletionTimestamp === undefined) return status?.reason !== undefined;
  if (finishedAt === undefined) return true;
  return Date.parse(finishedAt) >= Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000;
}
