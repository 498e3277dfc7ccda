// Part of `kubectl arpeggio why`: explains that a task is with a worker that has stopped responding, and suggests
// deleting its pod or checking its node.
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Cause } from './why.ts';

type UnresponsiveWorker = NonNullable<WorkflowStatus['silentWorker']>;

export function describeUnresponsiveWorker({ path, pod, node, since, againAt }: UnresponsiveWorker): string {
  const who = `${path} is with the worker in pod ${pod} on node ${node}, which has said nothing since ${since}`;
  if (againAt === undefined)
    return `${who}; its node counts as ready: if it stays so, delete the pod to run the task again`;
  return `${who}, and its node does not answer: if neither does until ${againAt}, the task goes back to its queue then`;
}

/**
 * The command sets a short grace period, because a hung worker does not stop when asked to, and its pod would stay for
 * the whole `drainTimeout`.
 */
export function unresponsiveWorkerCause(worker: UnresponsiveWorker, namespace: string): Cause {
  const command =
    worker.againAt === undefined
      ? `kubectl delete pod ${worker.pod} -n ${namespace} --grace-period=1`
      : `kubectl get node ${worker.node}`;
  return { cause: 'WorkerSilent', sentence: describeUnresponsiveWorker(worker), command };
}
