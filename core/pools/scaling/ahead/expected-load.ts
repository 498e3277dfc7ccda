// Projects how many concurrent tasks a worker pool will have when expected work arrives, so that `startAhead` can start
// the right number of pods. Consecutive steps can reuse one pod, while parallel steps need several.
import type { EndingWork, ExpectedWork } from './expected-work.ts';

/** The limits that determine how much of a queue's expected work falls to this pool. */
export interface QueueCapacity {
  /** The number of tasks for which more preferred pools have capacity. */
  readonly elsewhere: number;
  /** The maximum number of tasks that the queue's rules allow to start at once. */
  readonly maxStarts: number;
}

/** The work that a pool has now. */
export interface CurrentLoad {
  readonly tasks: number;
  /** The slots of the pods that these tasks need. */
  readonly slots: number;
  readonly ending: readonly EndingWork[];
  /** How long a task of the pool takes on average. Absent while unknown. */
  readonly taskMs?: number | undefined;
  readonly capacities: ReadonlyMap<string, QueueCapacity>;
}

/** Minimum assumed duration of a task, so that delayed messages of the same second count as concurrent. */
const minTaskMs = 1_000;
const unlimitedCapacity: QueueCapacity = { elsewhere: 0, maxStarts: Infinity };

/** The number of tasks that a pool has at each moment at which some expected work begins. */
export class ExpectedLoad {
  readonly #current: CurrentLoad;
  readonly #moments: readonly { readonly work: ExpectedWork; tasks: number; readonly added: Map<string, number> }[];

  /** `all` is all the work that may be added later. */
  constructor(all: readonly ExpectedWork[], present: CurrentLoad, nowMs: number) {
    this.#current = present;
    this.#moments = all.map((work) => ({ work, tasks: remainingTasksAt(work, present, nowMs), added: new Map() }));
  }

  /**
   * Adds work. Returns the peak number of tasks that the pool has while the work lasts, or 0 if other pools take all of
   * it.
   */
  add(work: ExpectedWork): number {
    const { capacities, taskMs = Infinity } = this.#current;
    const { queue, atMs, tasks, untilMs = atMs + Math.max(minTaskMs, taskMs) } = work;
    const { elsewhere, maxStarts } = capacities.get(queue) ?? unlimitedCapacity;
    const forThisPool = (count: number): number => Math.max(0, Math.min(count, maxStarts) - elsewhere);
    let peak = 0;
    for (const moment of this.#moments) {
      if (moment.work.atMs < atMs || moment.work.atMs >= untilMs) continue;
      const before = moment.added.get(queue) ?? 0;
      const more = forThisPool(before + tasks) - forThisPool(before);
      moment.added.set(queue, before + tasks);
      moment.tasks += more;
      if (more > 0) peak = Math.max(peak, moment.tasks);
    }
    return peak;
  }
}

/**
 * Returns how many of the current tasks remain when the work begins. Negative if tasks end in another pool of the
 * queue, whose pods are then free. An overdue task ends at an unknown time, but certainly before the later steps of its
 * own run.
 */
function remainingTasksAt(
  { atMs, workflow }: ExpectedWork,
  { tasks, slots, ending, taskMs }: CurrentLoad,
  nowMs: number,
): number {
  let ended = 0;
  for (const each of ending) if (each.atMs <= atMs && (!each.isLate || each.workflow === workflow)) ended += each.tasks;
  const rounds = taskMs === undefined ? 0 : Math.floor(Math.max(0, atMs - nowMs) / Math.max(1, taskMs));
  return tasks - Math.max(ended, Math.min(tasks, slots * rounds));
}
