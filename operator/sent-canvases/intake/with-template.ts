import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { resolveTemplate, type TemplateCall } from '#core/resources/templates/resolve-template.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { ControllerDeps } from '../../controllers/controller-deps.ts';
import { readTemplate } from '../../controllers/workflow-template/read-template.ts';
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
  const template = await readTemplate({ namespace: workflow.metadata.namespace ?? '', name: call.template.name }, deps);
  if (!template.ok) return canvasFailure(template.error);
  const resolved = resolveTemplate(template.value, call);
  if (!resolved.ok) return canvasFailure(summariseProblems(resolved.error));
  return { ...workflow, spec: { ...((workflow as Workflow).spec as object), ...resolved.value } } as KubeObject;
}
