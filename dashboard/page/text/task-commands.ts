// Builds the kubectl commands that print a task's result and log, for users to copy from the dashboard. Task ids are
// shell-quoted, because a Celery client can choose any text as an id.
import { shellQuote } from '#core/reports/why/suggested-commands.ts';

export function resultCommand(namespace: string, taskId: string): string {
  return `kubectl get taskresult ${shellQuote(taskId)} -n ${namespace} -o yaml`;
}

/** Without a pod, the command searches the logs of all pools. */
export function logCommand(namespace: string, taskId: string, pod?: string): string {
  const logs =
    pod === undefined
      ? `-l arpeggio.dev/pool --all-containers -n ${namespace} --tail=-1 --prefix`
      : `${shellQuote(pod)} --all-containers -n ${namespace}`;
  return `kubectl logs ${logs} | grep -Fe ${shellQuote(taskId)}`;
}
