// Delays the tasks of a cached map with `chunk` or `batch` until a loss of the map's state in Redis would be noticed.
//
// Such a map groups several items into each task. When it begins, it puts cache hits and cache misses into separate
// tasks, so the grouping depends on what the cache holds at that moment. If Redis lost the grouping unnoticed, the map
// would begin again and group the items differently. Results of tasks that were already sent would then be attributed
// to the wrong items.
//
// The operator notices a loss when the run's revision (a counter of its state changes) is lower in Redis than in the
// Workflow's status. So the tasks wait until the status has a revision that includes the grouping.
import { enclosingMapOf } from '#core/workflow/state/expanded-map.ts';
import type { CachingRun } from './cache-ports.ts';

/** Decides for one run which tasks (members) of its maps with grouped items may be published. */
export class GroupedMapGate {
  /** The revision that the members held back in this pass wait for. */
  awaitedRev: number | undefined;
  readonly #run: CachingRun;
  /** By the state slot of a map: a revision at which it had begun. */
  readonly #revs = new Map<number, number>();

  constructor(run: CachingRun) {
    this.#run = run;
  }

  /** Whether the member in this state slot may be published. */
  allows(at: number): boolean {
    const { view, rev, isAhead, statusRev } = this.#run;
    const map = enclosingMapOf(view.state.maps, at) ?? -1;
    // `isAhead`: Redis has not acknowledged the latest change yet. It may contain the grouping, and will be `rev + 1`.
    const begunAt = this.#revs.get(map) ?? (isAhead ? rev + 1 : rev);
    this.#revs.set(map, begunAt);
    if (begunAt > statusRev) this.awaitedRev = Math.max(begunAt, this.awaitedRev ?? 0);
    return begunAt <= statusRev;
  }

  clear(): void {
    this.#revs.clear();
  }
}
