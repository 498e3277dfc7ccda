// Interprets what a running container shows: the real command line of each Celery process, and the queues of a worker.
import { celeryCommandsOf, type CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import { workerSettingsOf } from '#core/celery/command-line/worker-settings.ts';
import type { Environment, RunningContainer, RunningProcess } from './process-list.ts';

export interface Running {
  readonly container: RunningContainer;
  readonly process: RunningProcess | undefined;
  /** Undefined if no process is recognized as Celery's. */
  readonly command: CeleryCommand | undefined;
}

interface Worker {
  readonly command: CeleryCommand;
  readonly running?: Running;
}

export interface ConsumedQueue {
  readonly name: string;
  readonly isBroadcast: boolean;
}

/** The output of `python/pod_commands/worker_queues.py`. */
export interface QueueReport {
  /** The URL, without its password. */
  readonly broker: string;
  readonly keyPrefix: string;
  /** The name of the app, if one was loaded. */
  readonly app?: string;
  /** The settings `broker_url` and `result_backend`, with their passwords. Each is absent if it is not known. */
  readonly urls?: { readonly broker?: string; readonly results?: string };
  /** The queues of a worker without `-Q`, by the settings of that app. */
  readonly configured?: readonly ConsumedQueue[];
  /** The queues of each worker that answered, by its node name. */
  readonly workers: Readonly<Record<string, readonly ConsumedQueue[]>>;
  /** By node name. */
  readonly concurrency: Readonly<Record<string, number>>;
}

/** The variables that shells, supervisors and Python set for themselves. They say nothing about the app. */
export const shellVariable: RegExp =
  /^(_|(OLD)?PWD|SHLVL|PS1|PATH|HOME|HOSTNAME|TERM|USER|LOGNAME|LC_CTYPE|VIRTUAL_ENV\w*|UV\w*|SUPERVISOR_\w+)$/;

type CeleryProcess = Running & { readonly process: RunningProcess; readonly command: CeleryCommand };

/** The workers and beats of a container. A worker that the app's own program starts has a `script`. */
export function celeryProcessesOf(container: RunningContainer): readonly CeleryProcess[] {
  const all = container.processes.flatMap((process): CeleryProcess[] => {
    const values = Object.entries({ ...container.variables, ...process.variables });
    const variables = new Map(values.map(([name, value]) => [name, { value }]));
    const [command] = celeryCommandsOf({ command: commandLineOf(process.words) }, variables);
    if (process.python === undefined || command === undefined) return [];
    if (command.role === 'beat' || (command.role && command.options.has('--app')))
      return [{ container, process, command }];
    const program = { ...command, role: 'worker', script: command.script ?? 'the program' } as const;
    return process.hasWorkerSignals ? [{ container, process, command: program }] : [];
  });
  const own = all.filter((each) => !all.some(({ process }) => isForkOf(each.process, process)));
  // A program such as watchmedo has the command line of its child.
  const isWrapper = ({ process, command }: CeleryProcess): boolean =>
    !process.hasWorkerSignals &&
    own.some((each) => each.process.parent === process.pid && each.command.role === command.role);
  return own.filter((each) => !isWrapper(each)).map(withEmbeddedBeat);
}

export function isForkOf({ parent, words }: RunningProcess, process: RunningProcess): boolean {
  const hasTitle = /^\[celery( beat|d: (?!.*MainProcess).*)\]$/.test(words.join(' ').trim());
  return parent === process.pid && (hasTitle || words.join() === process.words.join());
}

/** A program shows no `--beat`. Unlike the children that run tasks, its beat keeps the signal handlers of the worker. */
function withEmbeddedBeat(found: CeleryProcess): CeleryProcess {
  const { container, process, command } = found;
  const hasBeat = container.processes.some((each) => isForkOf(each, process) && each.hasWorkerSignals);
  if (command.script === undefined || !hasBeat) return found;
  return { ...found, command: { ...command, options: new Map([...command.options, ['--beat', '']]) } };
}

function commandLineOf(words: readonly string[]): readonly string[] {
  // With setproctitle, a worker has a title such as `[celeryd: celery@pod:MainProcess] -active- (-A shop worker)`.
  const title = /^\[celeryd: .*?\((.*)\)\s*$/.exec(words.join(' '))?.[1];
  if (title !== undefined) return ['celery', ...title.split(' ')];
  if (words[0]?.startsWith('[celery beat]'))
    return [
      'celery',
      'beat',
      ...words
        .join(' ')
        .split(' ')
        .slice(2)
        .filter((word) => word !== 'beat'),
    ];
  // The kernel puts the interpreter before a script, with a path that the next image may not have.
  return words[1]?.endsWith('/celery') === true ? words.slice(1) : words;
}

/**
 * The queues that a worker consumes: by its own answer, or else by its command and the app's settings. Undefined if
 * neither shows them.
 */
export function queuesOfWorker(
  worker: Worker,
  report: QueueReport | undefined,
): { readonly queues: readonly ConsumedQueue[]; readonly isAnswer: boolean } | undefined {
  const answers = Object.entries(report?.workers ?? {}).filter(([node]) => isNodeOf(worker, node));
  // The queue of `worker_direct` exists only as long as its worker.
  const answered = answers.flatMap(([, queues]) => queues).filter(({ name }) => !name.endsWith('.dq2'));
  if (answers.length > 0) return { queues: answered, isAnswer: true };
  const { queues: names, excludedQueues, unresolved } = workerSettingsOf(worker.command);
  if (worker.command.script !== undefined || unresolved.some((each) => each.startsWith('--queues'))) return undefined;
  const queues =
    names?.map((name) => report?.configured?.find((each) => each.name === name) ?? { name, isBroadcast: false }) ??
    report?.configured;
  return queues && { queues: queues.filter(({ name }) => !excludedQueues.includes(name)), isAnswer: false };
}

/** Undefined unless exactly one answer is the worker's. */
export function concurrencyOfWorker(worker: Worker, { concurrency }: QueueReport): number | undefined {
  const [own, ...others] = Object.entries(concurrency).filter(([node]) => isNodeOf(worker, node));
  return others.length === 0 ? own?.[1] : undefined;
}

/** `workers` are those of one pod. The answers of those with the same name cannot be told apart, and are left out. */
export function withoutSharedAnswers(report: QueueReport, workers: readonly Worker[]): QueueReport {
  const isShared = (node: string): boolean => workers.filter((each) => isNodeOf(each, node)).length > 1;
  const own = <T>(all: Readonly<Record<string, T>>) =>
    Object.fromEntries(Object.entries(all).filter(([node]) => !isShared(node)));
  return { ...report, workers: own(report.workers), concurrency: own(report.concurrency) };
}

function isNodeOf({ running }: Worker, node: string): boolean {
  if (running === undefined) return false;
  const own = nodeNameOf(running);
  return own.startsWith('@') ? node.endsWith(own) : node === own;
}

/** Only `@HOST` if the process does not show the name. */
export function nodeNameOf({ container: { hostname }, process, command }: Running): string {
  const ofTitle = /^\[celeryd: (\S+):MainProcess/.exec(String(process?.words[0]))?.[1];
  if (command === undefined || command.script !== undefined) return ofTitle ?? `@${hostname}`;
  const [host, name] = (command.options.get('--hostname') ?? '').split('@').toReversed();
  const [short = '', ...domain] = hostname.split('.');
  const parts: Environment = { '%h': hostname, '%n': short, '%d': domain.join('.') };
  return `${name || 'celery'}@${host || hostname}`.replaceAll(/%[hnd]/g, (part) => parts[part] ?? part);
}
