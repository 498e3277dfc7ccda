// Decides when Celery workers are queried for the options that their app declares for its tasks, such as the queue and
// priority, and how long a sent canvas waits for workers that have not replied.
import type { DeclaredAnswer } from '#io/brokers/declared-tasks.ts';

/** Maximum age of the workers' cached reply. */
const freshMs = 30_000;
/** Minimum interval between queries about a task that no worker has declared. */
const againMs = 1_000;
/**
 * How long canvases wait for a worker's reply. A worker with the `solo` pool may not reply for hours while it runs a
 * task.
 */
export const patienceMs = 30_000;
const maxTrackedTasks = 10_000;

/** Queries the workers, unless they replied less than `maxAgeMs` ago. */
export type AskForOptions = (maxAgeMs: number) => Promise<DeclaredAnswer>;

/** The result of parsing a canvas with the workers' reply. `undeclared` has the tasks that the reply lacks. */
interface ReadWith {
  readonly undeclared: readonly string[];
}

export interface Informed<T> {
  readonly reading: T;
  /** How many workers have not replied, if one of them may know an undeclared task. */
  readonly silent: number;
}

/**
 * Parses canvases with the task options that the workers of a broker declare. While a worker has not replied, a canvas
 * with an undeclared task waits. Each task makes canvases wait once, for at most `patienceMs`.
 */
export class TaskOptions {
  readonly #nowMs: () => number;
  /** When a canvas first waited for a task, by the task's name. */
  readonly #missedAtMs = new Map<string, number>();

  constructor(nowMs = (): number => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** Resolves to undefined if the canvas has to wait. */
  async readWith<T extends ReadWith>(
    ask: AskForOptions,
    read: (answer: DeclaredAnswer) => T | Promise<T>,
  ): Promise<Informed<T> | undefined> {
    const known = await ask(freshMs);
    const first = await read(known);
    if (first.undeclared.length === 0) return { reading: first, silent: 0 };
    if (known.silent > 0 && !this.#isAwaited(first)) return { reading: first, silent: known.silent };
    const newer = await ask(againMs);
    const reading = newer === known ? first : await read(newer);
    if (reading.undeclared.length === 0) return { reading, silent: 0 };
    if (newer.silent > 0) return this.#isAwaited(reading) ? undefined : { reading, silent: newer.silent };
    for (const task of reading.undeclared) this.#missedAtMs.delete(task);
    return { reading, silent: 0 };
  }

  #isAwaited({ undeclared }: ReadWith): boolean {
    const nowMs = this.#nowMs();
    for (const task of undeclared) if (!this.#missedAtMs.has(task)) this.#missedAtMs.set(task, nowMs);
    const isAwaited = undeclared.some((task) => nowMs - (this.#missedAtMs.get(task) ?? nowMs) < patienceMs);
    for (const task of this.#missedAtMs.keys()) {
      if (this.#missedAtMs.size <= maxTrackedTasks) break;
      this.#missedAtMs.delete(task);
    }
    return isAwaited;
  }
}
