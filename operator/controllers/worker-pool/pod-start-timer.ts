// Measures how long the pods of a WorkerPool take from creation until their worker can run tasks, and in which phases.
// The results are `status.podStart`, which `startAhead` and the adaptive policy use, and `status.startup.waiting`.
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { enterPhase, withPodStart, type StartProgress } from '#core/pools/scaling/pod-start-time.ts';
import type { PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import { isSamePhase } from '#core/resources/worker-pool/start-phases.ts';
import type { StartupStatus } from '#core/resources/worker-pool/startup-status.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import type { PoolObservation } from './pool-observation.ts';

type ObservedPods = Pick<PoolObservation, 'pods' | 'reporting' | 'loading' | 'startPhases'>;
type Waiting = StartupStatus['waiting'];

/** A quicker start needs no explanation, and its phases would each cost a write of the status. */
const explainAfterMs = 5_000;

interface Start {
  readonly seenAtMs: number;
  readonly progress: StartProgress;
  /** False if this operator did not observe the whole start, or the worker crashed during it. */
  readonly isMeasured: boolean;
}

/**
 * The starts of one pool's pods. All times are the operator's own: a pod's status does not say when a sidecar became
 * ready, and its other times come from two clocks.
 */
export class PodStartTimer {
  /** By the name of the pod. The value is undefined once its worker has been able to run tasks. */
  #starts: ReadonlyMap<string, Start | undefined> | undefined;
  /** The oldest starting pod, unless its worker loads. */
  #explained: (Start & { readonly pod: string }) | undefined;
  #measured: PodStart | undefined;

  /** Returns the start times measured so far, continuing from those in status. */
  observe(fromStatus: PodStart | undefined, seen: ObservedPods, nowMs: number): PodStart | undefined {
    const next = new Map<string, Start | undefined>();
    this.#measured ??= fromStatus;
    for (const pod of seen.pods) {
      const start = this.#advance(pod, seen, nowMs);
      const isOnline = pod.isReady && canWork(pod.name, seen);
      if (isOnline && start?.isMeasured === true) this.#measured = withPodStart(this.#measured, start.progress, nowMs);
      next.set(pod.name, isOnline ? undefined : start);
    }
    this.#starts = next;
    const [oldest] = seen.pods
      .flatMap(({ name, createdAtMs = 0 }) => {
        const start = next.get(name);
        return start === undefined ? [] : [{ ...start, pod: name, createdAtMs }];
      })
      .sort((one, other) => one.createdAtMs - other.createdAtMs || one.pod.localeCompare(other.pod));
    this.#explained = oldest?.progress.phase.phase === 'Loading' ? undefined : oldest;
    return this.#measured;
  }

  /** Returns `status.startup.waiting`. `shown` has the beginning of a phase that an earlier operator saw. */
  waiting(shown: Waiting, nowMs: number): Waiting {
    if (this.#explained === undefined) return undefined;
    const { pod, seenAtMs, progress } = this.#explained;
    if (shown?.pod === pod && isSamePhase(shown, progress.phase) && progress.earlier.length === 0) return shown;
    if (shown === undefined && nowMs < seenAtMs + explainAfterMs) return undefined;
    return { pod, ...progress.phase, since: secondsTimeOf(progress.sinceMs) };
  }

  recheckAtMs(nowMs: number): number | undefined {
    const atMs = (this.#explained?.seenAtMs ?? -Infinity) + explainAfterMs;
    return atMs > nowMs ? atMs : undefined;
  }

  #advance({ name, restarts }: PodFacts, seen: ObservedPods, nowMs: number): Start | undefined {
    const known = this.#starts?.get(name);
    if (known === undefined && this.#starts?.has(name) === true) return undefined;
    const { seenAtMs, progress, isMeasured } = { seenAtMs: nowMs, isMeasured: this.#starts !== undefined, ...known };
    return {
      seenAtMs,
      progress: enterPhase(progress, seen.startPhases?.get(name) ?? { phase: 'Loading' }, nowMs),
      isMeasured: isMeasured && seen.reporting !== undefined && restarts === 0,
    };
  }
}

export function canWork(name: string, { reporting, loading }: ObservedPods): boolean {
  return reporting?.has(name) === true && loading?.has(name) !== true;
}
