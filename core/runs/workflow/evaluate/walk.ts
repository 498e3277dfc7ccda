// The mutable state that is passed through the tree walk of one evaluation (`evaluate.ts`), and the limits on how much
// work one evaluation may produce.
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import type { DueTasks } from './due-tasks.ts';
import type { ElementState } from './element-state.ts';
import type { Change, EvaluationContext } from './evaluation.ts';
import type { UnfetchedTexts } from '../state/unfetched-texts.ts';
import type { RunState } from '../state/run-state.ts';
import type { Readiness } from './readiness.ts';

/** Maximum number of state slot changes in one evaluation, and of maps to expand. The rest follows in the next one. */
export const maxChangesPerEvaluation = 2_000;
/**
 * Maximum number of conditions in one evaluation that may wait for results from the store. Others are evaluated later.
 */
export const maxFetchesPerEvaluation = 200;

/** The input of an evaluation, and what it has found so far. */
export interface EvaluationWalk extends EvaluationContext {
  readonly plan: Plan;
  readonly state: RunState;
  readonly states: ElementState[];
  /** See `routingRepresentativesOf`. */
  readonly alike: readonly number[];
  readonly due: DueTasks;
  readonly changes: Change[];
  readonly toExpand: number[];
  readonly runAgain: number[];
  readonly fetch: UnfetchedTexts[];
  nextDueTicks: number | undefined;
  /** Handlers that have not ended. */
  openHandlers: number;
  /** The innermost aborted step that encloses the visited one. Undefined if there is none. */
  abortedStep: number | undefined;
  /** The number of aborted elements that still have tasks in flight. */
  stopping: number;
}

/** The map member being visited. A step's index plus `offset` is its state slot. `offset` is 0 outside maps. */
export interface MemberPosition {
  readonly offset: number;
  readonly member: number;
  /** The product of the member counts of the enclosing maps. */
  readonly stride: number;
}

/** Requests a record for a wait. Beyond the limit on changes, a later evaluation requests it again. */
export function requestRecord(walk: EvaluationWalk, record: SlotRecord): void {
  if (walk.changes.length < maxChangesPerEvaluation) walk.changes.push({ ...record, to: 'Record' });
}

/** Visits any element. */
export type VisitElement = (
  walk: EvaluationWalk,
  index: number,
  spot: MemberPosition,
  admission: Readiness,
) => ElementState;
