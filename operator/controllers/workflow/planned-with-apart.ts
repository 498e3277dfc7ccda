import type { Result } from '#core/base/result.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { isKeptApart, plannedWorkflow, type PlannedWorkflow } from './workflow-plan.ts';

/** Plans a Workflow, whose canvas may be kept in Redis. Rejects while that Redis is away. */
export async function plannedWithApart(
  workflow: Workflow,
  { objectless }: Pick<ControllerDeps, 'objectless'>,
): Promise<Result<PlannedWorkflow, string>> {
  return plannedWorkflow(workflow, isKeptApart(workflow) ? await objectless.apartOf(workflow) : undefined);
}
