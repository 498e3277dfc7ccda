import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, type Resource } from '#io/kube/resource.ts';
import type { Call } from '../call.ts';
import { surroundingsOf } from '../objects.ts';
import type { RunFacts } from './run-view.ts';
import { stoppingPodsOf } from './stopping-pods.ts';

/** What lies in Redis, as the data API serves it. */
export const dataResources = {
  workflowTasks: { group: dataApiGroup, version: dataApiVersion, plural: 'workflowtasks', kind: 'WorkflowTask' },
  taskResults: { group: dataApiGroup, version: dataApiVersion, plural: 'taskresults', kind: 'TaskResult' },
  taskLogs: { group: dataApiGroup, version: dataApiVersion, plural: 'tasklogs', kind: 'TaskLog' },
  deadLetters: { group: dataApiGroup, version: dataApiVersion, plural: 'deadletters', kind: 'DeadLetter' },
  cacheEntries: { group: dataApiGroup, version: dataApiVersion, plural: 'cacheentries', kind: 'CacheEntry' },
} as const satisfies Record<string, Resource>;

/** More of a run than this is shown by its counts. */
const mostTasks = 500;

/** A Workflow with its tasks and what is around it. */
export async function factsOf(call: Call, workflow: Workflow): Promise<RunFacts> {
  const [tasks, around, stoppingPods] = await Promise.all([
    tasksOf(call, workflow),
    surroundingsOf(call, workflow.metadata.namespace),
    stoppingPodsOf(call, workflow),
  ]);
  return { workflow, tasks, around: { ...around, stoppingPods }, destination: call };
}

export type WorkflowTask = WorkflowTaskFields & KubeObject;

/** What tasks are selected by: `state`, `path`, `name` and `task`. */
export type TaskFields = Readonly<Partial<Record<'state' | 'path' | 'name' | 'task' | 'order', string>>>;

function taskQuery({ metadata }: Workflow, fields: TaskFields): string {
  return Object.entries({ workflow: metadata.name, ...fields })
    .map((pair) => pair.join('='))
    .join(',');
}

/** The tasks of a run that have these fields, page by page, in the order of spec. */
export async function* taskPages(
  { cluster, signal }: Call,
  workflow: Workflow,
  fields: TaskFields,
): AsyncGenerator<readonly WorkflowTask[]> {
  const path = collectionPath(dataResources.workflowTasks, workflow.metadata.namespace);
  let after: string | undefined;
  do {
    const query = { fieldSelector: taskQuery(workflow, fields), limit: mostTasks, continue: after };
    const page = JSON.parse(await cluster.client.call({ method: 'GET', path, query, signal })) as {
      readonly items?: readonly WorkflowTask[];
      readonly metadata?: { readonly continue?: string };
    };
    yield page.items ?? [];
    after = page.metadata?.continue;
  } while (after !== undefined && after !== '');
}

/**
 * The first tasks of a run. Empty where the data API is not installed, does not answer, or shows the caller nothing: then status
 * tells most of it.
 */
export async function tasksOf(call: Call, workflow: Workflow): Promise<readonly WorkflowTask[]> {
  try {
    for await (const first of taskPages(call, workflow, { order: 'FailedFirst' })) return first;
    return [];
  } catch (error) {
    if (isKubeError(error)) return [];
    throw error;
  }
}
