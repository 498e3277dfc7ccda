import type { ScalingSpec } from '#core/scaling/decide.ts';
import { planScaleIn, type ScaleInPlan } from '#core/scaling/scale-in.ts';
import { isOpenToWorkers, type OpenConnection } from '../../connections/connection-state.ts';
import { deletionCostAnnotation, type WorkerPod } from '../../observed/worker-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import type { PoolObservation } from './pool-observation.ts';

/**
 * How long a worker rests, that is, takes no more tasks, unless the operator renews this. After the death of an
 * operator workers therefore soon go on.
 */
const restForMs = 30_000;
const renewBelowMs = 20_000;
/** How soon to reconcile a pool with resting pods, to renew their rest or to repeat what they missed. */
export const restLookMs = 5_000;

type Deps = Pick<ControllerDeps, 'log'>;

/** When a pool has too many pods, removes those that have nothing to do. */
export class PoolScaleIn {
  readonly #deps: Deps;
  readonly #annotator: PodAnnotator;
  /** The pods that were told to take tasks again, until a reading shows that. An older one would call them idle. */
  readonly #resumed = new Set<string>();

  constructor(deps: Deps, annotator: PodAnnotator) {
    this.#deps = deps;
    this.#annotator = annotator;
  }

  /**
   * Tells pods to rest or to take tasks again, marks the pods to remove first, and returns how many pods to ask for.
   * Without knowing what the pods do, or when they cannot be told to rest, no pod is removed. For example, a new operator
   * knows nothing for a moment, and the pods of a paused pool may be busy. The upper limit of the spec still holds.
   */
  async prepare(
    { workers, connection, currentReplicas: replicas }: PoolObservation,
    wanted: number,
    spec: ScalingSpec,
  ): Promise<ScaleInPlan> {
    const most = spec.kind === 'Fixed' ? spec.replicas : spec.maxReplicas;
    const isKnown = workers !== undefined && connection?.state === 'Ready';
    if (!isKnown || (!isOpenToWorkers(connection) && wanted < replicas)) {
      return { resting: [], costs: new Map(), replicas: Math.max(wanted, Math.min(replicas, most)) };
    }
    for (const { uid, restMs } of workers) if (restMs === 0) this.#resumed.delete(uid);
    const pods = workers.map((pod) => (this.#resumed.has(pod.uid) ? { ...pod, isResting: false } : pod));
    const plan = planScaleIn(pods, { replicas, wanted, most });
    const resting = plan.resting.filter((uid) => !this.#resumed.has(uid));
    await this.#tellWhoRests(connection.connection, workers, new Set(resting));
    await this.#mark(workers, plan.costs);
    return plan;
  }

  /**
   * Does not throw: after a failure the next reconciliation tells the workers again. No pod is removed before it was
   * seen to rest.
   */
  async #tellWhoRests(
    { broker, ref }: OpenConnection,
    workers: readonly WorkerPod[],
    resting: ReadonlySet<string>,
  ): Promise<void> {
    const toRest = workers.filter(({ uid, restMs }) => resting.has(uid) && restMs < renewBelowMs);
    const toResume = workers.filter(({ uid, restMs }) => !resting.has(uid) && restMs > 0);
    for (const { uid } of toResume) this.#resumed.add(uid);
    try {
      if (toRest.length > 0) {
        await broker.rest(
          toRest.map(({ uid }) => uid),
          restForMs,
        );
      }
      if (toResume.length > 0) await broker.resume(toResume.map(({ uid }) => uid));
    } catch (error) {
      this.#deps.log.debug({ ...ref, err: error }, 'could not tell workers whether to take more');
    }
  }

  async #mark(workers: readonly WorkerPod[], costs: ReadonlyMap<string, number>): Promise<void> {
    await Promise.all(
      workers.map(async ({ uid, object }) => {
        const cost = costs.get(uid);
        if (cost === undefined) return;
        await this.#annotator.annotate(object, { [deletionCostAnnotation]: cost === 0 ? null : String(cost) });
      }),
    );
  }
}
