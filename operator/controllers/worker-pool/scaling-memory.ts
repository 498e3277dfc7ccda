import { defined } from '#core/base/defined.ts';
import {
  decide,
  pausedVerdict,
  type ScalingHistory,
  type ScalingSpec,
  type ScalingVerdict,
} from '#core/scaling/decide.ts';
import type { PoolObservation } from './pool-observation.ts';

type Seen = Pick<PoolObservation, 'currentReplicas' | 'demand' | 'closedSlots'>;

/** Remembers, by the key of each pool, how many pods were wanted and asked for. The next verdict depends on both. */
export class ScalingMemory {
  readonly #histories = new Map<string, ScalingHistory>();
  readonly #asked = new Map<string, number>();

  decide(key: string, spec: ScalingSpec | 'Paused', seen: Seen, nowMs: number): ScalingVerdict {
    if (spec === 'Paused') return pausedVerdict;
    const { currentReplicas: replicas, demand, closedSlots } = seen;
    const observation = { replicas, ...defined({ demand, closedSlots, asked: this.#asked.get(key) }) };
    const history = this.#histories.get(key);
    const verdict = decide(spec, observation, history, nowMs);
    // Work that was seen counts even if the verdict cannot be applied: the delays run from it. The first history waits
    // for `noteApplied`, because it begins with the present number of pods, which may be outdated until a write succeeds.
    if (history !== undefined) this.#histories.set(key, verdict.history);
    return verdict;
  }

  /** `asked`: the number of pods that the Deployment has now. Undefined if it was refused. */
  noteApplied(key: string, { history }: ScalingVerdict, asked: number | undefined): void {
    this.#histories.set(key, history);
    if (asked !== undefined) this.#asked.set(key, asked);
  }

  forget(key: string): void {
    this.#histories.delete(key);
    this.#asked.delete(key);
  }
}
