// Selects the lines of a worker pod's log that `kubectl arpeggio logs` shows, and gives each its level and fields.
import { decodeTaskId } from '#core/base/task-id.ts';
import { messageOfLine, type Message } from '#core/tasks/logs/pod-log.ts';
import { headFields, type ShownLine } from '#core/tasks/logs/shown-lines.ts';
import type { LogEntry } from '../../show/log-line.ts';

/** Selects the tasks whose lines are shown. */
export interface TaskLogFilter {
  /** The twelve hex digits of `status.run`, with which every task id of the run begins. */
  readonly run: string;
  /** Maps the task ids that a Celery client chose to their steps. */
  readonly given?: ReadonlyMap<string, number> | undefined;
  /** Only tasks of these step numbers. By default, all steps. */
  readonly steps?: ReadonlySet<number>;
  /** Only the attempts with these task ids. By default, all attempts. */
  readonly ids?: ReadonlySet<string>;
  /** Also shows lines that name no task. */
  readonly isAll?: boolean;
}

/** One log line of a worker, with its timestamp. */
export interface TaskLogLine extends ShownLine {
  /** RFC 3339, as written by the Kubernetes node. */
  readonly at: string;
  readonly entry: LogEntry;
}

export function stepOfTaskId(taskId: string, { given }: TaskLogFilter): number | undefined {
  return given?.get(taskId) ?? decodeTaskId(taskId)?.step;
}

/** Matches what may be a task id in an app's own format: the `id` of `task[id]`, and any UUID. */
const idPatterns = [/(?<=\w\[)[^[\]]+(?=\])/g, /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g];

/** TypeScript workers write pino's numbers. Its `trace` counts as `debug`, and `fatal` as `error`. */
const levels: Readonly<Record<string, LogEntry['level']>> = {
  10: 'debug',
  20: 'debug',
  40: 'warn',
  50: 'error',
  60: 'error',
};

export class TaskLogSelector {
  readonly #pod: string;
  readonly #filter: TaskLogFilter;
  #message: Message | undefined;

  constructor(pod: string, wanted: TaskLogFilter) {
    this.#pod = pod;
    this.#filter = wanted;
  }

  /**
   * Parses a line that begins with a timestamp, as with `timestamps=true`. Returns undefined if the filter excludes it.
   */
  read(line: string): TaskLogLine | undefined {
    const space = line.indexOf(' ');
    const [at, text] = space === -1 ? ['', line] : [line.slice(0, space), line.slice(space + 1)];
    this.#message = messageOfLine(text, this.#message, () =>
      idPatterns.flatMap((each) => text.match(each) ?? []).find((id) => this.#isOfRun(id)),
    );
    const taskId = this.#isOfRun(this.#message.taskId ?? '') ? this.#message.taskId : undefined;
    if (!this.#isSelected(taskId)) return undefined;
    return { at, pod: this.#pod, text, ...(taskId === undefined ? {} : { taskId }), entry: entryOf(text, this.#pod) };
  }

  #isOfRun(taskId: string): boolean {
    return this.#filter.given?.has(taskId) === true || decodeTaskId(taskId)?.run48 === this.#filter.run;
  }

  #isSelected(taskId: string | undefined): boolean {
    const { steps, ids, isAll = false } = this.#filter;
    if (taskId === undefined) return isAll;
    const step = stepOfTaskId(taskId, this.#filter);
    return (ids?.has(taskId) ?? true) && (steps === undefined || (step !== undefined && steps.has(step)));
  }
}

function entryOf(text: string, pod: string): LogEntry {
  const fields = jsonOf(text);
  if (fields === undefined) return { level: levelOf(text), message: text, task: pod, fields: {} };
  const { level, msg, task } = fields;
  return {
    level: (typeof level === 'number' ? levels[level] : undefined) ?? 'info',
    message: typeof msg === 'string' ? msg : '',
    task: typeof task === 'string' ? task : pod,
    fields: Object.fromEntries(Object.entries(fields).filter(([name]) => !headFields.has(name))),
  };
}

function levelOf(text: string): LogEntry['level'] {
  const word = /^\[[^\]]*: (DEBUG|WARNING|ERROR|CRITICAL)\//.exec(text)?.[1];
  if (word === undefined) return 'info';
  return word === 'DEBUG' ? 'debug' : word === 'WARNING' ? 'warn' : 'error';
}

function jsonOf(text: string): Readonly<Record<string, unknown>> | undefined {
  if (!text.startsWith('{')) return undefined;
  try {
    return JSON.parse(text) as Readonly<Record<string, unknown>>;
  } catch {
    return undefined;
  }
}
