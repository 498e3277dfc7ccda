// Tracks in which pods of a WorkerPool a worker has come online, meaning that it has reported to the broker. Only those
// pods count as ready, because Kubernetes may report a pod as ready although no worker runs in it.
import type { PodFacts } from '../../conditions/pod-facts.ts';

interface ObservedPods {
  readonly pods: readonly PodFacts[];
  /** The names of the pods whose workers report to the broker. Undefined while unknown. */
  readonly reporting?: ReadonlySet<string>;
}

/**
 * A pod stays online once its worker has reported. The worker may later be unresponsive for a while, such as while its
 * broker restarts.
 */
export class OnlineWorkers {
  /** By pod name: true if online, otherwise since when its container has been running without a worker. */
  #pods: ReadonlyMap<string, true | number> = new Map();

  /** Returns the pods' facts, with those whose worker has not come online marked as not ready. */
  correctReadiness({ pods, reporting }: ObservedPods, nowMs: number): readonly PodFacts[] {
    if (reporting === undefined) return pods;
    const next = new Map<string, true | number>();
    for (const { name, isReady, hasStarted } of pods) {
      const known = this.#pods.get(name);
      if (known === true || reporting.has(name)) next.set(name, true);
      else if (isReady || hasStarted === true) next.set(name, known ?? nowMs);
    }
    this.#pods = next;
    return pods.map((pod) => {
      const state = next.get(pod.name);
      if (typeof state !== 'number') return pod;
      const { readySinceMs: _sinceMs, ...facts } = pod;
      return { ...facts, isReady: false, seemsReady: pod.isReady, unreadySinceMs: state, silentForMs: nowMs - state };
    });
  }
}
