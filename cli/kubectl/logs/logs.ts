// The `kubectl arpeggio logs` command: prints or follows what the tasks of a run have logged, merged from all worker
// pods.
import { setTimeout as pause } from 'node:timers/promises';
import type { Workflow } from '#core/resources/workflow.ts';
import { formatLogLine } from '../../show/log-line.ts';
import { isSet, type Call } from '../call.ts';
import { findWorkflow } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { followRun } from '../runs/follow-run.ts';
import { endOf } from '../runs/watch-run.ts';
import { printMissingLogs } from './absent-logs.ts';
import { PodFollower } from './follow-pods.ts';
import { LogBuffer } from './held-lines.ts';
import { PrintedTasks, keptLogsOf, printKeptLog } from './kept-logs.ts';
import { choiceOf, type LogChoice } from './log-choice.ts';
import { readLogs, workerPods, type LogScope } from './pod-logs.ts';
import type { TaskLogLine, WantedTasks } from './task-lines.ts';

export async function showLogs(call: Call): Promise<number> {
  const [name = '@latest', step] = call.words;
  const workflow = await findWorkflow(call, name);
  const choice = await choiceOf(call, workflow, step);
  if (isSet(call, 'follow') && isSet(call, 'failed')) return followFailed(call, workflow, choice);
  warnOfPart(call, choice);
  if (isSet(call, 'follow')) return follow(call, workflow, choice);
  const pods = await workerPods(call.cluster, workflow.metadata.namespace);
  const scope = scopeOf(workflow, choice.wanted, { isFollowing: false, signal: call.signal });
  const lines = await readLogs(call.cluster, pods, scope);
  const printed = new PrintedTasks();
  for (const line of lines) print(call, choice, line, printed);
  await printMissingLogs(call, { workflow, choice, pods: pods.map(({ name: pod }) => pod), heard: printed });
  return outcomes.Succeeded;
}

/** Prints the log lines of a run's tasks until the run ends. The exit code reflects its outcome. */
export async function followLogs(call: Call, workflow: Workflow): Promise<number> {
  return follow(call, workflow, await choiceOf(call, workflow, undefined));
}

/** How long to keep reading after the run has ended, because the lines of its last tasks may arrive late. */
const trailingLinesWaitMs = 2_000;

async function follow(call: Call, workflow: Workflow, choice: LogChoice): Promise<number> {
  const printed = new PrintedTasks();
  const onLine = (line: TaskLogLine): void => print(call, choice, line, printed);
  const last = await listen(call, workflow, { wanted: choice.wanted, onLine });
  const kept = call.signal.aborted ? [] : (await keptLogsOf(call, workflow.metadata.namespace, choice)).logs;
  for (const log of kept.filter((each) => printed.lacks(each))) printKeptLog(call, log, choice.pathOf(log.taskId));
  return endOf(call, last);
}

/** Buffers the lines of all tasks, and prints those of a task once it has failed. */
async function followFailed(call: Call, workflow: Workflow, first: LogChoice): Promise<number> {
  let [choice, known] = [first, failuresOf(workflow)];
  const printed = new PrintedTasks();
  const held = new LogBuffer((line) => print(call, choice, line, printed));
  held.release(first.wanted.ids ?? []);
  const see = async (seen: Workflow): Promise<void> => {
    if (failuresOf(seen) === known) return;
    known = failuresOf(seen);
    choice = await choiceOf(call, seen, call.words[1]);
    held.release(choice.wanted.ids ?? []);
  };
  const wanted = { run: first.wanted.run, given: first.wanted.given, isAll: isSet(call, 'all') };
  const last = await listen(call, workflow, { wanted, onLine: (line) => held.add(line), see });
  warnOfPart(call, choice);
  if (held.hasDropped)
    call.terminal.err('warning: early lines may be missing; logs --failed without -f reads them all\n');
  if (call.signal.aborted) return endOf(call, last);
  const pods = await workerPods(call.cluster, workflow.metadata.namespace);
  await printMissingLogs(call, { workflow: last, choice, pods: pods.map(({ name }) => name), heard: printed });
  return endOf(call, last);
}

/** Returns a fingerprint that changes when a task fails or the run ends. */
function failuresOf({ status = {} }: Workflow): string {
  return JSON.stringify([status.failed, status.failures, status.state, status.finishedAt]);
}

function warnOfPart({ terminal }: Call, { isPartial }: LogChoice): void {
  if (isPartial)
    terminal.err(
      'warning: some tasks may be missing: the data API has not listed them, and the status has only a part\n',
    );
}

interface Listener {
  readonly wanted: WantedTasks;
  readonly onLine: (line: TaskLogLine) => void;
  /** Called with each new state of the run. */
  readonly see?: (workflow: Workflow) => Promise<void>;
}

/** Follows the pods until the run ends or the user presses Ctrl-C. Resolves to the last state of the run. */
async function listen(call: Call, workflow: Workflow, { wanted, onLine: hear, see }: Listener): Promise<Workflow> {
  const leaving = new AbortController();
  const signal = AbortSignal.any([call.signal, leaving.signal]);
  const scope = scopeOf(workflow, wanted, { isFollowing: true, signal });
  const follower = new PodFollower(call.cluster, scope, hear);
  let last = workflow;
  try {
    for await (const seen of followRun(call, workflow)) {
      last = seen;
      await follower.poll();
      await see?.(seen);
    }
    await pause(trailingLinesWaitMs, undefined, { signal }).catch(() => undefined);
  } finally {
    leaving.abort();
    await follower.closed();
  }
  return last;
}

function scopeOf(
  { metadata, status }: Workflow,
  wanted: WantedTasks,
  { isFollowing, signal }: Pick<LogScope, 'isFollowing' | 'signal'>,
): LogScope {
  const since = status?.startedAt ?? metadata.creationTimestamp;
  return { namespace: metadata.namespace, since, wanted, isFollowing, signal };
}

function print({ terminal }: Call, { pathOf }: LogChoice, line: TaskLogLine, printed: PrintedTasks): void {
  const { entry, taskId } = line;
  printed.record(line);
  const path = taskId === undefined ? undefined : pathOf(taskId);
  terminal.out(`${formatLogLine(path === undefined ? entry : { ...entry, path }, terminal)}\n`);
}
