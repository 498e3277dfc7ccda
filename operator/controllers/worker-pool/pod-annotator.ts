// Patches the annotations of worker pods, and backs off in namespaces where the operator is not allowed to.
import { CallLimiter } from '#io/kube/call-limiter.ts';
import { sharedCallLimit } from '#io/kube/connection-pools.ts';
import { annotateObject, type AnnotationPatch } from '#io/kube/annotate.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/**
 * How long no patch is tried in a namespace after one was rejected. A busy pool would otherwise try many times a
 * second.
 */
const rejectionBackoffMs = 60_000;

type Deps = Pick<ControllerDeps, 'client' | 'reflectors' | 'log' | 'nowMs'>;

/** Annotates pods on a best-effort basis. */
export class PodAnnotator {
  readonly #deps: Deps;
  /** The time of the last rejection, by namespace. */
  readonly #refusedAtMs = new Map<string, number>();
  /** Patches wait here, because in the client's queue thousands of them would delay their namespace's other calls. */
  readonly #limiter = new CallLimiter(sharedCallLimit);
  #hasLoggedRejection = false;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /**
   * Skips a patch that is rejected permanently, by RBAC or an admission rule. That is logged once, and the pool works
   * without the annotations. Throws `KubeError` for transient errors.
   */
  annotate(pod: Pod, annotations: AnnotationPatch): Promise<void> {
    return this.#limiter.run(`/namespaces/${pod.metadata.namespace ?? ''}`, () => this.#patch(pod, annotations));
  }

  async #patch(pod: Pod, annotations: AnnotationPatch): Promise<void> {
    const { client, reflectors, log, nowMs } = this.#deps;
    const { namespace = '' } = pod.metadata;
    if (nowMs() - (this.#refusedAtMs.get(namespace) ?? -Infinity) < rejectionBackoffMs) return;
    try {
      const annotated = await annotateObject(client, resources.pods, pod, annotations);
      if (annotated !== undefined) reflectors.pods.adopt(annotated);
    } catch (error) {
      if (!isKubeError(error) || error.retryable) throw error;
      this.#refusedAtMs.set(namespace, nowMs());
      if (!this.#hasLoggedRejection) {
        const what = 'the operator is not allowed to patch pods, so Kubernetes does not know which workers are busy';
        log.warn(
          { err: error },
          `${what}: grant that permission, as the chart does, or exempt the operator from the admission rule`,
        );
      }
      this.#hasLoggedRejection = true;
    }
  }
}
