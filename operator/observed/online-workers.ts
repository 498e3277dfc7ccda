import type { PodFacts } from '../conditions/pool-pods.ts';

interface Seen {
  readonly pods: readonly PodFacts[];
  /** The names of the pods whose workers report to the broker. Undefined while unknown. */
  readonly reporting?: ReadonlySet<string>;
}

/**
 * Remembers in which pods of one pool a worker has come online. Kubernetes calls the pods of older releases ready once their
 * container runs. A worker that was online once may be silent for a while, such as while its broker restarts.
 */
export class OnlineWorkers {
  /** By pod name: true, or since when its container has been running without a worker. */
  #pods: ReadonlyMap<string, true | number> = new Map();

  /** The facts about the pool's pods, of which only those with a worker are ready. */
  judge({ pods, reporting }: Seen, nowMs: number): readonly PodFacts[] {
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
