// Decides when Celery workers are queried for the options that their app declares for its tasks, such as the queue and
// priority, and how long a sent canvas waits for workers that have not replied.
import type { DeclaredTasksReply, QueryPurpose } from '#io/brokers/declared-tasks.ts';

/** Maximum age of the workers' cached reply. */
const maxReplyAgeMs = 30_000;
/** Minimum interval between queries about a task that no worker has declared. */
const minQueryIntervalMs = 1_000;
/**
 * How long canvases wait for a worker's reply. A worker with the `solo` pool may not reply for hours while it runs a
 * task.
 */
export const workerReplyTimeoutMs = 30_000;
const maxTrackedTasks = 10_000;

/** Queries the workers, unless they replied less than `maxAgeMs` ago. */
export type QueryTaskOptions = (maxAgeMs: number, purpose: QueryPurpose) => Promise<DeclaredTasksReply>;

/** The result of parsing a canvas with the workers' reply. `undeclared` has the tasks that the reply lacks. */
interface HasUndeclaredTasks {
  readonly undeclared: readonly string[];
}

export interface ReadWithOptions<T> {
  readonly reading: T;
  /** How many workers have not replied, if one of them may know an undeclared task. */
  readonly silent: number;
}

/**
 * Parses canvases with the task options that the workers of a broker declare. While a worker has not replied, a canvas
 * with an undeclared task waits. Each task makes canvases wait once, for at most `workerReplyTimeoutMs`.
 */
export class DeclaredTaskOptions {
  readonly #nowMs: () => number;
  /** When a canvas first waited for a task, by the task's name. */
  readonly #waitingSinceMs = new Map<string, number>();

  constructor(nowMs = (): number => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** Resolves to undefined if the canvas has to wait. */
  async readWith<T extends HasUndeclaredTasks>(
    query: QueryTaskOptions,
    read: (answer: DeclaredTasksReply) => T | Promise<T>,
  ): Promise<ReadWithOptions<T> | undefined> {
    const cached = await query(maxReplyAgeMs, 'Canvas');
    const first = await read(cached);
    if (first.undeclared.length === 0) return { reading: first, silent: 0 };
    if (cached.silent > 0 && !this.#shouldWait(first)) return { reading: first, silent: cached.silent };
    const newer = await query(minQueryIntervalMs, 'UnknownTask');
    const reading = newer === cached ? first : await read(newer);
    if (reading.undeclared.length === 0) return { reading, silent: 0 };
    if (newer.silent > 0) return this.#shouldWait(reading) ? undefined : { reading, silent: newer.silent };
    for (const task of reading.undeclared) this.#waitingSinceMs.delete(task);
    return { reading, silent: 0 };
  }

  #shouldWait({ undeclared }: HasUndeclaredTasks): boolean {
    const nowMs = this.#nowMs();
    for (const task of undeclared) if (!this.#waitingSinceMs.has(task)) this.#waitingSinceMs.set(task, nowMs);
    const shouldWait = undeclared.some(
      (task) => nowMs - (this.#waitingSinceMs.get(task) ?? nowMs) < workerReplyTimeoutMs,
    );
    for (const task of this.#waitingSinceMs.keys()) {
      if (this.#waitingSinceMs.size <= maxTrackedTasks) break;
      this.#waitingSinceMs.delete(task);
    }
    return shouldWait;
  }
}
