// Identifies the code and configuration with which the pools of a TaskQueue run its tasks. The result cache uses an entry
// only while they are those that computed it.
import { podNameOf } from '#core/tasks/attempts/event-batch.ts';
import type { KnownRelease } from '#core/tasks/cache/entry-release.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import { digestOf } from '../../desired/digest.ts';
import { appliedReleaseOf } from '../../desired/keep-template.ts';
import { restartedAtAnnotation } from '../../desired/quota-rollout.ts';
import { servingGroup } from '../object-groups.ts';
import type { Pod } from '../observed-objects.ts';
import { poolKeyOf } from '../reflectors.ts';
import { isLivePod } from '../workers/pod-facts.ts';
import { canHavePods, type WorkerGroupDeps } from '../workers/worker-groups.ts';
import type { PoolConfigurations } from './pool-configurations.ts';
import { outlivesDeployment, releaseOfPod, templateHashOf } from './release.ts';

type Observed = WorkerGroupDeps['reflectors'];

/**
 * The id of a queue's release is a digest of the releases of all its pools, because any of them may take a task. It is
 * empty for a queue without pools.
 */
export class QueueReleases {
  readonly #namespace: string;
  readonly #observed: Observed;
  readonly #configurations: Pick<PoolConfigurations, 'of'>;

  constructor(namespace: string, observed: Observed, configurations: Pick<PoolConfigurations, 'of'>) {
    this.#namespace = namespace;
    this.#observed = observed;
    this.#configurations = configurations;
  }

  /** The release that would run a task now. It has no id during a rollout, when either of two may. */
  async current(taskQueue: string | undefined): Promise<KnownRelease> {
    const pools = this.#poolsOf(taskQueue);
    if (!pools.every((pool) => this.#isRolledOut(pool))) return {};
    const podsOf = (pool: WorkerPool) => this.#observed.pods.group(keyOf(pool)).filter(isLivePod);
    return this.#join(pools.map((pool) => ({ pool, release: this.#ofTemplate(pool), pods: podsOf(pool) })));
  }

  /** The release that ran a task. It has no id if the queue has pools, and the worker is not in one of their pods. */
  async ofWorker(taskQueue: string | undefined, worker: string | undefined): Promise<KnownRelease> {
    const pools = this.#poolsOf(taskQueue);
    const pod = this.#observed.pods.get(`${this.#namespace}/${podNameOf(worker ?? '')}`);
    const owner = pools.find((pool) => pod !== undefined && poolKeyOf(pod) === keyOf(pool));
    const isOwned = owner && pod && !outlivesDeployment(pod, this.#observed.deployments.get(keyOf(owner)));
    if (pools.length > 0 && isOwned !== true) return {};
    return this.#join(
      pools.map((pool) =>
        pool === owner && pod
          ? { pool, release: this.#ofPod(pool, pod), pods: [pod] }
          : { pool, release: this.#ofTemplate(pool), pods: [] },
      ),
    );
  }

  async #join(parts: readonly { pool: WorkerPool; release: string; pods: readonly Pod[] }[]): Promise<KnownRelease> {
    const releases = new Set<string>();
    for (const { pool, release, pods } of parts) {
      const { digest, ...unknown } = await this.#configurations.of(pool, pods);
      if (digest === undefined) return unknown;
      releases.add(release + digest);
    }
    return { release: releases.size === 0 ? '' : digestOf([...releases].toSorted().join()) };
  }

  /** Leaves out the pools that are switched off, unless all are. */
  #poolsOf(taskQueue: string | undefined): readonly WorkerPool[] {
    const { workerPools, pods } = this.#observed;
    const all = workerPools.group(servingGroup(this.#namespace, taskQueue ?? ''));
    const active = all.filter((pool) => canHavePods(pool) || pods.group(keyOf(pool)).some(isLivePod));
    return active.length === 0 ? all : active;
  }

  #isRolledOut(pool: WorkerPool): boolean {
    const { deployments, pods } = this.#observed;
    if (appliedReleaseOf(deployments.get(keyOf(pool))) !== templateHashOf(pool.spec)) return false;
    const wanted = this.#ofTemplate(pool);
    return pods.group(keyOf(pool)).every((pod) => !isLivePod(pod) || this.#ofPod(pool, pod) === wanted);
  }

  /** The Deployment's template is that of the previous release after an undo. */
  #ofTemplate(pool: WorkerPool): string {
    return this.#ofPod(pool, this.#observed.deployments.get(keyOf(pool))?.spec?.template);
  }

  /** A restart counts as a release here. It is how pods get what the operator cannot compare, such as a moved tag. */
  #ofPod(pool: WorkerPool, pod: Parameters<typeof releaseOfPod>[0] = {}): string {
    const release = releaseOfPod(pod, this.#observed.deployments.get(keyOf(pool)));
    return `${release} ${pod.metadata?.annotations?.[restartedAtAnnotation] ?? ''}`;
  }
}
