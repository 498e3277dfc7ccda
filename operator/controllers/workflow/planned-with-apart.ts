import type { Result } from '#core/base/result.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { isKeptApart, plannedWorkflow, type PlannedWorkflow } from './workflow-plan.ts';

/**
 * Builds the execution plan of a Workflow. If its canvas is offloaded to Redis rather than stored in the spec, that is
 * loaded first. Rejects while that Redis is unavailable.
 */
export async function plannedWithApart(
  workflow: Workflow,
  { objectless }: Pick<ControllerDeps, 'objectless'>,
): Promise<Result<PlannedWorkflow, string>> {
  return plannedWorkflow(workflow, isKeptApart(workflow) ? await objectless.apartOf(workflow) : undefined);
}
