// Finds the parameters that a run's template declares. The Workflow's spec has neither their defaults nor their types.
import { fieldsOf } from '#core/base/json-fields.ts';
import type { Parameter } from '#core/resources/templates/parameters.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { Reflectors } from '../../observed/reflectors.ts';

interface Deps {
  readonly client: KubeClient;
  readonly reflectors: Pick<Reflectors, 'workflowTemplates'>;
}

/** Undefined without a template, and if the template has changed since it was copied or cannot be read. */
export async function readDeclaredParameters(
  workflow: CachedWorkflow,
  { reflectors: { workflowTemplates: templates }, client }: Deps,
): Promise<readonly Parameter[] | undefined> {
  if (isTrimmed(workflow)) return undefined;
  const { metadata, spec } = workflow;
  const { name, resolved } = fieldsOf(fieldsOf(spec)['template']);
  if (typeof name !== 'string') return undefined;
  const stored = templates.get(`${metadata.namespace}/${name}`);
  if (stored === undefined || stored.metadata.generation !== fieldsOf(resolved)['generation']) return undefined;
  const whole = await templates.whole.read(stored, client).catch(() => undefined);
  // This version of the template was valid when it was copied, and all its runs share the list.
  return whole && ((fieldsOf(whole.spec)['parameters'] ?? []) as readonly Parameter[]);
}
