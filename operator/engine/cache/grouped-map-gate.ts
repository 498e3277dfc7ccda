// Holds back the members of a cached map until the Workflow's status has recorded a revision (version of the run's
// stored state) at which the map had begun, so that a loss of that state would be noticed.
import { enclosingMapOf } from '#core/workflow/state/expanded-map.ts';
import type { CachingRun } from './cache-ports.ts';

/**
 * Which items a member has depends on what the cache held when its map began. If Redis lost that state unnoticed, the
 * map would begin again with other groups, and mistake the results of the earlier messages for those of other items. So
 * members are published only once the status has a revision that would reveal the loss.
 */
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
