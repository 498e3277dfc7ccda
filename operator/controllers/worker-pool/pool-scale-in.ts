// Scales a WorkerPool in without interrupting tasks. It first cordons the surplus workers, so that they take no more
// tasks, and lets Kubernetes remove a pod only once it is idle.
import { cordonTtlMs, type Removal } from '#core/pools/scaling/plan-removal.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { deletionCostAnnotation, type WorkerPod } from '../../observed/workers/worker-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import type { PoolObservation } from './pool-observation.ts';

type Deps = Pick<ControllerDeps, 'log'>;

/** Carries out the plan of `planRemoval` for one pool. */
export class PoolScaleIn {
  readonly #deps: Deps;
  readonly #annotator: PodAnnotator;

  constructor(deps: Deps, annotator: PodAnnotator) {
    this.#deps = deps;
    this.#annotator = annotator;
  }

  /** Cordons or uncordons pods, and sets their deletion costs. Call it before the replica count is lowered. */
  async prepare({ workers, connection }: PoolObservation, removal: Removal): Promise<void> {
    if (workers === undefined || connection?.state !== 'Ready') return;
    await this.#syncCordons(connection.connection, removal);
    await this.#setDeletionCosts(workers, removal.costs);
  }

  /**
   * Does not throw: after a failure the next reconcile tries again. No pod is removed before its cordon has been
   * observed.
   */
  async #syncCordons({ broker, ref }: OpenConnection, { toCordon, toUncordon }: Removal): Promise<void> {
    try {
      if (toCordon.length > 0) await broker.records.cordon(toCordon, cordonTtlMs);
      if (toUncordon.length > 0) await broker.records.uncordon(toUncordon);
    } catch (error) {
      this.#deps.log.debug(
        { ...ref, err: error },
        'could not tell workers to stop or resume consuming tasks for a scale-in',
      );
    }
  }

  async #setDeletionCosts(workers: readonly WorkerPod[], costs: ReadonlyMap<string, number>): Promise<void> {
    await Promise.all(
      workers.map(async ({ uid, object }) => {
        const cost = costs.get(uid);
        if (cost === undefined) return;
        await this.#annotator.annotate(object, { [deletionCostAnnotation]: cost === 0 ? null : String(cost) });
      }),
    );
  }
}
