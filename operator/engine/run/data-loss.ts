// Detects that Redis has lost state of a run that this operator is driving, and rebuilds the run from the copy in
// memory.
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { recoverValues, withSurvivingTexts } from '#core/runs/workflow/recovery/recover-values.ts';
import { recoveredRun, type RecoveredRun } from '#core/runs/workflow/recovery/recover.ts';
import type { RunStateCache } from './run-state-cache.ts';
import type { PassOutcome } from './pass.ts';

/** The outcome of a pass that recovers the run. Undefined if the store has lost nothing. */
export function dataLossOf(
  { plan, head, known, nowTicks }: RunStateCache,
  stored: StoredRun | undefined,
): PassOutcome | undefined {
  if (stored === undefined || isOlder(stored, head)) {
    return { did: 'Lost', recovered: recoveredRun(plan, withSurvivingTexts(known, stored), nowTicks) };
  }
  const recovered = recoverValues(plan, stored, { nowTicks, remembered: known });
  return recovered === undefined ? undefined : { did: 'Lost', recovered };
}

/**
 * The run to write back after the results of these state slots were found to be lost. Undefined if it cannot be
 * recovered.
 */
export function recoveredWithout(
  { plan, remembered, nowTicks }: Pick<RunStateCache, 'plan' | 'remembered' | 'nowTicks'>,
  lost: ReadonlySet<number>,
): RecoveredRun | undefined {
  return recoverValues(plan, remembered, { nowTicks, lost });
}

export function isOlder(stored: StoredRun, { rev }: StoredRun['head']): boolean {
  return stored.head.rev < rev;
}
