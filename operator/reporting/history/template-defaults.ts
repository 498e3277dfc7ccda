// Finds the default values of the parameters of a run's template, which the Workflow's spec does not have.
import { fieldsOf, stringOf, type Fields } from '#core/base/json-fields.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { Reflectors } from '../../observed/reflectors.ts';

interface Deps {
  readonly client: KubeClient;
  readonly reflectors: Pick<Reflectors, 'workflowTemplates'>;
}

/** Undefined without a template, and if the template has changed since it was copied or cannot be read. */
export async function readTemplateDefaults({ metadata, spec }: Workflow, deps: Deps): Promise<Fields | undefined> {
  const { name, resolved } = fieldsOf(fieldsOf(spec)['template']);
  if (typeof name !== 'string') return undefined;
  const { workflowTemplates: templates } = deps.reflectors;
  const stored = templates.get(`${metadata.namespace}/${name}`);
  if (stored === undefined || stored.metadata.generation !== fieldsOf(resolved)['generation']) return undefined;
  const whole = await templates.whole.read(stored, deps.client).catch(() => undefined);
  if (whole === undefined) return undefined;
  const parameters = Object.values(fieldsOf(fieldsOf(whole.spec)['parameters'])).map(fieldsOf);
  const withDefault = parameters.filter((each) => (each['default'] ?? null) !== null);
  return Object.fromEntries(withDefault.map((each) => [stringOf(each['name']) ?? '', each['default']]));
}
