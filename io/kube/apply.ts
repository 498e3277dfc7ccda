// Server-side apply, with which the operator creates and updates the Kubernetes objects that it owns.
import { stringifyJson } from '#core/base/json-text.ts';
import type { KubeClient } from './client.ts';
import type { KubeObject } from './object.ts';
import { apiVersionOf, objectPath, type Resource } from './resource.ts';
import { parseObject } from './verbs.ts';

/** The name under which the API server records the fields that we own. */
export const fieldManager = 'arpeggio';

/**
 * Applies an object: it gets every field given here, and loses those that we applied earlier and now omit. Fields that
 * we never applied stay as they are. If another manager owns a field given here, we take it over. A dry run only
 * returns what the server would store.
 */
export async function applyObject<T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  desired: KubeObject,
  { isDryRun = false }: { readonly isDryRun?: boolean } = {},
): Promise<T> {
  const { name, namespace = '' } = desired.metadata;
  const body = stringifyJson({ ...desired, apiVersion: apiVersionOf(resource), kind: resource.kind });
  const text = await client.call({
    method: 'PATCH',
    path: objectPath(resource, { namespace, name }),
    query: { fieldManager, force: true, ...(isDryRun ? { dryRun: 'All' } : {}) },
    contentType: 'application/apply-patch+yaml',
    body,
  });
  return parseObject(resource, text) as T;
}
