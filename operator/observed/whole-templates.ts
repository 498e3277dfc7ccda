// Loads the whole WorkflowTemplates that a spec uses, within a limit on their total size.
import { heapBytesOf } from '#core/base/heap-bytes.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import {
  followTemplates,
  loadTemplates,
  type FoundTemplates,
  type TemplateSource,
} from '#core/resources/templates/template-lookup.ts';
import {
  awaitedTemplatesOf,
  type CachedSchedule,
  type CachedTemplate,
  type CachedWorkflow,
} from '#core/resources/trimmed.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { Reflectors } from './reflectors.ts';

/** More than the heap size of any spec that fits in a Kubernetes object. */
const maxTemplatesBytes = 24 * 2 ** 20;

export const templatesTooLarge =
  'the WorkflowTemplates that this spec uses are together too large for one Workflow; move their data to a store ' +
  'that the tasks read';

export type LoadedTemplates = Result<Awaited<ReturnType<typeof loadTemplates>>, string>;

/** Like `loadTemplates`. Fails with `templatesTooLarge`. */
export async function loadTemplatesWithinLimit(
  spec: unknown,
  read: (name: string) => Promise<TemplateSource | undefined>,
): Promise<LoadedTemplates> {
  let bytes = 0;
  const loaded = await loadTemplates(spec, async (name) => {
    const template = await read(name);
    bytes += heapBytesOf(template);
    return bytes > maxTemplatesBytes ? undefined : template;
  });
  return bytes > maxTemplatesBytes ? fail(templatesTooLarge) : ok(loaded);
}

/** Like `findTemplates`, in the watch cache. It sends no request. */
export function findCachedTemplates(
  user: CachedWorkflow | CachedSchedule,
  { workflowTemplates }: Pick<Reflectors, 'workflowTemplates'>,
): FoundTemplates<CachedTemplate> {
  const namesIn = (object: typeof user | CachedTemplate): readonly string[] => awaitedTemplatesOf(object) ?? [];
  return followTemplates(namesIn(user), (name) => workflowTemplates.get(`${user.metadata.namespace}/${name}`), namesIn);
}

/** The templates at the versions that the watch cache has. Throws `KubeError`. */
export function loadCachedTemplates(
  namespace: string,
  spec: unknown,
  { client, reflectors }: { readonly client: KubeClient; readonly reflectors: Pick<Reflectors, 'workflowTemplates'> },
): Promise<LoadedTemplates> {
  const { workflowTemplates } = reflectors;
  return loadTemplatesWithinLimit(spec, async (name): Promise<WorkflowTemplate | undefined> => {
    const stored = workflowTemplates.get(`${namespace}/${name}`);
    return stored && (await workflowTemplates.whole.read(stored, client));
  });
}
