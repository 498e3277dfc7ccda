// Adds the text of errors to the diagnoses of TaskQueues, for `why` and `doctor`. A status has only the class of an
// exception, because its message may quote arguments, which not everybody who sees the queue may read.
import type { TaskFailure } from '#core/tasks/attempts/show/show-failure.ts';
import type { Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import type { ObservedQueue } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Invocation } from '../invocation.ts';
import { taskViews } from './task-views.ts';

/** Leaves the queues as they are if the user may not read failures. */
export async function withErrorTexts<Queue extends ObservedQueue>(
  call: Invocation,
  queues: readonly Queue[],
): Promise<readonly Queue[]> {
  const hasError = ({ status }: Queue): boolean => status?.diagnoses?.some(({ error }) => error !== undefined) === true;
  const namespaces = new Set(queues.filter(hasError).map(({ metadata }) => metadata.namespace));
  const failures = (await Promise.all([...namespaces].map((namespace) => recentFailures(call, namespace))))
    .flat()
    .sort((one, other) => other.lastSeenTime.localeCompare(one.lastSeenTime));
  return queues.map((queue) => {
    const withText = (diagnosis: Diagnosis): Diagnosis => {
      const failure = failures.find(
        ({ metadata, task, errorType }) =>
          metadata.namespace === queue.metadata.namespace && task === diagnosis.task && errorType === diagnosis.error,
      );
      return failure === undefined ? diagnosis : { ...diagnosis, error: failure.examples[0]?.error ?? failure.error };
    };
    const diagnoses = queue.status?.diagnoses?.map(withText);
    return diagnoses === undefined ? queue : { ...queue, status: { ...queue.status, diagnoses } };
  });
}

async function recentFailures({ cluster, signal }: Invocation, namespace: string): Promise<readonly TaskFailure[]> {
  const scope = { resource: taskViews.failures.resource, namespace, fieldSelector: 'since=1h' };
  try {
    return (await listObjects<TaskFailure & KubeObject>(cluster.client, scope, signal)).objects;
  } catch (error) {
    if (isKubeError(error)) return [];
    throw error;
  }
}
