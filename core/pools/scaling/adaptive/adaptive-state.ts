// What the adaptive policy passes from one decision to the next, and from one operator to the next.
import type { AdaptiveStatus } from '#core/resources/worker-pool/adaptive.ts';
import type { LearnedLoad, Measurements } from './measurements.ts';
import type { PoolModel } from './pool-model.ts';
import type { Reserve } from './reserve.ts';

export interface AdaptiveState {
  readonly measured: Measurements;
  readonly reserve: Reserve;
  /** The pods that the current tasks need, whatever `maxReplicas` is. */
  readonly needed: number;
  /** Undefined until task time and start time are measured. */
  readonly model: PoolModel | undefined;
  /** When the number of pods last rose while there was no model. */
  readonly guessedAtMs?: number | undefined;
}

/** What an earlier operator has left of its state. */
export interface AdaptiveCheckpoint extends LearnedLoad {
  readonly reservePods: number;
}

export interface AdaptiveMemory {
  readonly state?: AdaptiveState | undefined;
  readonly status: AdaptiveStatus | undefined;
  /** When `status` was built, and the figures whose change refreshes it at once. */
  readonly shown?: { readonly atMs: number; readonly key: string };
}
