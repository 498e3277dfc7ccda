// Keeps a WorkerPool from scaling up for messages that only wait for a later eta. It samples the etas in queues whose
// messages no worker has moved to the schedule in Redis (where they wait without a worker) yet, and estimates the
// fraction that is due.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { dueFractionOf } from '#core/pools/scaling/early-messages.ts';
import { keyOf } from '#io/kube/object.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { inFlightOf, type DepthReading } from '../../maintenance/depths/depth-reading.ts';
import { keyedQueues } from '../../maintenance/depths/keyed-queues.ts';
import { queuesOfPool } from '../../observed/pool-queues.ts';
import { workersOfQueue } from '../../observed/workers/serving-workers.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** A slow sample does not delay the pool: after this time all messages count as due. */
const SAMPLE_TIMEOUT_MS = 5_000;
/** The sample that represents a queue in which every message is due. */
const allDue = [''];

interface Sample {
  /** The number of messages in the queue when the sample was taken. */
  readonly count: number;
  readonly etas: Promise<readonly string[]>;
}

type Deps = Pick<ControllerDeps, 'reflectors' | 'connections' | 'depths' | 'nowMs' | 'timers' | 'log'>;

/**
 * Only queues whose workers have not started any task are sampled. So a wrong sample holds a pool back at most until
 * its first task starts.
 */
export class EtaSampler {
  readonly #deps: Deps;
  readonly #samples = new WeakMap<OpenConnection, Map<string, Sample>>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The fraction of messages that is due, for each queue of the pool in which it is less than 1. */
  async dueFractionsOf(pool: WorkerPool): Promise<ReadonlyMap<string, number>> {
    const { reflectors, connections, depths } = this.#deps;
    const queues = queuesOfPool(pool, (name) => reflectors.taskQueues.get(`${pool.metadata.namespace}/${name}`));
    if (!queues.ok || pool.spec.autoscaling === undefined || pool.spec.paused === true) return new Map();
    const { ref, queueNames } = queues.value;
    const state = connections.get(ref);
    const reading = depths.get(ref);
    if (state.state !== 'Ready' || reading?.schedule === undefined) return new Map();
    const filled = this.#findCandidates(state.connection, reading, queueNames);
    // This few messages need at most one pod, whatever their etas.
    if (filled.reduce((sum, queue) => sum + countOf(reading, queue), 0) <= pool.spec.concurrency) return new Map();
    // On RabbitMQ a worker can overtake a sampled message, so a pool that cannot grow is not sampled.
    const pods = reflectors.pods.group(keyOf(pool)).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    if (pods.length >= pool.spec.autoscaling.maxReplicas) return new Map();
    const fractions = await Promise.all(
      filled.map(async (queue) => [queue, await this.#dueFractionOf(state.connection, reading, queue)] as const),
    );
    return new Map(fractions.filter(([, fraction]) => fraction < 1));
  }

  /** Returns the queues that may be sampled, and drops the samples of the others. */
  #findCandidates(connection: OpenConnection, reading: DepthReading, queues: readonly string[]): readonly string[] {
    // For a keyed queue, the operator itself moves the messages that are not due to the schedule.
    const byWorkers = queues.filter((queue) => reading.waiting.has(queue) && !keyedQueues(reading).has(queue));
    const filled = byWorkers.filter(
      (queue) => countOf(reading, queue) > 0 && reading.schedule?.off.has(queue) !== true,
    );
    const hasActiveWorker = (queue: string): boolean =>
      workersOfQueue(this.#deps.reflectors, connection.ref, queue, reading.leases).some(
        ({ done, busy }) => (done === undefined ? busy : done.ended + done.running) > 0,
      );
    const found = filled.filter((queue) => !hasActiveWorker(queue));
    for (const queue of queues) if (!found.includes(queue)) this.#samples.get(connection)?.delete(queue);
    return found;
  }

  async #dueFractionOf(connection: OpenConnection, reading: DepthReading, queue: string): Promise<number> {
    const { reflectors, nowMs } = this.#deps;
    const etas = await this.#sample(connection, queue, countOf(reading, queue));
    if (etas.length > 0) return dueFractionOf(etas, nowMs());
    // The queue is empty by now. A worker that took the messages and has started none is moving them to the schedule.
    this.#samples.get(connection)?.delete(queue);
    return workersOfQueue(reflectors, connection.ref, queue, reading.leases).length > 0 ? 0 : 1;
  }

  /**
   * Samples again only if due messages may have arrived behind the others. On RabbitMQ, each sample counts as a
   * delivery.
   */
  async #sample(connection: OpenConnection, queue: string, count: number): Promise<readonly string[]> {
    const samples = this.#samples.getOrInsertComputed(connection, () => new Map());
    const known = samples.get(queue);
    if (known !== undefined) {
      const etas = await known.etas;
      if (count <= known.count || dueFractionOf(etas, this.#deps.nowMs()) === 1) return etas;
    }
    const etas = this.#sampleBroker(connection, queue);
    samples.set(queue, { count, etas });
    return etas;
  }

  #sampleBroker({ broker, ref }: OpenConnection, queue: string): Promise<readonly string[]> {
    const { timers, log } = this.#deps;
    return new Promise((resolve) => {
      const stop = timers.after(SAMPLE_TIMEOUT_MS, () => resolve(allDue));
      void broker.schedule
        .sampleEtas(queue)
        .catch((err: unknown) => {
          log.debug(
            { ...ref, queue, err },
            'the etas of waiting messages could not be read; autoscaling counts all of them as due',
          );
          return allDue;
        })
        .then(resolve)
        .finally(stop);
    });
  }
}

function countOf(reading: DepthReading, queue: string): number {
  return (reading.waiting.get(queue) ?? 0) + (inFlightOf(reading, queue) ?? 0);
}
