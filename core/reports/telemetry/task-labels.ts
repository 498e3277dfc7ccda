// Limits the cardinality of the Prometheus label `task` in each namespace, because one task name costs about forty
// series. At the limit, a new name replaces one that has been unused for an hour, or else is reported as `(other)`.
import { otherTasks } from '#core/tasks/attempts/aggregate/retention-limits.ts';

const evictAfterMs = 3_600_000;

/** Chooses the value of the label `task`, with least-recently-used eviction. */
export class TaskLabels {
  readonly #maxNames: number;
  /** By namespace: when each name was last used, oldest first. */
  readonly #used = new Map<string, Map<string, number>>();

  constructor(maxNames = 100) {
    this.#maxNames = maxNames;
  }

  /** Returns the label value for a task, and the evicted value, if any, whose series must be deleted. */
  labelOf(namespace: string, task: string, nowMs: number): { readonly task: string; readonly replaced?: string } {
    if (task === otherTasks) return { task };
    const used = this.#used.get(namespace) ?? new Map<string, number>();
    this.#used.set(namespace, used);
    if (used.delete(task) || used.size < this.#maxNames) {
      used.set(task, nowMs);
      return { task };
    }
    const [replaced, atMs = nowMs] = used.entries().next().value ?? [];
    if (replaced === undefined || nowMs - atMs < evictAfterMs) return { task: otherTasks };
    used.delete(replaced);
    used.set(task, nowMs);
    return { task, replaced };
  }
}
