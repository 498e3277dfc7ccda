// Decides what to do when a step's input cannot be built yet: either fetch a result from the run's store, or run the
// task again whose result Redis has lost.
import { limits } from '#core/base/limits.ts';
import { type Plan, type PlanStep, stepAt } from '#core/runs/canvas/plan.ts';
import { containsRunOnceTask } from '#core/runs/workflow/state/runs-once.ts';
import { slotOf } from '../state/layout.ts';
import type { RunState } from '../state/run-state.ts';
import { feedsRunOnceMap, runsOnce } from '../state/runs-once.ts';
import { readSlot } from '../state/slots.ts';
import { TextsLeft, type UnfetchedTexts } from '../state/unfetched-texts.ts';
import { ResultLost } from '../state/value-errors.ts';

/**
 * If `error` says that a needed result is lost, returns the state slot of the task that must run again to produce it.
 * Returns undefined for other errors, and in these cases, in which the task may not run again:
 * - The run is cancelled.
 * - The task has already lost `limits.lostAttempts` attempts.
 * - The task must run only once.
 * - The result is part of the input of a map whose members must run only once.
 */
function slotToRunAgain(
  plan: Plan,
  { slots, maps, cancelled }: Pick<RunState, 'slots' | 'maps' | 'cancelled'>,
  error: unknown,
): number | undefined {
  if (!(error instanceof ResultLost) || cancelled !== '') return undefined;
  if (
    mustNotRunAgain(plan, error.step) ||
    feedsRunOnceMap(plan, { maps }, { step: error.step.index, member: error.member })
  )
    return undefined;
  const at = slotOf(plan, maps, error.step.index, error.member);
  const { state, lost } = readSlot(slots, at);
  return state === 'Succeeded' && lost < limits.lostAttempts ? at : undefined;
}

/** The lost input of a pass can be recomputed only by starting its loop again. */
function mustNotRunAgain(plan: Plan, step: PlanStep): boolean {
  const loop = step.kind === 'LoopTest' ? stepAt(plan, step.parent) : undefined;
  return loop?.kind === 'Map' ? containsRunOnceTask(plan, loop) : runsOnce(step);
}

/** What must happen before a value can be built: a task must run again, or results must be fetched from the store. */
export type MissingInput = { readonly runAgain: number } | { readonly fetch: UnfetchedTexts };

/**
 * Classifies an error from building a value. Returns undefined for other errors, and if `slotToRunAgain` finds no task.
 */
export function missingInputOf(
  plan: Plan,
  state: Pick<RunState, 'slots' | 'maps' | 'cancelled'>,
  error: unknown,
): MissingInput | undefined {
  if (error instanceof TextsLeft) return { fetch: error };
  const runAgain = slotToRunAgain(plan, state, error);
  return runAgain === undefined ? undefined : { runAgain };
}
