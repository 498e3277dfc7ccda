// Counts, by queue, the tasks of an engine's runs that wait for a countdown, an `eta` or a retry backoff. The counts go
// into each reading of queue depths.
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { retriesAt, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { LiveRun } from './live-run.ts';

type Counts = ReadonlyMap<string, number>;

/** A run, and whether its driver considers it active. */
interface DriverState {
  readonly run: LiveRun;
  readonly isActive: boolean;
}

/** `count` is called several times a second, so it recounts only the runs that have changed. */
export class ScheduledTasks {
  readonly #changed = new Set<DriverState>();
  /** The runs that contribute to the sums, by UID. */
  readonly #known = new Map<string, { readonly rev: number; readonly counts: Counts }>();
  readonly #sums = new Map<string, number>();

  markChanged(driver: DriverState): void {
    this.#changed.add(driver);
  }

  forget(driver: DriverState): void {
    this.#changed.delete(driver);
    this.subtract(driver.run.key.uid);
  }

  count(): Counts {
    for (const driver of this.#changed) this.recount(driver);
    this.#changed.clear();
    return new Map(this.#sums);
  }

  /** The counts stay until the next call for this run, or `subtract`, and do not retain the run. */
  recount(driver: DriverState): void {
    const { run } = driver;
    const waits = driver.isActive && run.view.evaluation.nextDueTicks !== undefined;
    if (waits && this.#known.get(run.key.uid)?.rev === run.rev) return;
    this.subtract(run.key.uid);
    if (!waits) return;
    const counts = countIn(run);
    this.#known.set(run.key.uid, { rev: run.rev, counts });
    this.#add(counts, 1);
  }

  subtract(uid: string): void {
    this.#add(this.#known.get(uid)?.counts ?? new Map(), -1);
    this.#known.delete(uid);
  }

  #add(counts: Counts, sign: 1 | -1): void {
    for (const [queue, count] of counts) {
      const sum = (this.#sums.get(queue) ?? 0) + sign * count;
      if (sum === 0) this.#sums.delete(queue);
      else this.#sums.set(queue, sum);
    }
  }
}

function countIn(run: LiveRun): Counts {
  const { slots, maps } = run.view.state;
  const queues = new Map<string, string | undefined>();
  const counts = new Map<string, number>();
  forEachTaskSlot(run.plan, maps, (step, _member, at) => {
    if (slotStateAt(slots, at) !== 'Scheduled') return;
    // A retry may go to another queue than the first attempt.
    const alike = `${step.index}/${retriesAt(slots, at)}`;
    if (!queues.has(alike)) queues.set(alike, run.queueOf(at));
    const queue = queues.get(alike);
    if (queue !== undefined) counts.set(queue, (counts.get(queue) ?? 0) + 1);
  });
  return counts;
}
