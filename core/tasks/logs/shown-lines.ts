// Remembers the lines that the plugin or the dashboard has shown from the logs of pods, to tell which stored logs have
// more. A pod's log does not say which task printed a line, and loses its beginning when it is rotated.
import { jsonIn } from '#core/base/json-fields.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';

export interface ShownLine {
  readonly pod: string;
  /** Absent if the line names no task. */
  readonly taskId?: string;
  /** As the pod wrote it. */
  readonly text: string;
}

/** A log may be followed for days. Beyond this, stored logs repeat lines that were shown. */
const maxLines = 100_000;
/** The fields of a TypeScript worker's JSON line that are not shown as `key=value`. */
export const headFields: ReadonlySet<string> = new Set(['level', 'time', 'pod', 'msg', 'task', 'taskId', 'key']);
const timeAndLevel = /^\d{4}-\S+Z (debug|info|warn|error) /;

export class ShownLines {
  readonly #lines = new Set<string>();

  record({ pod, taskId = '', text }: ShownLine): void {
    if (this.#lines.size >= maxLines) return;
    for (const line of [text, ...storedLinesOf(text)]) this.#lines.add(`${pod} ${taskId} ${comparable(line)}`);
  }

  get isEmpty(): boolean {
    return this.#lines.size === 0;
  }

  /** Whether to show this log too. Only the heading of a lost attempt's log says how it ended. */
  lacks({ pod, taskId, state, text, truncated }: TaskLogFields): boolean {
    const isShown = (line: string): boolean => [taskId, ''].some((id) => this.#lines.has(`${pod} ${id} ${line}`));
    const lines = text.trimEnd().split('\n').map(comparable);
    // A truncated log begins within a line.
    const whole = lines.slice(truncated && lines.length > 1 ? 1 : 0);
    return state === 'Lost' || whole.some((line) => line !== '' && !isShown(line));
  }
}

function comparable(line: string): string {
  return line.replace(timeAndLevel, '').trimEnd();
}

/** Returns a JSON line as a TypeScript worker stores it (`worker-image/logs/format-log-line.ts`), without time and level. */
function storedLinesOf(text: string): readonly string[] {
  const entry = (text.startsWith('{') ? jsonIn(text) : undefined) as Record<string, unknown> | undefined;
  if (entry === undefined) return [];
  const fields = Object.entries(entry).flatMap(([key, value]) =>
    headFields.has(key) ? [] : `${key}=${stringifyJson(value)}`,
  );
  return [entry['msg'], ...fields].join(' ').split('\n');
}
