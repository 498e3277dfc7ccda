// Copies the WorkflowTemplate that a Workflow references into the Workflow's own spec, so that later changes of the
// template do not affect the run.
import { stringifyJson } from '#core/base/json-text.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { resolveTemplate, type TemplateCall } from '#core/resources/templates/resolve-template.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { parseObject } from '#io/kube/verbs.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { readTemplate } from '../workflow-template/read-template.ts';

/** Why the template could not be copied. */
export interface TemplateCopyFailure {
  readonly reason: 'TemplateNotFound' | 'Invalid';
  readonly message: string;
}

/**
 * Patches the spec. The changed Workflow is then reconciled like any other. Throws `KubeError`, with `Conflict` if the
 * Workflow has changed since it was read, so it gets at most one copy.
 */
export async function copyTemplate(workflow: Workflow, deps: ControllerDeps): Promise<TemplateCopyFailure | undefined> {
  const call = workflow.spec as TemplateCall;
  const shown = stillMissing(workflow, call.template.name, deps);
  if (shown !== undefined) return shown;
  const template = await readTemplate({ namespace: workflow.metadata.namespace, name: call.template.name }, deps);
  if (!template.ok) return { reason: 'TemplateNotFound', message: template.error };
  const resolved = resolveTemplate(template.value, call);
  if (!resolved.ok) return { reason: 'Invalid', message: summariseProblems(resolved.error) };
  try {
    deps.reflectors.workflows.adopt(await addFields(workflow, resolved.value, deps));
    return undefined;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    if (!isKubeError(error, 'Invalid') && !isKubeError(error, 'Forbidden')) throw error;
    const message =
      `the API server rejected copying WorkflowTemplate ${call.template.name} into the spec of this Workflow: ` +
      error.message;
    return { reason: 'Invalid', message };
  }
}

/**
 * A Workflow that already waits for its template costs no request, because the watch cache shows when the template
 * appears.
 */
function stillMissing(
  { metadata, status }: Workflow,
  name: string,
  deps: ControllerDeps,
): TemplateCopyFailure | undefined {
  const { workflowTemplates } = deps.reflectors;
  const { namespace } = metadata;
  const shown = status?.conditions?.find(({ reason }) => reason === 'TemplateNotFound');
  if (shown === undefined || workflowTemplates.unavailable(namespace) !== undefined) return undefined;
  const isMissing = workflowTemplates.get(`${namespace}/${name}`) === undefined;
  return isMissing ? { reason: 'TemplateNotFound', message: shown.message } : undefined;
}

/** Uses a JSON patch, because a merge patch would remove every `null` inside arguments. */
async function addFields({ metadata }: Workflow, spec: WorkflowSpec, { client }: ControllerDeps): Promise<Workflow> {
  const resolved = spec.template?.resolved;
  const text = await client.call({
    method: 'PATCH',
    path: objectPath(resources.workflows, metadata),
    query: { fieldManager },
    contentType: 'application/json-patch+json',
    body: stringifyJson([
      { op: 'replace', path: '/metadata/resourceVersion', value: metadata.resourceVersion },
      ...(resolved?.fields ?? []).map((key) => ({
        op: 'add',
        path: `/spec/${key}`,
        value: spec[key as keyof WorkflowSpec],
      })),
      { op: 'add', path: '/spec/template/resolved', value: resolved },
    ]),
  });
  return parseObject(resources.workflows, text) as Workflow;
}
