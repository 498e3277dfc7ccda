// React hooks that load the tasks of a run from the data API, which lists all of them, unlike the Workflow's status.
import { limits } from '#core/base/limits.ts';
import type { StepFailure } from '#core/resources/workflow/workflow-status.ts';
import { readAcrossNamespaces, type List } from '../../connection/fan-out.ts';
import { dataPath, readList } from '../../connection/request.ts';
import { type Remote, useRead, type Read } from '../../connection/use-remote.ts';
import type { RunTask } from './run-task.ts';

export interface RunTaskQuery {
  readonly namespace: string;
  readonly workflow: string;
  /** A key of `statesByFilter`, or a single state. */
  readonly state?: string | undefined;
  /** Restricts the list to the tasks of one step, such as the members of a map. */
  readonly path?: string | undefined;
  readonly isFailedFirst?: boolean;
  /** Default: only the latest pass of each loop. */
  readonly hasAllPasses?: boolean;
  readonly limit: number;
}

/** The states that each filter selects. Every state of a task belongs to one, and `Failed` has all that count as failed. */
export const statesByFilter: ReadonlyMap<string, readonly string[]> = new Map([
  ['Failed', ['Failed', 'Continued', 'Lost']],
  ['Running', ['Running']],
  ['Queued', ['Queued', 'Held']],
  ['Scheduled', ['Scheduled', 'Retrying']],
  ['Waiting', ['Waiting']],
  ['Succeeded', ['Succeeded']],
  ['Skipped', ['Skipped', 'PassedOver']],
  ['Cancelled', ['Cancelled']],
]);

const REFRESH_MS = 3_000;

/** Loads the tasks of a run page by page, until it has the requested number. */
export function useRunTasks(taskQuery: RunTaskQuery, everyMs: number | undefined): Remote<List<RunTask>> {
  return useRead(JSON.stringify(taskQuery), (signal) => readTasks(taskQuery, signal), { everyMs });
}

/** The first tasks of a step, which has several only inside a map. Empty for a user who may not list tasks. */
export function useStepTasks(step: Omit<RunTaskQuery, 'limit'> | undefined, isFinal: boolean): readonly RunTask[] {
  const read = (signal: AbortSignal) => readTasks({ namespace: '', workflow: '', ...step, limit: 2 }, signal);
  const { value } = useRead(step && JSON.stringify(step), read, {
    version: isFinal,
    everyMs: isFinal ? undefined : REFRESH_MS,
  });
  return value?.items ?? [];
}

/** The tasks of the failures that a status lists, if any is in a map. Empty for a user who may not list tasks. */
export function useFailedTasks(
  namespace: string,
  run: { readonly workflow?: string | undefined } | undefined,
  failures: readonly StepFailure[],
): readonly RunTask[] {
  const query = { namespace, workflow: run?.workflow ?? '', state: 'Failed', limit: limits.statusFailures };
  const version = failures.flatMap(({ item, taskId }) => (item === undefined ? [] : (taskId ?? []))).join();
  const key = version === '' || query.workflow === '' ? undefined : JSON.stringify(query);
  return useRead(key, (signal) => readTasks(query, signal), { version }).value?.items ?? [];
}

function readTasks(taskQuery: RunTaskQuery, signal: AbortSignal): Promise<Read<List<RunTask>>> {
  const { namespace, workflow, limit } = taskQuery;
  const query = { labelSelector: `workflow=${workflow}`, fieldSelector: selectorsOf(taskQuery).join(), atLeast: limit };
  return readAcrossNamespaces([namespace], () => readList(dataPath('workflowtasks', namespace), signal, query));
}

function selectorsOf({ state, path, isFailedFirst = false, hasAllPasses = false }: RunTaskQuery): readonly string[] {
  return [
    ...(state === undefined ? [] : [`state in (${(statesByFilter.get(state) ?? [state]).join()})`]),
    ...(path === undefined ? [] : [`path=${path}`]),
    ...(isFailedFirst ? ['order=FailedFirst'] : []),
    ...(hasAllPasses ? ['pass!=0'] : []),
  ];
}
