import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { resolveSpec, type TemplateCall } from '#core/resources/templates/resolve-template.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { readTemplates } from '../controllers/workflow-template/read-template.ts';
import { canvasFailure, type CanvasRejection } from './read-canvas.ts';

/**
 * Copies the WorkflowTemplate that a Celery client called by name into the spec of the new Workflow. A missing or
 * invalid template fails the call immediately, because the client is waiting.
 */
export async function withTemplate(
  workflow: KubeObject,
  call: TemplateCall,
  deps: ControllerDeps,
): Promise<KubeObject | CanvasRejection> {
  const templates = await readTemplates(workflow.metadata.namespace ?? '', call, deps);
  if (!templates.ok) return canvasFailure(templates.error);
  const resolved = resolveSpec(call, templates.value);
  if (!resolved.ok) return canvasFailure(summariseProblems(resolved.error));
  return { ...workflow, spec: { ...((workflow as Workflow).spec as object), ...resolved.value } } as KubeObject;
}
