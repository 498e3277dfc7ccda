// Reads and prints the task logs that workers store in Redis, through the data API. They outlive the pods, so `kubectl
// arpeggio logs` uses them to complete the pod logs.
import { decodeTaskId } from '#core/base/task-id.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { stepSelector } from '#core/tasks/logs/id-ranges.ts';
import { storedLogHeading } from '#core/tasks/logs/log-captions.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import { isKubeError, type KubeError } from '#io/kube/kube-error.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { formatLogLine } from '../../show/log-line.ts';
import type { Invocation } from '../invocation.ts';
import { formatCommandError } from '../format-error.ts';
import { dataResources } from '../runs/read-run.ts';
import type { LogSelection } from './log-selection.ts';
import { stepOfTaskId } from './task-log-selector.ts';

export interface StoredLogs {
  /** Oldest first. */
  readonly logs: readonly TaskLogFields[];
  /** The error, if the logs could not be read. */
  readonly trouble?: KubeError;
}

/** Maximum number of task ids that fit into one request URL. */
const maxIdsPerRequest = 50;

/** Fetches the stored logs that match any of the field selectors. */
export async function readStoredLogs(
  { cluster, signal }: Invocation,
  namespace: string,
  selectors: readonly string[],
): Promise<StoredLogs> {
  const path = collectionPath(dataResources.taskLogs, namespace);
  const read = async (fieldSelector: string): Promise<readonly TaskLogFields[]> => {
    const text = await cluster.client.call({ method: 'GET', path, query: { fieldSelector }, signal });
    return (JSON.parse(text) as { readonly items: readonly TaskLogFields[] }).items;
  };
  try {
    const all = (await Promise.all(selectors.map(read))).flat();
    const distinct = new Map(all.map((log) => [`${log.startTime} ${log.taskId}`, log]));
    return { logs: [...distinct.values()].sort((one, other) => one.startTime.localeCompare(other.startTime)) };
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return { logs: [], trouble: error };
  }
}

/** Fetches the stored logs of the selected tasks of a run, including those of earlier attempts. */
export async function storedLogsOf(
  call: Invocation,
  namespace: string,
  { wanted, tasks }: LogSelection,
): Promise<StoredLogs> {
  const { run, steps, ids: failed, given = new Map<string, number>() } = wanted;
  const isSelected = (id: string): boolean => steps?.has(stepOfTaskId(id, wanted) ?? -1) ?? true;
  // A wide run has more logs than fit into one response, so the most important tasks are also requested by id.
  const first = tasks.filter(({ hasFailed }) => hasFailed || steps !== undefined).flatMap(({ taskId }) => taskId ?? []);
  const others = failed === undefined ? [...given.keys()].filter(isSelected) : [];
  const ids = [...new Set([...first, ...others])];
  const selectors = [
    ...(ids.length === 0 ? [] : [stepSelector(ids.slice(0, maxIdsPerRequest))]),
    ...(failed === undefined ? [`run=${run}`] : []),
  ];
  const omitted = ids
    .slice(maxIdsPerRequest)
    .filter((id) => failed !== undefined || decodeTaskId(id) === undefined).length;
  if (omitted > 0)
    call.terminal.err(
      `warning: the stored logs of ${omitted} more tasks are omitted; kubectl arpeggio tasks show ID prints the ` +
        'log of one task\n',
    );
  const found = await readStoredLogs(call, namespace, selectors);
  return { ...found, logs: found.logs.filter(({ taskId }) => isSelected(taskId)) };
}

export function printStoredLog({ terminal }: Invocation, log: TaskLogFields, path?: string): void {
  terminal.out(`${terminal.style('bold', `${plainLine(storedLogHeading(log))}:`)}\n`);
  const origin = { task: log.task, ...(path === undefined ? {} : { path }) };
  for (const message of log.text.trimEnd().split('\n'))
    terminal.out(`${formatLogLine({ level: 'info', message, fields: {}, ...origin }, terminal)}\n`);
}

export function formatStoredLogsError(trouble: KubeError): string {
  const why =
    trouble.code === 'NotFound' ? 'the data API is not installed, or is too old' : formatCommandError(trouble);
  return `the stored logs cannot be read: ${why ?? ''}`;
}
