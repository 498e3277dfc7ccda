import type { Result } from '#core/base/result.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { hasOffloadedCanvas, planWorkflow, type PlannedWorkflow } from './workflow-plan.ts';

/**
 * Builds the execution plan of a Workflow. If its canvas is offloaded to Redis rather than stored in the spec, that is
 * loaded first. Rejects while that Redis is unavailable.
 */
export async function planWithOffloadedCanvas(
  workflow: Workflow,
  { canvasRuns }: Pick<ControllerDeps, 'canvasRuns'>,
): Promise<Result<PlannedWorkflow, string>> {
  return planWorkflow(
    workflow,
    hasOffloadedCanvas(workflow) ? await canvasRuns.offloadedCanvasOf(workflow) : undefined,
  );
}
