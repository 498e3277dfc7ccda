// The errors that are thrown while the engine builds a step's input from the results of earlier steps.
import type { PlanStep } from '#core/runs/canvas/plan.ts';
import { runsOnce } from './runs-once.ts';

const noSecondRun = 'the task is not run again, because its retry.onLost is Fail: create a new Workflow';

/** The value of a finished step is needed and is no longer retained. */
export class ResultLost extends Error {
  override readonly name = 'ResultLost';
  readonly step: PlanStep;
  readonly member: number;

  constructor(step: PlanStep, member: number) {
    const hint = runsOnce(step) ? `; ${noSecondRun}` : '';
    super(`${step.path}: its result is needed but is no longer stored${hint}`);
    this.step = step;
    this.member = member;
  }
}

/** A value is larger than allowed. */
export class ResultTooLarge extends Error {
  override readonly name = 'ResultTooLarge';
}

/** A `$result` names a field that the result does not have. */
export class NoSuchField extends Error {
  override readonly name = 'NoSuchField';
}
