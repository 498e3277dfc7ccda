// Runs the pure autoscaling decision (`core/scaling/decide-replicas.ts`) for one WorkerPool, and keeps the history that it needs
// between reconciles.
import { defined } from '#core/base/defined.ts';
import {
  decideReplicas,
  pausedVerdict,
  type ScalingHistory,
  type ScalingObservation,
  type ScalingSpec,
  type ScalingVerdict,
} from '#core/scaling/decide-replicas.ts';
import type { PoolObservation } from './pool-observation.ts';

type AutoscalerInputs = Pick<PoolObservation, 'currentReplicas' | 'demand' | 'closedSlots' | 'lastTaskAtMs'> &
  Pick<ScalingObservation, 'ahead' | 'used'>;

/** Remembers how many pods the demand called for and how many were requested. The next verdict depends on both. */
export class PoolAutoscaler {
  #history: ScalingHistory | undefined;
  #requested: number | undefined;

  decide(spec: ScalingSpec | 'Paused', seen: AutoscalerInputs, nowMs: number): ScalingVerdict {
    if (spec === 'Paused') return pausedVerdict;
    const { currentReplicas: replicas, demand, closedSlots, ahead, used, lastTaskAtMs } = seen;
    const observation = {
      replicas,
      ...defined({ demand, closedSlots, ahead, used, lastTaskAtMs, asked: this.#requested }),
    };
    const verdict = decideReplicas(spec, observation, this.#history, nowMs);
    // Observed work counts even if the verdict cannot be applied, because the scale-down delays start from it. The
    // first history is kept only in `recordApplied`, because it starts from the current number of pods, which may be
    // stale until a write succeeds.
    if (this.#history !== undefined) this.#history = verdict.history;
    return verdict;
  }

  /**
   * Call it after the apply. `requested` is the Deployment's new replica count, or undefined if the apply was rejected.
   */
  recordApplied({ history }: ScalingVerdict, requested: number | undefined): void {
    this.#history = history;
    if (requested !== undefined) this.#requested = requested;
  }
}
