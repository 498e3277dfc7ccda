// Computes how many tasks the live workers of each queue can run concurrently. The engine sizes a queue's backpressure
// limit from this number.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { knownBatchSizeOf, reportedBatchSizeOf } from '#core/pools/scaling/batch-size.ts';
import { keyOf } from '#io/kube/object.ts';
import { connectionKeyOf, type ConnectionRef } from '../../connections/connection-state.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import { resolvePoolQueues } from '../../observed/pool-queues.ts';
import type { DepthReading } from './depth-reading.ts';

/** How long a computed capacity is cached. It is needed for every message, but pods and readings change more slowly. */
const cacheTtlMs = 200;

export interface LiveCapacityOptions {
  readonly reflectors: Pick<Reflectors, 'workerPools' | 'taskQueues' | 'deployments' | 'pods'>;
  readonly readingOf: (ref: ConnectionRef) => DepthReading | undefined;
  /** A monotonic clock, in milliseconds. */
  readonly nowMs: () => number;
}

/**
 * The capacity of live workers, by queue. Arpeggio's own workers report their slots. For Celery workers, and for a
 * worker that has just become ready, the pool's `concurrency` is used. A slot counts once for each call of a full batch.
 */
export class LiveCapacity {
  readonly #options: LiveCapacityOptions;
  readonly #cache = new Map<string, { readonly atMs: number; readonly capacity: ReadonlyMap<string, number> }>();

  constructor(options: LiveCapacityOptions) {
    this.#options = options;
  }

  /** The capacity for a queue of this connection, by its wire name. Undefined if no pool with workers serves it. */
  capacityOf(ref: ConnectionRef, queueName: string): number | undefined {
    const key = connectionKeyOf(ref);
    const nowMs = this.#options.nowMs();
    let cached = this.#cache.get(key);
    if (cached === undefined || nowMs - cached.atMs >= cacheTtlMs) {
      cached = { atMs: nowMs, capacity: this.#count(ref) };
      this.#cache.set(key, cached);
    }
    return cached.capacity.get(queueName);
  }

  #count(ref: ConnectionRef): ReadonlyMap<string, number> {
    const { reflectors, readingOf } = this.#options;
    const leases = new Map(readingOf(ref)?.leases.map((lease) => [lease.podUid, lease]));
    const capacity = new Map<string, number>();
    for (const pool of reflectors.workerPools.group(ref.namespace)) {
      const count = this.#capacityOf(pool, leases);
      const served = resolvePoolQueues(pool, (name) => reflectors.taskQueues.get(`${ref.namespace}/${name}`));
      if (count === 0 || !served.ok || served.value.ref.name !== ref.name) continue;
      for (const name of served.value.queueNames) capacity.set(name, (capacity.get(name) ?? 0) + count);
    }
    return capacity;
  }

  #capacityOf(pool: WorkerPool, leases: ReadonlyMap<string, DepthReading['leases'][number]>): number {
    const { deployments, pods } = this.#options.reflectors;
    const key = keyOf(pool);
    const workers = pods.group(key).flatMap(({ metadata }) => leases.get(metadata.uid ?? '') ?? []);
    const reportedSlots = workers.reduce((sum, { slots }) => sum + slots, 0);
    const ready = deployments.get(key)?.status?.readyReplicas ?? 0;
    // The pool's status has the batch size only seconds after its workers, and batches would not fill until then.
    const batchSize = reportedBatchSizeOf(workers) ?? knownBatchSizeOf(pool);
    return Math.max(reportedSlots, ready * pool.spec.concurrency) * batchSize;
  }
}
