// Part of `kubectl arpeggio why`: explains that a task is with a worker that has stopped responding, and suggests
// deleting its pod or checking its node.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { noPositions, nameTaskAt, type PositionOf } from '#core/runs/canvas/step-position.ts';
import type { Cause } from '../why.ts';

type UnresponsiveWorker = NonNullable<WorkflowStatus['silentWorker']>;

export function describeUnresponsiveWorker(
  { path, pod, node, since, againAt, stoppedContainer }: UnresponsiveWorker,
  positionOf: PositionOf = noPositions,
): string {
  const who = `${nameTaskAt(path, positionOf)} is held by the worker in pod ${pod} on node ${node}, which has not responded since ${since}`;
  if (againAt === undefined && stoppedContainer !== undefined) return `${who}; ${describeCutOff(stoppedContainer)}`;
  if (againAt === undefined)
    return (
      `${who}; the node is still reported as ready: if the worker does not recover, delete the pod to run the ` +
      'task again, with --force if it is already terminating'
    );
  return (
    `${who}; the node is not responding either: unless one of them recovers by ${againAt}, the task is requeued ` +
    'at that time'
  );
}

export function describeCutOff(container: string): string {
  return (
    `the pod is draining, and is probably cut off from Redis because its injected container ${container} was told to ` +
    'stop. Delete the pod with --force to run its tasks again (its worker may go on until drainTimeout), and inject ' +
    'a mesh proxy as a native sidecar'
  );
}

/**
 * The command sets a short grace period, because a hung worker does not stop when asked to, and its pod would stay for
 * the whole `drainTimeout`. The kubelet does not shorten a grace period that has begun, so a draining pod needs force.
 */
export function unresponsiveWorkerCause(worker: UnresponsiveWorker, namespace: string, positionOf?: PositionOf): Cause {
  const option = worker.stoppedContainer === undefined ? '--grace-period=1' : '--force';
  const command =
    worker.againAt === undefined
      ? `kubectl delete pod ${worker.pod} -n ${namespace} ${option}`
      : `kubectl get node ${worker.node}`;
  return { cause: 'WorkerSilent', sentence: describeUnresponsiveWorker(worker, positionOf), command };
}
