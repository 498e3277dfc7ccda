// Measures how long the pods of a WorkerPool take from creation until their worker can run tasks. The result is
// `status.podStart`, which `startAhead` and the adaptive policy use.
import type { PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import { withPodStart } from '#core/pools/scaling/pod-start-time.ts';
import type { PoolObservation } from './pool-observation.ts';

type ObservedPods = Pick<PoolObservation, 'pods' | 'reporting' | 'loading'>;

/**
 * The start times of one pool's pods. It ignores pods whose whole start this operator did not observe, and those that
 * crashed while starting.
 */
export class PodStartTimer {
  /** When each pod was first seen, by name. The value is undefined for a pod that is not being measured. */
  #pods: ReadonlyMap<string, number | undefined> | undefined;
  #measured: PodStart | undefined;

  /** Returns the start times measured so far, continuing from those in status. */
  observe(fromStatus: PodStart | undefined, seen: ObservedPods, nowMs: number): PodStart | undefined {
    const { pods, reporting } = seen;
    const next = new Map<string, number | undefined>();
    this.#measured ??= fromStatus;
    for (const { name, isReady, restarts } of pods) {
      const sinceMs = reporting !== undefined && restarts === 0 ? this.#sinceOf(name, nowMs) : undefined;
      const isOnline = isReady && canWork(name, seen);
      if (isOnline && sinceMs !== undefined) this.#measured = withPodStart(this.#measured, nowMs - sinceMs);
      next.set(name, isOnline ? undefined : sinceMs);
    }
    this.#pods = next;
    return this.#measured;
  }

  #sinceOf(name: string, nowMs: number): number | undefined {
    return this.#pods?.has(name) === false ? nowMs : this.#pods?.get(name);
  }
}

export function canWork(name: string, { reporting, loading }: ObservedPods): boolean {
  return reporting?.has(name) === true && loading?.has(name) !== true;
}
