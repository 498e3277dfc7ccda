// Annotates each worker pod as busy or idle, so that the Cluster Autoscaler and Karpenter remove only nodes whose
// workers run no tasks.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  continuedPeriod,
  decideEvictionState,
  type EvictionState,
  type ActivityPeriod,
} from '#core/pools/scaling/eviction-annotation.ts';
import type { AnnotationPatch } from '#io/kube/annotate.ts';
import { safeToEvictAnnotation } from '../../desired/pod-annotations.ts';
import { deletionCostAnnotation, type WorkerPod } from '../../observed/workers/worker-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PodAnnotator } from './pod-annotator.ts';

/** Karpenter reads only this annotation, and has none that marks a pod as evictable. */
const doNotDisruptAnnotation = 'karpenter.sh/do-not-disrupt';

/** A reconcile waits for its writes, and meanwhile its pool is neither scaled nor are its cordons renewed. */
const writeBatchSize = 25;
const batchIntervalMs = 500;

/**
 * Maintains the annotations on the pods of one pool. Without them no node would ever be removed, because worker pods
 * have an `emptyDir`.
 */
export class EvictionAnnotations {
  readonly #annotator: PodAnnotator;
  readonly #log: ControllerDeps['log'];
  /** Each pod's current busy or idle period, by pod UID. */
  #periods: ReadonlyMap<string, ActivityPeriod> = new Map();

  constructor(annotator: PodAnnotator, log: ControllerDeps['log']) {
    this.#annotator = annotator;
    this.#log = log;
  }

  /**
   * Writes the annotations that are due, if the state of the pool's workers is known. Resolves to the time when more
   * may be due.
   */
  async sync(
    { spec }: WorkerPool,
    workers: readonly WorkerPod[] | undefined,
    nowMs: number,
  ): Promise<number | undefined> {
    if (workers === undefined) return undefined;
    const periods = new Map(
      workers.map(({ uid, held }) => [uid, continuedPeriod(this.#periods.get(uid), held > 0, nowMs)] as const),
    );
    this.#periods = periods;
    // If the pool sets this annotation for all its pods, it is left unchanged.
    const setsKarpenterAnnotation = spec.podAnnotations?.[doNotDisruptAnnotation] === undefined;
    const due = workers.map((pod) => {
      const period = periods.get(pod.uid);
      return {
        pod,
        ...(period === undefined
          ? {}
          : decideEvictionState(period, annotatedStateOf(pod, setsKarpenterAnnotation), nowMs)),
      };
    });
    const writes = due.flatMap(({ pod, note }) => (note === undefined ? [] : [{ pod, note }]));
    writes.sort((one, other) => Number(other.note === 'Busy') - Number(one.note === 'Busy'));
    const batch = writes.slice(0, Math.max(writeBatchSize, workers.length / 10));
    await Promise.all(batch.map(({ pod, note }) => this.#write(pod, note, setsKarpenterAnnotation)));
    const later = due.flatMap(({ atMs }) => atMs ?? []);
    if (batch.length < writes.length) later.push(nowMs + batchIntervalMs);
    return later.length === 0 ? undefined : Math.min(...later);
  }

  /** Does not throw: an annotation that could not be written is due again in the next reconcile. */
  async #write({ object, cost }: WorkerPod, state: EvictionState, setsKarpenterAnnotation: boolean): Promise<void> {
    const forKarpenter = setsKarpenterAnnotation ? { [doNotDisruptAnnotation]: state === 'Busy' ? 'true' : null } : {};
    try {
      await this.#annotator.annotate(object, { ...annotationsOf(state, cost), ...forKarpenter });
    } catch (error) {
      this.#log.debug({ pod: object.metadata.name, err: error }, 'could not annotate a pod as busy or idle');
    }
  }
}

/** A busy pod also gets a deletion cost, so that Kubernetes removes idle pods first, for example in a rollout. */
function annotationsOf(state: EvictionState, cost: number): AnnotationPatch {
  if (state === 'Busy')
    return { [safeToEvictAnnotation]: 'false', [deletionCostAnnotation]: String(Math.max(1, cost)) };
  return { [safeToEvictAnnotation]: 'true', ...(cost > 0 ? { [deletionCostAnnotation]: null } : {}) };
}

/**
 * Reads the state from a pod's annotations. A pod that an older operator marked as busy lacks the one for Karpenter.
 */
function annotatedStateOf({ object }: WorkerPod, setsKarpenterAnnotation: boolean): EvictionState | undefined {
  const { [safeToEvictAnnotation]: safeToEvict, [doNotDisruptAnnotation]: doNotDisrupt } =
    object.metadata.annotations ?? {};
  if (safeToEvict === 'true') return 'Idle';
  return safeToEvict === undefined || (setsKarpenterAnnotation && doNotDisrupt === undefined) ? undefined : 'Busy';
}
