// The input and output types of `evaluate.ts`, which derives from a run's stored state the state of each element and
// the tasks that are due.
import type { PlanStep } from '#core/runs/canvas/plan.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import type { Pass } from '#core/runs/workflow/state/passes.ts';
import type { EvaluationCache } from './evaluation-cache.ts';
import type { DueTasks } from './due-tasks.ts';
import type { ElementState } from './element-state.ts';
import type { StepMember } from '../state/expanded-map.ts';
import type { UnfetchedTexts } from '../state/unfetched-texts.ts';
import type { MissingInput } from './missing-input.ts';
import type { Moment } from '../state/slots.ts';

/**
 * The result of a `when` condition, which is evaluated only when every step that it may read has ended. `MissingInput`
 * means that a value that it needs is not available yet.
 */
export type ConditionResult = 'Holds' | 'Fails' | { readonly error: string } | MissingInput;
/** Evaluates the condition of a step. `states` has the states of the elements before it, by state slot. */
export type ConditionEvaluator = (step: PlanStep, member: number, states: readonly ElementState[]) => ConditionResult;

/** More members of a composite have failed than its `maxFailures` allows. */
export interface FailureExcess extends StepMember {
  readonly failed: number;
  readonly members: number;
  /** Present if the limit counts items. */
  readonly items?: { readonly failed: number; readonly all: number };
}

/** A state slot that has to change because of the present state. The caller records the change. */
export type Change =
  | { readonly at: number; readonly to: 'PassedOver' }
  | { readonly at: number; readonly to: 'Failed' | 'Continued'; readonly error: string }
  | { readonly at: number; readonly to: 'GivenUp'; readonly excess: FailureExcess }
  | { readonly at: number; readonly to: 'Scheduled'; readonly dueTicks: number }
  /** For a wait, whose evaluation determines the whole record. */
  | (SlotRecord & { readonly to: 'Record' })
  /** The test of a pass has to be decided, or the pause after it is over. */
  | { readonly at: number; readonly to: 'Tested'; readonly pass: Pass };

/** Everything that can be derived from the state slots of a run. Computed each time, never stored. */
export interface Evaluation {
  /** The state of each element by state slot, composites and handlers included. */
  readonly states: readonly ElementState[];
  /** The tasks that may be published now, in pre-order. */
  readonly due: DueTasks;
  readonly changes: readonly Change[];
  /** State slots of maps that are ready to be expanded into their members. */
  readonly toExpand: readonly number[];
  /** State slots of tasks that have to run again, because conditions need their results and these are lost. */
  readonly runAgain: readonly number[];
  /**
   * Results that conditions need and that must be fetched from the store, for the first `maxFetchesPerEvaluation`
   * conditions.
   */
  readonly fetch: readonly UnfetchedTexts[];
  /** When the next scheduled task is due, in ticks; undefined when none is scheduled. */
  readonly nextDueTicks: number | undefined;
  /** An element has aborted, and tasks within it are still in flight. */
  readonly isStopping?: true;
  /** `Running` until the root has ended, `Finalizing` until handlers and `finally` have, then `Ended`. */
  readonly stage: 'Running' | 'Finalizing' | 'Ended';
}

export interface EvaluationContext extends Moment {
  readonly judge: ConditionEvaluator;
  /** The cache for these state slots. With it, `states` is always the same array. Without it, all is evaluated. */
  readonly blocks?: EvaluationCache;
}
