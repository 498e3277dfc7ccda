// Reads the WorkflowTemplates for a run that is about to start.
import { nearestWord } from '#core/base/nearest-word.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { ObjectName } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { loadTemplatesWithinLimit } from '../../observed/whole-templates.ts';

/**
 * Reads from the API server, because the watch cache may lack a change that was applied just before the run was
 * requested. The error says why a template is missing. Throws `KubeError`.
 */
export async function readTemplates(
  namespace: string,
  spec: unknown,
  deps: Pick<ControllerDeps, 'client' | 'reflectors'>,
): Promise<Result<TemplateLookup, CauseReport>> {
  let why: CauseReport = { message: '' };
  const loaded = await loadTemplatesWithinLimit(spec, async (name) => {
    const template = await readTemplate({ namespace, name }, deps);
    if (!template.ok) why = template.error;
    return template.ok ? template.value : undefined;
  });
  if (!loaded.ok) return fail({ message: loaded.error });
  return loaded.value.missing === undefined ? ok(loaded.value.lookup) : fail(why);
}

async function readTemplate(
  { namespace, name }: ObjectName,
  { client, reflectors: { workflowTemplates } }: Pick<ControllerDeps, 'client' | 'reflectors'>,
): Promise<Result<WorkflowTemplate, CauseReport>> {
  const found = await readObject<WorkflowTemplate>(client, resources.workflowTemplates, { namespace, name }).catch(
    (error: unknown) => {
      if (!isKubeError(error, 'Forbidden')) throw error;
      return (
        `the operator is not allowed to read WorkflowTemplate ${name}; grant it the RBAC role from this ` +
        `version's Helm chart`
      );
    },
  );
  if (found !== undefined) return typeof found === 'string' ? fail({ message: found }) : ok(found);
  const similarName = nearestWord(
    name,
    workflowTemplates.group(namespace).flatMap(({ metadata }) => (metadata.name === name ? [] : [metadata.name])),
  );
  const advice =
    workflowTemplates.unavailable(namespace) ??
    (similarName === undefined ? 'create it' : `did you mean ${similarName}?`);
  return fail(reportCause('TemplateNotFound', { template: name }, namespace, advice));
}
