// Finds which container images run the tasks of a TaskQueue. The result cache uses them to tell which image has
// computed a result.
import { podNameOf } from '#core/attempts/event-batch.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import { imageOf, type WorkerGroupDeps } from './workers/worker-groups.ts';
import { currentPodsOf } from './pool-apps.ts';

type Observed = WorkerGroupDeps['reflectors'];

/** The images of the workers of a namespace's TaskQueues, under the names that their WorkerPools use. */
export class QueueImages {
  readonly #namespace: string;
  readonly #observed: Observed;

  constructor(namespace: string, observed: Observed) {
    this.#namespace = namespace;
    this.#observed = observed;
  }

  /** The images that the pools of a queue specify. */
  wanted(taskQueue: string | undefined): readonly string[] {
    return distinct(this.#poolsOf(taskQueue).map((pool) => this.#imageOf(pool)));
  }

  /**
   * The images that may have run a task that has just ended: that of its worker's pod if known, otherwise those of all
   * pods.
   */
  possible(taskQueue: string | undefined, worker: string | undefined): readonly string[] {
    const pods = this.#poolsOf(taskQueue).flatMap((pool) => this.#podsOf(pool));
    const workerPod = worker === undefined ? undefined : pods.find(({ name }) => name === podNameOf(worker));
    if (workerPod !== undefined) return [workerPod.image];
    return pods.length === 0 ? this.wanted(taskQueue) : distinct(pods.map(({ image }) => image));
  }

  #poolsOf(taskQueue: string | undefined): readonly WorkerPool[] {
    return this.#observed.workerPools
      .group(this.#namespace)
      .filter(({ spec }) => spec.queues.includes(taskQueue ?? ''));
  }

  #imageOf(pool: WorkerPool): string {
    return (
      pool.spec.image ?? this.#observed.deployments.get(keyOf(pool))?.spec?.template?.spec?.containers?.[0]?.image ?? ''
    );
  }

  /** Includes terminating pods, which still finish tasks. Admission may have rewritten the image name of all pods. */
  #podsOf(pool: WorkerPool): readonly { readonly name: string; readonly image: string }[] {
    const current = new Set(currentPodsOf(pool, this.#observed).map(imageOf));
    return this.#observed.pods.group(keyOf(pool)).map((pod) => {
      const image = imageOf(pod);
      return { name: pod.metadata.name, image: current.has(image) ? this.#imageOf(pool) : image };
    });
  }
}

function distinct(images: readonly string[]): readonly string[] {
  return [...new Set(images)].filter((image) => image !== '').toSorted();
}
