// Reads the individual tasks of a run from the data API, and collects everything else that `kubectl arpeggio` needs to
// display the run.
import { defined } from '#core/base/defined.ts';
import { readResultOf, type ReadResult } from '#core/base/read-result.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowProgressFields } from '#core/resources/queue-contents/workflow-progress.ts';
import { isInProgress, withProgress } from '#core/runs/workflow/status/live-progress.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, type Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Invocation } from '../invocation.ts';
import { readWhyContext } from '../find-objects.ts';
import { formatCommandError } from '../format-error.ts';
import { finishRead } from '../show-read.ts';
import type { RunDetails } from './run-view.ts';
import { stoppingPodsOf } from './stopping-pods.ts';

/** The resources that the data API serves from Redis. */
export const dataResources = {
  workflowTasks: { group: dataApiGroup, version: dataApiVersion, plural: 'workflowtasks', kind: 'WorkflowTask' },
  progresses: { group: dataApiGroup, version: dataApiVersion, plural: 'workflowprogresses', kind: 'WorkflowProgress' },
  taskResults: { group: dataApiGroup, version: dataApiVersion, plural: 'taskresults', kind: 'TaskResult' },
  celeryJobs: { group: dataApiGroup, version: dataApiVersion, plural: 'celeryjobs', kind: 'CeleryJob' },
  runLookups: { group: dataApiGroup, version: dataApiVersion, plural: 'runlookups', kind: 'RunLookup' },
  mapResults: { group: dataApiGroup, version: dataApiVersion, plural: 'mapresults', kind: 'MapResult' },
  taskLogs: { group: dataApiGroup, version: dataApiVersion, plural: 'tasklogs', kind: 'TaskLog' },
  deadLetters: { group: dataApiGroup, version: dataApiVersion, plural: 'deadletters', kind: 'DeadLetter' },
  cacheEntries: { group: dataApiGroup, version: dataApiVersion, plural: 'cacheentries', kind: 'CacheEntry' },
} as const satisfies Record<string, Resource>;

/** The page size for tasks. The view of a run reads one page. */
const taskPageSize = 500;

/** Reads the tasks of a Workflow, and the queues, pools and pods that explain why it waits. */
export async function readRunDetails(call: Invocation, workflow: Workflow): Promise<RunDetails> {
  const [current, tasks, around, stoppingPods] = await Promise.all([
    withLiveStages(call, workflow),
    readFirstTasks(call, workflow),
    readWhyContext(call, workflow.metadata.namespace),
    stoppingPodsOf(call, workflow),
  ]);
  return { workflow: current, tasks, around: { ...around, stoppingPods }, destination: call };
}

/**
 * Brings the counts of a run with steps in `each` up to date, because those in its status can be minutes old. Without
 * the data API they stay as they are.
 */
export async function withLiveStages({ cluster }: Invocation, workflow: Workflow): Promise<Workflow> {
  const { metadata, status = {} } = workflow;
  if (!isInProgress(status.state) || status.stages?.some(({ path }) => path.includes('.map.each')) !== true)
    return workflow;
  const live = await readObject<WorkflowProgressFields & KubeObject>(
    cluster.client,
    dataResources.progresses,
    metadata,
  ).catch((error: unknown) => {
    if (!isKubeError(error)) throw error;
    return undefined;
  });
  if (live === undefined) return workflow;
  const progress = `${live.done}/${live.total}`;
  const detailed = defined({ detailedProgress: status.detailedProgress?.replace(/^\S+/, progress) });
  return { ...workflow, status: { ...withProgress(status, live), progress, ...detailed } };
}

export type WorkflowTask = WorkflowTaskFields & KubeObject;

/** The fields by which the data API selects and orders tasks. */
export type TaskSelector = Readonly<Partial<Record<'state' | 'path' | 'name' | 'task' | 'pass' | 'order', string>>>;

function taskQuery({ metadata }: Workflow, fields: TaskSelector): string {
  return Object.entries({ workflow: metadata.name, ...fields })
    .map((pair) => pair.join('='))
    .join(',');
}

interface TaskPage {
  readonly items?: readonly WorkflowTask[];
  readonly metadata?: { readonly continue?: string };
}

async function readTaskPage(
  call: Invocation,
  workflow: Workflow,
  fields: TaskSelector,
  after?: string,
): Promise<TaskPage> {
  const path = collectionPath(dataResources.workflowTasks, workflow.metadata.namespace);
  const query = { fieldSelector: taskQuery(workflow, fields), limit: taskPageSize, continue: after };
  return JSON.parse(await call.cluster.client.call({ method: 'GET', path, query, signal: call.signal })) as TaskPage;
}

/** Yields the tasks of a run that match the selector, page by page, by default in the order of the spec. */
export async function* taskPages(
  call: Invocation,
  workflow: Workflow,
  fields: TaskSelector,
): AsyncGenerator<readonly WorkflowTask[]> {
  let after: string | undefined;
  do {
    const page = await readTaskPage(call, workflow, fields, after);
    yield page.items ?? [];
    after = page.metadata?.continue;
  } while (after !== undefined && after !== '');
}

/**
 * Returns the first page of a run's tasks, failed ones first. It fails if the data API is not installed, does not
 * respond or denies access. The Workflow's status then still has most of the information.
 */
export async function readFirstTasks(
  call: Invocation,
  workflow: Workflow,
): Promise<ReadResult<readonly WorkflowTask[]>> {
  try {
    const { items = [], metadata } = await readTaskPage(call, workflow, { order: 'FailedFirst' });
    return metadata?.continue
      ? readResultOf(items, [`only the first ${items.length} tasks were read`])
      : finishRead(call, items);
  } catch (error) {
    if (!isKubeError(error)) throw error;
    const why = error.code === 'NotFound' ? 'the data API is not installed' : formatCommandError(error);
    return { state: 'Failed', error: `the tasks could not be read: ${why}` };
  }
}
