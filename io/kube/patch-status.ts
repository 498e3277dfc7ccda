// Updates the status subresource of a Kubernetes object with a JSON patch, under optimistic concurrency.
import { defined } from '#core/base/defined.ts';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { isTrimmed } from '#core/resources/trimmed.ts';
import { fieldManager } from './apply.ts';
import type { KubeClient } from './client.ts';
import type { KubeObject } from './object.ts';
import { objectPath, type Resource } from './resource.ts';
import { withoutManagedFields } from './verbs.ts';

/** Requests only the metadata in the response. The caller already has the rest of the object, which may be large. */
const acceptMetadataOnly = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json';

/**
 * Replaces the fields of the object's status that `fields` contains, each as a whole. `null` removes a field; all others
 * stay. The write carries the resourceVersion of `object`, from which the patch was computed. If somebody changed the
 * object in between, the write fails with `Conflict` and changes nothing. Resolves to the written object: the known one
 * with the new metadata and status, because nothing else can have changed.
 */
export async function patchStatus<T extends KubeObject & { readonly status?: object }>(
  client: KubeClient,
  resource: Resource,
  object: T,
  fields: object,
): Promise<T> {
  // The first write replaces the CRD's default status. Without an `observedGeneration`, kstatus takes an object as ready.
  const patch = object.status === undefined ? { observedGeneration: 0, ...defined(fields) } : fields;
  const { name, namespace = '', resourceVersion } = object.metadata;
  const text = await client.call({
    method: 'PATCH',
    path: objectPath(resource, { namespace, name }, 'status'),
    query: { fieldManager },
    accept: acceptMetadataOnly,
    contentType: 'application/json-patch+json',
    body: stringifyJson([
      { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
      ...operationsOf(object, patch),
    ]),
  });
  const { metadata } = withoutManagedFields(JSON.parse(text) as KubeObject);
  return { ...object, metadata, status: patched(object.status, patch) };
}

function patched(status: object | undefined, patch: object): object {
  const next: Record<string, unknown> = { ...status };
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) Reflect.deleteProperty(next, name);
    // Converts the value as the API does, so that it equals what a later read returns.
    else if (value !== undefined) next[name] = parseJson(stringifyJson(value));
  }
  return next;
}

/** Builds a JSON patch, because a merge patch would remove every `null` inside a user's result. */
function operationsOf(object: { readonly status?: object }, patch: object): readonly object[] {
  const { status } = object;
  const members = Object.entries(patch).filter(([, value]) => value !== undefined);
  if (status === undefined) {
    return [{ op: 'add', path: '/status', value: Object.fromEntries(members.filter(([, value]) => value !== null)) }];
  }
  return members.flatMap(([name, value]): readonly object[] => {
    const path = `/status/${name}`;
    if (value !== null) return [{ op: 'add', path, value: value as unknown }];
    // Removing a missing field is an error, which is reported before the version is compared. Adding the field first
    // ensures that a concurrent change is reported as `Conflict`. A trimmed object may lack a field that exists.
    return name in status || isTrimmed(object)
      ? [
          { op: 'add', path, value: '' },
          { op: 'remove', path },
        ]
      : [];
  });
}
