// Finds which container images run the tasks of a TaskQueue. The result cache uses them to tell which image has
// computed a result.
import { podNameOf } from '#core/tasks/attempts/event-batch.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import { imageOf, type WorkerGroupDeps } from './workers/worker-groups.ts';
import { servingGroup } from './object-groups.ts';
import type { Pod } from './observed-objects.ts';
import { currentPodsOf } from './pool-apps.ts';
import { poolKeyOf } from './reflectors.ts';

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
    const { pods } = this.#observed;
    const pools = this.#poolsOf(taskQueue);
    const pod = pods.get(`${this.#namespace}/${podNameOf(worker ?? '')}`);
    const owner = pod && pools.find((pool) => keyOf(pool) === poolKeyOf(pod));
    if (pod !== undefined && owner !== undefined) return this.#imagesOfPods(owner, [pod]);
    const images = pools.flatMap((pool) => this.#imagesOfPods(pool, pods.group(keyOf(pool))));
    return images.length === 0 ? this.wanted(taskQueue) : distinct(images);
  }

  #poolsOf(taskQueue: string | undefined): readonly WorkerPool[] {
    return this.#observed.workerPools.group(servingGroup(this.#namespace, taskQueue ?? ''));
  }

  #imageOf(pool: WorkerPool): string {
    return (
      pool.spec.image ?? this.#observed.deployments.get(keyOf(pool))?.spec?.template?.spec?.containers?.[0]?.image ?? ''
    );
  }

  /**
   * Admission may have rewritten the image name of all pods, also of terminating ones, which still finish tasks. This runs
   * for each cached result, so the pool's other pods are read only if one of `pods` is not current.
   */
  #imagesOfPods(pool: WorkerPool, pods: readonly Pod[]): readonly string[] {
    const wanted = this.#imageOf(pool);
    if (currentPodsOf(pool, this.#observed, pods).length === pods.length) return pods.map(() => wanted);
    const current = new Set(currentPodsOf(pool, this.#observed).map(imageOf));
    return pods.map(imageOf).map((image) => (current.has(image) ? wanted : image));
  }
}

function distinct(images: readonly string[]): readonly string[] {
  return [...new Set(images)].filter((image) => image !== '').toSorted();
}
