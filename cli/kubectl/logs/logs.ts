// The `kubectl arpeggio logs` command: prints or follows what the tasks of a run have logged, merged from all worker
// pods.
import { setTimeout as pause } from 'node:timers/promises';
import { ShownLines } from '#core/tasks/logs/shown-lines.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { formatLogLine } from '../../show/log-line.ts';
import type { Cluster } from '../cluster.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { findWorkflow } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { followRun } from '../runs/follow-run.ts';
import { finishWatching } from '../runs/watch-run.ts';
import { printMissingLogs } from './missing-logs.ts';
import { storedLogsOf, printStoredLog } from './stored-logs.ts';
import { selectLogs, type LogSelection } from './log-selection.ts';
import { readLogs, listWorkerPods, podLines, type LogScope, type WorkerPod } from './pod-logs.ts';
import type { TaskLogLine, TaskLogFilter } from './task-log-selector.ts';

export async function showLogs(call: Invocation): Promise<number> {
  const [name = '@latest', step] = call.words;
  const workflow = await findWorkflow(call, name);
  const choice = await selectLogs(call, workflow, step);
  if (isSet(call, 'follow') && isSet(call, 'failed')) return followFailed(call, workflow, choice);
  warnIfPartial(call, choice);
  if (isSet(call, 'follow')) return follow(call, workflow, choice);
  const pods = await listWorkerPods(call.cluster, workflow.metadata.namespace);
  const scope = scopeOf(workflow, choice.wanted, { isFollowing: false, signal: call.signal });
  const lines = await readLogs(call.cluster, pods, scope);
  const printed = new ShownLines();
  for (const line of lines) print(call, choice, line, printed);
  await printMissingLogs(call, { workflow, choice, pods: pods.map(({ name: pod }) => pod), printed });
  return pluginExitCodes.Succeeded;
}

/** Prints the log lines of a run's tasks until the run ends. The exit code reflects its outcome. */
export async function followLogs(call: Invocation, workflow: Workflow): Promise<number> {
  return follow(call, workflow, await selectLogs(call, workflow, undefined));
}

/** How long to keep reading after the run has ended, because the lines of its last tasks may arrive late. */
const trailingLinesWaitMs = 2_000;

async function follow(call: Invocation, workflow: Workflow, choice: LogSelection): Promise<number> {
  const printed = new ShownLines();
  const onLine = (line: TaskLogLine): void => print(call, choice, line, printed);
  const last = await followUntilEnded(call, workflow, { wanted: choice.wanted, onLine });
  const stored = call.signal.aborted ? [] : (await storedLogsOf(call, workflow.metadata.namespace, choice)).logs;
  for (const log of stored.filter((each) => printed.lacks(each))) printStoredLog(call, log, choice.pathOf(log.taskId));
  return finishWatching(call, last);
}

/** Buffers the lines of all tasks, and prints those of a task once it has failed. */
async function followFailed(call: Invocation, workflow: Workflow, first: LogSelection): Promise<number> {
  let choice = first;
  let known = failureFingerprintOf(workflow);
  const printed = new ShownLines();
  const buffer = new LogBuffer((line) => print(call, choice, line, printed));
  buffer.release(first.wanted.ids ?? []);
  const see = async (seen: Workflow): Promise<void> => {
    if (failureFingerprintOf(seen) === known) return;
    known = failureFingerprintOf(seen);
    choice = await selectLogs(call, seen, call.words[1]);
    buffer.release(choice.wanted.ids ?? []);
  };
  const wanted = { run: first.wanted.run, given: first.wanted.given, isAll: isSet(call, 'all') };
  const last = await followUntilEnded(call, workflow, { wanted, onLine: (line) => buffer.add(line), see });
  warnIfPartial(call, choice);
  if (buffer.hasDropped)
    call.terminal.err('warning: early lines may be missing; logs --failed without -f reads them all\n');
  if (call.signal.aborted) return finishWatching(call, last);
  const pods = await listWorkerPods(call.cluster, workflow.metadata.namespace);
  await printMissingLogs(call, { workflow: last, choice, pods: pods.map(({ name }) => name), printed });
  return finishWatching(call, last);
}

/** Returns a fingerprint that changes when a task fails or the run ends. */
function failureFingerprintOf({ status = {} }: Workflow): string {
  return JSON.stringify([status.failed, status.failures, status.state, status.finishedAt]);
}

function warnIfPartial({ terminal }: Invocation, { isPartial }: LogSelection): void {
  if (isPartial)
    terminal.err(
      "warning: some tasks may be missing: the data API did not list them all, and the Workflow's status lists " +
        'only some\n',
    );
}

interface FollowOptions {
  readonly wanted: TaskLogFilter;
  readonly onLine: (line: TaskLogLine) => void;
  /** Called with each new state of the run. */
  readonly see?: (workflow: Workflow) => Promise<void>;
}

/** Follows the pods until the run ends or the user presses Ctrl-C. Resolves to the last state of the run. */
async function followUntilEnded(
  call: Invocation,
  workflow: Workflow,
  { wanted, onLine, see }: FollowOptions,
): Promise<Workflow> {
  const stopping = new AbortController();
  const signal = AbortSignal.any([call.signal, stopping.signal]);
  const scope = scopeOf(workflow, wanted, { isFollowing: true, signal });
  const follower = new PodFollower(call.cluster, scope, onLine);
  let last = workflow;
  try {
    for await (const seen of followRun(call, workflow)) {
      last = seen;
      await follower.poll();
      await see?.(seen);
    }
    await pause(trailingLinesWaitMs, undefined, { signal }).catch(() => undefined);
  } finally {
    stopping.abort();
    await follower.closed();
  }
  return last;
}

function scopeOf(
  { metadata, status }: Workflow,
  wanted: TaskLogFilter,
  { isFollowing, signal }: Pick<LogScope, 'isFollowing' | 'signal'>,
): LogScope {
  const since = status?.startedAt ?? metadata.creationTimestamp;
  return { namespace: metadata.namespace, since, wanted, isFollowing, signal };
}

function print({ terminal }: Invocation, { pathOf }: LogSelection, line: TaskLogLine, printed: ShownLines): void {
  const { entry, taskId } = line;
  printed.record(line);
  const path = taskId === undefined ? undefined : pathOf(taskId);
  terminal.out(`${formatLogLine(path === undefined ? entry : { ...entry, path }, terminal)}\n`);
}

/**
 * Streams the logs of all worker pods for `kubectl arpeggio logs -f`, including pods that start later. Servers and
 * proxies close a log stream that is idle for long. It is then reopened after the last line that was read, so that no
 * line is repeated.
 */
export class PodFollower {
  readonly #cluster: Cluster;
  readonly #scope: LogScope;
  readonly #onLine: (line: TaskLogLine) => void;
  readonly #open = new Map<string, Promise<void>>();
  readonly #lastAt = new Map<string, string>();
  #failure: unknown;

  constructor(cluster: Cluster, scope: LogScope, onLine: (line: TaskLogLine) => void) {
    this.#cluster = cluster;
    this.#scope = scope;
    this.#onLine = onLine;
  }

  /**
   * Lists the pods, and opens the logs that are not open. Throws permanent API errors, such as a missing permission.
   */
  async poll(): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure as Error;
    const pods = await listWorkerPods(this.#cluster, this.#scope.namespace).catch((error: unknown) => {
      // The next poll lists the pods again.
      if (isKubeError(error) && error.retryable) return [];
      throw error;
    });
    for (const pod of pods) if (!this.#open.has(pod.name)) this.#open.set(pod.name, this.#follow(pod));
  }

  /** Resolves when all logs are closed. Aborting the scope's signal closes them. */
  async closed(): Promise<void> {
    await Promise.all(this.#open.values());
  }

  async #follow(workerPod: WorkerPod): Promise<void> {
    const pod = workerPod.name;
    const lastReadAt = this.#lastAt.get(pod);
    try {
      const readUpTo = (at: string): void => {
        if (at > (this.#lastAt.get(pod) ?? '')) this.#lastAt.set(pod, at);
      };
      const scope = { ...this.#scope, since: lastReadAt ?? this.#scope.since, readUpTo };
      for await (const line of podLines(this.#cluster, workerPod, scope)) {
        // `sinceTime` has a resolution of one second, so the server repeats some lines.
        if (lastReadAt === undefined || line.at > lastReadAt) this.#onLine(line);
      }
    } catch (error) {
      if (!isKubeError(error) || !error.retryable) this.#failure = error;
    }
    this.#open.delete(pod);
  }
}

/**
 * Buffers log lines for `kubectl arpeggio logs --failed -f`. A task writes its lines before it is known to fail, so
 * they are printed only once `release` names the task.
 */
export class LogBuffer {
  readonly #show: (line: TaskLogLine) => void;
  readonly #maxLines: number;
  readonly #released = new Set<string>();
  #buffered: TaskLogLine[] = [];
  #hasDropped = false;

  /** A run may last for days, so only the last `maxLines` lines are guaranteed to be kept. */
  constructor(show: (line: TaskLogLine) => void, maxLines = 100_000) {
    this.#show = show;
    this.#maxLines = maxLines;
  }

  get hasDropped(): boolean {
    return this.#hasDropped;
  }

  add(line: TaskLogLine): void {
    if (line.taskId === undefined || this.#released.has(line.taskId)) this.#show(line);
    else this.#buffered.push(line);
    if (this.#buffered.length < 2 * this.#maxLines) return;
    this.#buffered = this.#buffered.slice(this.#maxLines);
    this.#hasDropped = true;
  }

  /** Prints the buffered lines of these tasks, and their future lines as they arrive. */
  release(taskIds: Iterable<string>): void {
    for (const id of taskIds) this.#released.add(id);
    for (const line of this.#buffered.splice(0)) this.add(line);
  }
}
