// An observable map of the WorkerPools that cannot run the pods that they request. The WorkerPool controller writes it.
// Other pools read it to take over the work, and queues and Workflows to explain why tasks wait.
import { Listeners } from '#core/base/listeners.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import type { StuckPool, StuckVerdict } from '../../conditions/pool-stuck.ts';

interface StuckEntry extends StuckPool {
  /** The generation of the spec that was found stuck. A newer spec may solve the problem. */
  readonly generation: number;
}

/**
 * A pool without any pod proves nothing, so it stays marked as stuck until one of its pods runs or its spec changes.
 */
export class StuckPools {
  readonly #entries = new Map<string, StuckEntry>();
  readonly #listeners = new Listeners<[namespace: string]>();

  /** By `namespace/name`. */
  get(key: string): StuckPool | undefined {
    return this.#entries.get(key);
  }

  record(pool: WorkerPool, { state, stuck }: StuckVerdict): void {
    const key = keyOf(pool);
    const { generation, namespace } = pool.metadata;
    const before = this.#entries.get(key);
    if (stuck !== undefined) this.#entries.set(key, { ...stuck, generation });
    else if (state === 'Able' || before?.generation !== generation) this.#entries.delete(key);
    if (isSame(before, this.#entries.get(key))) return;
    this.#listeners.notify(namespace);
  }

  forget(key: string): void {
    this.#entries.delete(key);
  }

  /**
   * Calls the listener with the namespace of a pool that became stuck, recovered, or has a different number of running
   * pods.
   */
  subscribe(listener: (namespace: string) => void): () => void {
    return this.#listeners.add(listener);
  }
}

/** Ignores the messages, since they may contain a number of seconds that grows. */
function isSame(one: StuckPool | undefined, other: StuckPool | undefined): boolean {
  return one?.reason === other?.reason && one?.running === other?.running && one?.isStarting === other?.isStarting;
}
