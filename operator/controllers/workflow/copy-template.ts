// Copies the WorkflowTemplates that a Workflow uses into the Workflow's own spec, so that later changes of the
// templates do not affect the run.
import { stringifyJson } from '#core/base/json-text.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import { resolveSpec } from '#core/runs/templates/resolve-template.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import { templateNamesIn } from '#core/resources/templates/template-steps.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { ticketOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { findCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { parseObject } from '#io/kube/verbs.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { readTemplates } from '../workflow-template/read-template.ts';
import { findCachedTemplates, templatesTooLarge } from '../../observed/whole-templates.ts';

/** Why the template could not be copied. */
export interface TemplateCopyFailure extends CauseReport {
  readonly reason: 'TemplateNotFound' | 'Invalid';
}

/**
 * Patches the spec. The changed Workflow is then reconciled like any other. Throws `KubeError`, with `Conflict` if the
 * Workflow has changed since it was read, so it gets at most one copy.
 */
export async function copyTemplate(workflow: Workflow, deps: ControllerDeps): Promise<TemplateCopyFailure | undefined> {
  const shown = stillMissing(workflow, deps);
  if (shown !== undefined) return shown;
  const templates = await readTemplates(workflow.metadata.namespace, workflow.spec, deps);
  if (!templates.ok)
    return {
      reason: templates.error.message === templatesTooLarge ? 'Invalid' : 'TemplateNotFound',
      ...templates.error,
    };
  const resolved = resolveSpec(workflow.spec as Fields, templates.value);
  if (!resolved.ok) return { reason: 'Invalid', message: summariseProblems(resolved.error) };
  try {
    const current = resolved.value.limit === undefined ? workflow : await withTicket(workflow, deps);
    deps.reflectors.workflows.adopt(await addFields(current, resolved.value, deps));
    return undefined;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    if (!isKubeError(error, 'Invalid') && !isKubeError(error, 'Forbidden')) throw error;
    const names = templateNamesIn(workflow.spec).join(', ');
    const message =
      `the API server rejected copying WorkflowTemplate ${names} into the spec of this Workflow: ` + error.message;
    return { reason: 'Invalid', message };
  }
}

/**
 * A Workflow that already waits for its template costs no request, because the watch cache shows when the template
 * appears.
 */
export function stillMissing(workflow: CachedWorkflow, deps: ControllerDeps): TemplateCopyFailure | undefined {
  const { workflowTemplates } = deps.reflectors;
  const { namespace } = workflow.metadata;
  const shown = workflow.status?.conditions?.find(({ reason }) => reason === 'TemplateNotFound');
  if (shown === undefined || workflowTemplates.unavailable(namespace) !== undefined) return undefined;
  const { missing } = findCachedTemplates(workflow, deps.reflectors);
  const isMissing = missing !== undefined && findCause(shown, 'TemplateNotFound')?.template === missing;
  return isMissing ? { reason: 'TemplateNotFound', message: shown.message, causes: shown.causes } : undefined;
}

/** Records the run's position for its limit, which would otherwise depend on whose template is copied first. */
export async function withTicket(workflow: Workflow, { client }: ControllerDeps): Promise<Workflow> {
  if (workflow.status?.ticket !== undefined) return workflow;
  return patchStatus(client, resources.workflows, workflow, { ticket: ticketOf(workflow) });
}

/** Uses a JSON patch, because a merge patch would remove every `null` inside arguments. */
async function addFields(workflow: Workflow, spec: WorkflowSpec, { client }: ControllerDeps): Promise<Workflow> {
  const { metadata } = workflow;
  const resolved = unresolvedTemplateOf(workflow.spec) && spec.template?.resolved;
  const keys = [...(resolved?.fields ?? []), ...(spec.expanded === undefined ? [] : ['expanded'])];
  const text = await client.call({
    method: 'PATCH',
    path: objectPath(resources.workflows, metadata),
    query: { fieldManager },
    contentType: 'application/json-patch+json',
    body: stringifyJson([
      { op: 'replace', path: '/metadata/resourceVersion', value: metadata.resourceVersion },
      ...keys.map((key) => ({
        op: 'add',
        path: `/spec/${key}`,
        value: spec[key as keyof WorkflowSpec],
      })),
      ...(resolved === undefined ? [] : [{ op: 'add', path: '/spec/template/resolved', value: resolved }]),
    ]),
  });
  return parseObject(resources.workflows, text) as Workflow;
}
