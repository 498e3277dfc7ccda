import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { EvaluationCache } from './evaluation-cache.ts';
import type { Evaluation } from './evaluation.ts';
import type { RunState } from '../state/run-state.ts';
import type { ErrorVisibility } from '../state/display-error.ts';

/**
 * A read-only snapshot of a run: its plan, its stored state, and what evaluation derived from them. The functions that
 * build task messages and status take it as their input.
 */
export interface RunView {
  readonly plan: Plan;
  readonly state: RunState;
  readonly evaluation: Evaluation;
  readonly payloadLimits: PayloadLimits;
  /** The cache for the state slots of `state`. Without it, searches scan all slots. */
  readonly blocks?: EvaluationCache;
}

/** A snapshot with the setting that says how much of the run's errors may be shown. */
export interface RunDisplayView extends RunView, ErrorVisibility {}
