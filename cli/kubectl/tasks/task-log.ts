// Prints the log of a task for `kubectl arpeggio tasks show`, from the log of its worker pod and from the retained logs
// of its attempts.
import type { TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { stepSelector } from '#core/tasks/logs/id-ranges.ts';
import { describeMissingLog } from '#core/tasks/logs/log-captions.ts';
import { ShownLines } from '#core/tasks/logs/shown-lines.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { formatLogLine } from '../../show/log-line.ts';
import type { Invocation } from '../invocation.ts';
import { formatCommandError } from '../format-error.ts';
import { printStoredLog, readStoredLogs, formatStoredLogsError } from '../logs/stored-logs.ts';
import { createLogUrlResolver } from '../logs/log-url.ts';
import { readLogs, listWorkerPods } from '../logs/pod-logs.ts';
import type { TaskLogLine } from '../logs/task-log-selector.ts';

interface PodLog {
  readonly lines: readonly TaskLogLine[];
  /** The reason to print if there are no lines. */
  readonly emptyReason: string;
}

/** Prints the retained logs of a task's attempts, and this attempt's lines from the log of its pod. */
export async function printTaskLog(call: Invocation, attempt: TaskAttempt): Promise<void> {
  const { terminal } = call;
  const { pod, pool, workflow, startTime: from, endTime: to, taskId, metadata } = attempt;
  const { namespace } = metadata;
  const [{ lines, emptyReason }, { logs, trouble }, addressOf] = await Promise.all([
    readPodLog(call, attempt),
    readStoredLogs(call, namespace, [stepSelector([taskId])]),
    createLogUrlResolver(call, namespace),
  ]);
  const printed = new ShownLines();
  for (const line of lines) printed.record(line);
  for (const log of logs.filter((each) => printed.lacks(each))) {
    terminal.out('\n');
    printStoredLog(call, log);
  }
  if (lines.length > 0)
    terminal.out(`\nLog:\n${lines.map(({ entry }) => `${formatLogLine(entry, terminal)}\n`).join('')}`);
  else if (pod !== undefined && !logs.some((log) => log.pod === pod))
    terminal.err(`${emptyReason}; ${trouble ? formatStoredLogsError(trouble) : describeMissingLog(logs.length)}\n`);
  const address = addressOf({ namespace, workflow, pool, pod, taskId, from, to });
  if (address !== undefined) terminal.out(`\nLog store: ${plainLine(address)}\n`);
}

async function readPodLog({ cluster, signal }: Invocation, attempt: TaskAttempt): Promise<PodLog> {
  const { pod: name, startTime, taskId, metadata } = attempt;
  if (name === undefined || startTime === undefined) return { lines: [], emptyReason: 'the task has not started' };
  const { namespace } = metadata;
  const shown = plainLine(name);
  const since = startTime.replace(/\.\d+Z$/, 'Z');
  // Matches lines by the task id alone, by treating it as a client id.
  const wanted = { run: '0'.repeat(12), given: new Map([[taskId, 0]]), ids: new Set([taskId]) };
  try {
    const pods = (await listWorkerPods(cluster, namespace)).filter((pod) => pod.name === name);
    const lines = await readLogs(cluster, pods, { namespace, since, wanted, isFollowing: false, signal });
    return {
      lines,
      emptyReason:
        pods.length === 0 ? `pod ${shown} no longer exists` : `the log of pod ${shown} has no lines for this task`,
    };
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return { lines: [], emptyReason: `the log of pod ${shown} cannot be read: ${formatCommandError(error) ?? ''}` };
  }
}
