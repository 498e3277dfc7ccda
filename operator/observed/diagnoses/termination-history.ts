// Keeps a bounded history of how worker containers have terminated. A pod's status shows only its last two
// terminations, and only while the pod exists.
import type { ContainerEnd } from '#core/pools/container-end.ts';
import { containerEndsOf, isFinalPodVersion } from './container-terminations.ts';
import type { Pod } from '../observed-objects.ts';
import type { Reflectors } from '../reflectors.ts';

/** Maximum number of pods that are remembered, and of terminations for each. */
const maxPods = 2_000;
const maxEndsPerPod = 8;

interface PodTerminations {
  readonly namespace: string;
  readonly ends: readonly ContainerEnd[];
}

/** The terminations of each worker pod, collected from the pod watch. */
export class TerminationHistory {
  /** By the UID of the pod, the most recently updated last. */
  readonly #pods = new Map<string, PodTerminations>();
  readonly close: () => void;

  /** `onChange` is not called for the terminations that the pods already show at the start. */
  constructor(pods: Reflectors['pods'], onChange: (podUid: string, namespace: string) => void = () => undefined) {
    for (const pod of pods.list()) this.#record(pod, false);
    this.close = pods.subscribe(({ object, previous }) => {
      const pod = object ?? previous;
      if (pod !== undefined && this.#record(pod, object === undefined))
        onChange(pod.metadata.uid ?? '', pod.metadata.namespace ?? '');
    });
  }

  of(podUid: string): readonly ContainerEnd[] {
    return this.#pods.get(podUid)?.ends ?? [];
  }

  podsIn(namespace: string): readonly string[] {
    return [...this.#pods].filter(([, pod]) => pod.namespace === namespace).map(([uid]) => uid);
  }

  /** Records the pod's terminations. Returns whether they have changed. */
  #record(pod: Pod, isGone: boolean): boolean {
    const { uid = '', namespace = '' } = pod.metadata;
    const known = this.of(uid);
    // A kubelet that removes a container may forget its termination and invent another, and the final version of a pod
    // has less information.
    const shown = containerEndsOf(pod, isGone).filter(
      ({ fromMs, untilMs }) =>
        (untilMs !== undefined && !isFinalPodVersion(pod)) || !known.some((each) => each.fromMs >= fromMs),
    );
    const ends = [...new Map([...known, ...shown].map((end) => [end.fromMs, end])).values()].slice(-maxEndsPerPod);
    if (JSON.stringify(ends) === JSON.stringify(known)) return false;
    this.#pods.delete(uid);
    const [oldest = ''] = this.#pods.set(uid, { namespace, ends }).keys();
    if (this.#pods.size > maxPods) this.#pods.delete(oldest);
    return true;
  }
}
