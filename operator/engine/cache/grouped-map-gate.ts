// When a map with `cache` begins, its items are assigned to its tasks (members) by what the cache holds at that moment.
// If Redis lost that assignment unnoticed, the map would begin again with a different one. It would then mistake the
// results of the earlier messages for those of other items.
//
// The operator notices a loss when the run's revision in Redis is lower than the one in the Workflow's status. So this
// gate holds back the members until the status has a revision that includes the assignment.
import { enclosingMapOf } from '#core/workflow/state/expanded-map.ts';
import type { CachingRun } from './cache-ports.ts';

/** Decides for one run which members of its cached maps may be published. */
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
    const begunAt = this.#revs.get(map) ?? (isAhead ? rev + 1 : rev);
    this.#revs.set(map, begunAt);
    if (begunAt > statusRev) this.awaitedRev = Math.max(begunAt, this.awaitedRev ?? 0);
    return begunAt <= statusRev;
  }

  clear(): void {
    this.#revs.clear();
  }
}
