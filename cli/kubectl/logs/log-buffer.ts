import type { TaskLogLine } from './task-log-parser.ts';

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
