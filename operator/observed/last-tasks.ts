import { connectionKeyOf } from '../connections/connection-state.ts';
import type { Depths } from '../depths/depths.ts';
import type { DepthReading } from '../depths/depth-reading.ts';
import { podUidGroup, poolKeyOf, type Reflectors } from './reflectors.ts';

export interface LastTasksDeps {
  readonly depths: Pick<Depths, 'subscribe'>;
  readonly reflectors: { readonly pods: Pick<Reflectors['pods'], 'group'> };
  readonly nowMs: () => number;
}

interface Counted {
  /** How many tasks the worker has ended. */
  readonly ended: number;
  /** Whether a reading has shown it with a task since that number changed. */
  readonly wasBusy: boolean;
}

/**
 * When each pool last had a task. A reconciliation sees only the latest reading, and may come seconds after the one
 * before. A short task shows in no reading at all, but only in the count of its worker.
 */
export class LastTasks {
  readonly #deps: LastTasksDeps;
  /** By the key of the pool. */
  readonly #atMs = new Map<string, number>();
  /** By connection and by the UID of the pod. */
  readonly #counts = new Map<string, ReadonlyMap<string, Counted>>();
  readonly close: () => void;

  constructor(deps: LastTasksDeps) {
    this.#deps = deps;
    this.close = deps.depths.subscribe(({ ref, reading }) => {
      if (reading !== undefined) this.#take(connectionKeyOf(ref), reading);
    });
  }

  /** Undefined if this operator has seen no task of the pool. */
  atMsOf(poolKey: string): number | undefined {
    return this.#atMs.get(poolKey);
  }

  forget(poolKey: string): void {
    this.#atMs.delete(poolKey);
  }

  #take(connection: string, reading: DepthReading): void {
    const [busy, before] = [busyPodsIn(reading), this.#counts.get(connection)];
    const counts = new Map<string, Counted>();
    for (const podUid of busy) this.#note(podUid);
    for (const { podUid, done } of reading.leases) {
      if (done === undefined) continue;
      const { ended, wasBusy } = before?.get(podUid) ?? { ended: done.ended, wasBusy: false };
      // The count comes later than the end of a task, so it must not delay a pool whose task was seen.
      if (done.ended > ended && !wasBusy) this.#note(podUid);
      counts.set(podUid, { ended: done.ended, wasBusy: busy.has(podUid) || (wasBusy && done.ended === ended) });
    }
    this.#counts.set(connection, counts);
  }

  #note(podUid: string): void {
    const { reflectors, nowMs } = this.#deps;
    for (const pod of reflectors.pods.group(podUidGroup(podUid))) this.#atMs.set(poolKeyOf(pod), nowMs());
  }
}

/** The UIDs of the pods that have a task. Leases are older than the claimed messages, so they count only in their place. */
function busyPodsIn({ taken, leases }: DepthReading): ReadonlySet<string> {
  const busy =
    taken?.filter(({ count }) => count > 0) ?? leases.filter((each) => (each.done?.running ?? each.busy) > 0);
  return new Set(busy.map(({ podUid }) => podUid));
}
