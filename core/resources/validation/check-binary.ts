import { planOf } from '#core/canvas/compile.ts';
import { normalise } from '#core/canvas/normalise.ts';
import { tasksReadByConditions, tasksSplitByOperator } from '#core/canvas/read-values.ts';
import { addProblem, type SpecWalk } from './spec-walk.ts';
import type { WorkflowSpec } from '../workflow/workflow.ts';

/**
 * Validates `binary` in a Workflow spec. Only workers can decode a binary result, so a map cannot take its items from
 * one. A condition reads its preview, which the list of a batch or chunk lacks. The spec must be valid otherwise.
 */
export function checkBinaryResults(spec: WorkflowSpec, walk: SpecWalk): void {
  const plan = planOf(normalise(spec));
  const remedy = 'remove binary, or have a separate task return the value that is needed';
  for (const step of plan.steps.filter((each) => each.kind === 'Task' && each.binary === true)) {
    const parent = plan.steps[step.parent];
    const isOfBatch = parent?.kind === 'Map' && parent.chunk !== undefined;
    const refuse = (reader: string): void =>
      addProblem(walk, `${step.path}.binary`, `is set on a task whose result ${reader}; ${remedy}`);
    if (isOfBatch && tasksReadByConditions(plan).has(step.index))
      refuse('a condition reads, but only tasks can read a binary result of a batch or chunk');
    else if (tasksSplitByOperator(plan).has(step.index))
      refuse('a map reads for its items, but only tasks can read a binary result');
  }
}
