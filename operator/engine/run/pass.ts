// Types for a pass: one cycle of the engine over a run, which decides from new observations and then writes all changes
// to Redis at once.
import { limits } from '#core/base/limits.ts';
import type { AdvanceResponse } from '#core/runs/workflow/state/advance.ts';
import type { RecoveredRun } from '#core/runs/workflow/recovery/recover.ts';

type Refusal = Exclude<AdvanceResponse, { ok: true }>['refusal'];

/** The outcome of one pass. The caller decides what to do about it. */
export type PassOutcome =
  /** `wasWritten` means that the store acknowledged a change. Default: false. */
  | { readonly did: 'Nothing' | 'Something'; readonly wasWritten?: boolean }
  | { readonly did: 'Refused'; readonly refusal: Refusal }
  /**
   * The run's Redis lost data. `recovered` is the rebuilt run, which must be written back. It is undefined if the run
   * has used up its rounds (tries). `isOfCache` means that only the large value of a cache hit was lost, and its task
   * runs after all.
   */
  | { readonly did: 'Lost'; readonly recovered: RecoveredRun | undefined; readonly isOfCache?: true };

/** True when the pass was not refused and found no data loss, so that the run may continue from it. */
export function isPassAccepted(
  outcome: PassOutcome,
): outcome is Extract<PassOutcome, { readonly did: 'Nothing' | 'Something' }> {
  return outcome.did === 'Nothing' || outcome.did === 'Something';
}

/** The limits of one pass. The remainder is done in the next. */
export interface PassSize {
  readonly observations: number;
  readonly publishes: number;
}

export const fullPass: PassSize = { observations: 1_000, publishes: limits.publishesPerCall };
export const shortPass: PassSize = { observations: 250, publishes: 125 };
