// React hooks that load the tasks of a run from the data API, which lists all of them, unlike the Workflow's status.
import { dataPath, readJson } from '../../connection/request.ts';
import { useRemote, type Remote } from '../../connection/use-remote.ts';
import type { RunTask } from './run-task.ts';

export interface TaskPages {
  readonly tasks: readonly RunTask[];
  /** Whether the run has more matching tasks. */
  readonly hasMore: boolean;
}

export interface RunTaskQuery {
  readonly namespace: string;
  readonly workflow: string;
  readonly state?: string | undefined;
  /** Restricts the list to the tasks of one step, such as the members of a map. */
  readonly path?: string | undefined;
  readonly isFailedFirst?: boolean;
  /** Default: only the latest pass of each loop. */
  readonly hasAllPasses?: boolean;
  readonly limit: number;
}

interface TaskList {
  readonly metadata: { readonly continue?: string };
  readonly items: readonly RunTask[];
}

const PAGE_SIZE = 500;
const REFRESH_MS = 3_000;

/** Loads the tasks of a run page by page, until it has the requested number. */
export function useRunTasks(taskQuery: RunTaskQuery, everyMs: number | undefined): Remote<TaskPages> {
  return useRemote(JSON.stringify(taskQuery), (signal) => readTasks(taskQuery, signal), { everyMs });
}

/** The first tasks of a step, which has several only inside a map. Empty for a user who may not list tasks. */
export function useStepTasks(step: Omit<RunTaskQuery, 'limit'> | undefined, isFinal: boolean): readonly RunTask[] {
  const read = async (signal: AbortSignal) => step && readTasks({ ...step, limit: 2 }, signal);
  const { value } = useRemote(step && JSON.stringify(step), read, {
    version: isFinal,
    everyMs: isFinal ? undefined : REFRESH_MS,
  });
  return value?.tasks ?? [];
}

async function readTasks(taskQuery: RunTaskQuery, signal: AbortSignal): Promise<TaskPages> {
  const { namespace, workflow, limit } = taskQuery;
  const fields = selectorsOf(taskQuery);
  const tasks: RunTask[] = [];
  let next: string | undefined = '';
  while (next !== undefined && tasks.length < limit) {
    const query = new URLSearchParams({ labelSelector: `workflow=${workflow}`, limit: String(PAGE_SIZE) });
    if (fields.length > 0) query.set('fieldSelector', fields.join(','));
    if (next !== '') query.set('continue', next);
    const url = `${dataPath('workflowtasks', namespace)}?${query.toString()}`;
    const { items, metadata }: TaskList = await readJson<TaskList>(url, signal);
    tasks.push(...items);
    next = metadata.continue === '' ? undefined : metadata.continue;
  }
  return { tasks, hasMore: next !== undefined };
}

function selectorsOf({ state, path, isFailedFirst = false, hasAllPasses = false }: RunTaskQuery): readonly string[] {
  return [
    ...(state === undefined ? [] : [`state=${state}`]),
    ...(path === undefined ? [] : [`path=${path}`]),
    ...(isFailedFirst ? ['order=FailedFirst'] : []),
    ...(hasAllPasses ? ['pass!=0'] : []),
  ];
}
