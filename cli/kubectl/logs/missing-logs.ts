// The last part of `kubectl arpeggio logs`: prints what the logs of existing pods lack. That is the logs that workers
// stored, the tracebacks of failed tasks and links to the logs of deleted pods, or else the reason why there is no
// output.
import { plainLine, plainText } from '#core/base/plain-text.ts';
import { logRetentionHint } from '#core/tasks/logs/log-captions.ts';
import type { ShownLines } from '#core/tasks/logs/shown-lines.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath } from '#io/kube/resource.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { dataResources } from '../runs/read-run.ts';
import { storedLogsOf, printStoredLog, formatStoredLogsError, type StoredLogs } from './stored-logs.ts';
import { logUrlHint, createLogUrlResolver } from './log-url.ts';
import type { LogSelection, LoggedTask } from './log-selection.ts';

const maxTracebacks = 3;

export interface PrintedLogs {
  readonly workflow: Workflow;
  readonly choice: LogSelection;
  /** The pods that still exist. */
  readonly pods: readonly string[];
  readonly printed: ShownLines;
}

export async function printMissingLogs(call: Invocation, seen: PrintedLogs): Promise<void> {
  const { terminal } = call;
  const { workflow, choice, printed } = seen;
  const stored = await storedLogsOf(call, workflow.metadata.namespace, choice);
  for (const log of stored.logs.filter((each) => printed.lacks(each)))
    printStoredLog(call, log, choice.pathOf(log.taskId));
  const failed = choice.tasks.filter(({ hasFailed, taskId }) => hasFailed && taskId !== undefined);
  for (const task of failed.slice(0, maxTracebacks)) await printTraceback(call, workflow, task);
  const more = failed.length - maxTracebacks;
  if (more > 0)
    terminal.err(
      `${more} more failed; to see the traceback of one step, run: kubectl arpeggio logs ${workflow.metadata.name} ` +
        'STEP\n',
    );
  const hasDeletedPods = await printDeletedPods(call, seen, stored);
  if (stored.trouble !== undefined && (hasDeletedPods || printed.isEmpty))
    terminal.err(`${formatStoredLogsError(stored.trouble)}\n`);
  else if (printed.isEmpty && failed.length + stored.logs.length === 0 && !hasDeletedPods)
    terminal.err(`${explainEmptyLog(call, workflow, choice)}\n`);
}

/** Lists the pods that no longer exist, each with the URL of its log. Resolves to whether there are any. */
async function printDeletedPods(
  call: Invocation,
  { workflow, choice, pods }: PrintedLogs,
  stored: StoredLogs,
): Promise<boolean> {
  const { terminal } = call;
  const { metadata, status: { startedAt: from, finishedAt: to } = {} } = workflow;
  const { namespace, name } = metadata;
  const ran = [...stored.logs, ...choice.tasks.map((task) => ({ ...task, pod: task.worker }))];
  const deleted = ran.flatMap(({ pod, pool, taskId }) =>
    pod === undefined || pods.includes(pod) ? [] : [{ namespace, workflow: name, pod, pool, taskId, from, to }],
  );
  if (deleted.length === 0) return false;
  const addressOf = await createLogUrlResolver(call, namespace);
  const urls = new Map(deleted.map((location) => [location.pod, addressOf(location)]));
  for (const [pod, url] of urls) {
    const location = pod.includes('@')
      ? `worker ${pod} does not belong to a WorkerPool`
      : `pod ${pod} no longer exists`;
    terminal.err(`${plainLine(location)}${url === undefined ? '' : `; its log: ${plainLine(url)}`}\n`);
  }
  const lacking = deleted.filter(({ taskId }) => !stored.logs.some((log) => log.taskId === taskId));
  if (lacking.length > 0 && stored.trouble === undefined)
    terminal.err(
      `no log is stored for ${lacking.length === 1 ? 'one task' : `${lacking.length} tasks`}. ` +
        `${logRetentionHint}\n`,
    );
  if (lacking.some(({ pod }) => urls.get(pod) === undefined)) terminal.err(`${logUrlHint}\n`);
  return true;
}

function explainEmptyLog(
  call: Invocation,
  { metadata: { name, namespace } }: Workflow,
  { tasks }: LogSelection,
): string {
  const [, whose = name] = call.words;
  if (isSet(call, 'failed') && tasks.length === 0) return `no task of ${whose} has failed`;
  return (
    `no log lines of ${whose} were found in the existing pods or in the stored logs; --all also shows lines ` +
    `without a task id (-n ${namespace})`
  );
}

/** The traceback stays in the result store for a day, even if the worker's pod is deleted. */
async function printTraceback(
  { cluster, terminal }: Invocation,
  { metadata }: Workflow,
  task: LoggedTask,
): Promise<void> {
  const path = objectPath(dataResources.taskResults, { namespace: metadata.namespace, name: task.taskId ?? '' });
  try {
    const { traceback } = JSON.parse(await cluster.client.call({ method: 'GET', path })) as TaskResultFields;
    if (traceback === undefined) return;
    terminal.out(`${terminal.style('bold', `Traceback of ${plainLine(task.name ?? task.task ?? task.path)}:`)}\n`);
    terminal.out(`${plainText(traceback).trimEnd()}\n`);
  } catch (error) {
    if (!isKubeError(error)) throw error;
  }
}
