// Sets or removes annotations of a Kubernetes object with a merge patch that is conditional on its UID.
import { stringifyJson } from '#core/base/json-text.ts';
import { fieldManager } from './apply.ts';
import type { KubeClient } from './client.ts';
import { isKubeError } from './kube-error.ts';
import type { KubeObject } from './object.ts';
import { objectPath, type Resource } from './resource.ts';
import { parseObject } from './verbs.ts';

/** Annotations to set. `null` removes an annotation; all others stay. */
export type AnnotationPatch = Readonly<Record<string, string | null>>;

/**
 * Sets annotations of an object and resolves to the updated object. Resolves to undefined when the object is gone, even
 * if another one has its name by now.
 */
export async function annotateObject<T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  { metadata: { name, namespace = '', uid } }: T,
  annotations: AnnotationPatch,
): Promise<T | undefined> {
  try {
    const text = await client.call({
      method: 'PATCH',
      path: objectPath(resource, { namespace, name }),
      query: { fieldManager },
      contentType: 'application/merge-patch+json',
      body: stringifyJson({ metadata: { uid, annotations } }),
    });
    return parseObject(resource, text) as T;
  } catch (error) {
    if (isKubeError(error, 'NotFound') || isKubeError(error, 'Conflict')) return undefined;
    throw error;
  }
}
