import { planOf } from '#core/canvas/compile.ts';
import { normalise } from '#core/canvas/normalise.ts';
import { tasksReadByConditions, tasksSplitByOperator } from '#core/canvas/read-values.ts';
import { addProblem, type SpecWalk } from './spec-walk.ts';
import type { WorkflowSpec } from '../workflow/workflow.ts';

/**
 * Validates `binary` in a Workflow spec. Only workers can decode a binary result, so it is rejected on a task whose
 * result the operator must read, for a condition or for the items of a map. The spec must be valid otherwise.
 */
export function checkBinaryResults(spec: WorkflowSpec, walk: SpecWalk): void {
  const plan = planOf(normalise(spec));
  const readers = [
    [tasksReadByConditions(plan), 'a condition reads'],
    [tasksSplitByOperator(plan), 'a map reads for its items'],
  ] as const;
  const remedy =
    'only tasks can read a binary result; remove binary, or have a separate task return the value that is needed';
  for (const step of plan.steps) {
    const reader = step.kind === 'Task' && step.binary === true && readers.find(([read]) => read.has(step.index));
    if (reader) addProblem(walk, `${step.path}.binary`, `is set on a task whose result ${reader[1]}, but ${remedy}`);
  }
}
