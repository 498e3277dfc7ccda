// Scales a WorkerPool in without interrupting tasks. It first cordons the surplus workers, so that they take no more
// tasks, and lets Kubernetes remove a pod only once it is idle.
import type { ScalingSpec } from '#core/scaling/decide-replicas.ts';
import { planScaleIn, type ScaleInPlan } from '#core/scaling/scale-in.ts';
import { isOpenToWorkers, type OpenConnection } from '../../connections/connection-state.ts';
import { deletionCostAnnotation, type WorkerPod } from '../../observed/workers/worker-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import type { PoolObservation } from './pool-observation.ts';

/**
 * How long a cordon lasts unless the operator renews it. If the operator dies, the workers therefore soon take tasks
 * again.
 */
const cordonTtlMs = 30_000;
const renewBelowMs = 20_000;
/** How often a pool with cordoned pods is reconciled, to renew the cordons or repeat a command that was missed. */
export const cordonPollIntervalMs = 5_000;

type Deps = Pick<ControllerDeps, 'log'>;

/** Carries out the plan of `planScaleIn` for one pool. */
export class PoolScaleIn {
  readonly #deps: Deps;
  readonly #annotator: PodAnnotator;
  /** Pods that were uncordoned, until a reading confirms it. An older reading would still show them as idle. */
  readonly #uncordoned = new Set<string>();

  constructor(deps: Deps, annotator: PodAnnotator) {
    this.#deps = deps;
    this.#annotator = annotator;
  }

  /**
   * Cordons or uncordons pods, sets their deletion costs, and returns how many pods to request.
   *
   * No pod is removed while the workers' state is unknown or they cannot be cordoned. For example, a new leader briefly
   * knows nothing, and the pods of a paused pool may be busy. The spec's maximum still applies.
   */
  async prepare(
    { workers, connection, currentReplicas: replicas }: PoolObservation,
    wanted: number,
    spec: ScalingSpec,
  ): Promise<ScaleInPlan> {
    const maxReplicas = spec.kind === 'Fixed' ? spec.replicas : spec.maxReplicas;
    const isKnown = workers !== undefined && connection?.state === 'Ready';
    if (!isKnown || (!isOpenToWorkers(connection) && wanted < replicas)) {
      return { cordoned: [], costs: new Map(), replicas: Math.max(wanted, Math.min(replicas, maxReplicas)) };
    }
    for (const { uid, cordonMs } of workers) if (cordonMs === 0) this.#uncordoned.delete(uid);
    const pods = workers.map((pod) => (this.#uncordoned.has(pod.uid) ? { ...pod, isCordoned: false } : pod));
    const plan = planScaleIn(pods, { replicas, wanted, maxReplicas });
    const cordoned = plan.cordoned.filter((uid) => !this.#uncordoned.has(uid));
    await this.#syncCordons(connection.connection, workers, new Set(cordoned));
    await this.#setDeletionCosts(workers, plan.costs);
    return plan;
  }

  /**
   * Does not throw: after a failure the next reconcile tries again. No pod is removed before its cordon has been
   * observed.
   */
  async #syncCordons(
    { broker, ref }: OpenConnection,
    workers: readonly WorkerPod[],
    cordoned: ReadonlySet<string>,
  ): Promise<void> {
    const toCordon = workers.filter(({ uid, cordonMs }) => cordoned.has(uid) && cordonMs < renewBelowMs);
    const toUncordon = workers.filter(({ uid, cordonMs }) => !cordoned.has(uid) && cordonMs > 0);
    for (const { uid } of toUncordon) this.#uncordoned.add(uid);
    try {
      if (toCordon.length > 0) {
        await broker.records.cordon(
          toCordon.map(({ uid }) => uid),
          cordonTtlMs,
        );
      }
      if (toUncordon.length > 0) await broker.records.uncordon(toUncordon.map(({ uid }) => uid));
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
