// Get, create, patch and delete for single Kubernetes objects, on top of `KubeClient`.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { senderAmong, type WorkflowSender } from '#core/pools/releases/workflow-sender.ts';
import type { KubeClient } from './client.ts';
import { isKubeError } from './kube-error.ts';
import type { KubeObject, ObjectName } from './object.ts';
import { collectionPath, objectPath, type Resource } from './resource.ts';

/**
 * Parses an object from the API server. Drops `managedFields`, which doubles the size of an object.
 */
export function parseObject(resource: Resource, text: string): KubeObject {
  return withoutManagedFields((resource.keepsNumberText === true ? parseJson(text) : JSON.parse(text)) as KubeObject);
}

/** Removes `managedFields`, and also the default status, which only says that the object has none yet. */
export function withoutManagedFields<T extends KubeObject>(object: T): T {
  const { status = {} } = object as { readonly status?: { readonly observedGeneration?: unknown } };
  if (status.observedGeneration === 0 && Object.keys(status).length === 1) Reflect.deleteProperty(object, 'status');
  const metadata = object.metadata as { managedFields?: readonly { readonly manager?: string }[] };
  const sender = senderAmong(metadata.managedFields?.map(({ manager = '' }) => manager) ?? []);
  if (sender !== undefined) senders.set(metadata, sender);
  delete metadata.managedFields;
  return object;
}

/** By the metadata of an object. It is no field, so that it is never printed or sent back to the API server. */
const senders = new WeakMap<object, WorkflowSender>();

/** What the dropped `managedFields` said about who sent an object. A copy of the object's metadata does not have it. */
export function senderOf({ metadata }: KubeObject): WorkflowSender | undefined {
  return senders.get(metadata);
}

/** Reads an object; undefined when it does not exist. */
export async function readObject<T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  name: ObjectName,
): Promise<T | undefined> {
  try {
    return parseObject(resource, await client.call({ method: 'GET', path: objectPath(resource, name) })) as T;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

/** Like `readObject`, for an object without a namespace. */
export async function readClusterObject<T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  name: string,
): Promise<T | undefined> {
  const path = `${collectionPath(resource)}/${encodeURIComponent(name)}`;
  try {
    return parseObject(resource, await client.call({ method: 'GET', path })) as T;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}

/**
 * Creates an object. With `Strict`, a field that the cluster does not know is an error, as with kubectl. Otherwise it
 * is dropped.
 */
export async function createObject<T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  object: KubeObject,
  options?: 'Strict' | { readonly fieldValidation: 'Strict'; readonly fieldManager: string },
): Promise<T> {
  const query = typeof options === 'object' ? options : { fieldValidation: options };
  const path = collectionPath(resource, object.metadata.namespace);
  const request = { method: 'POST', path, query, body: stringifyJson(object) } as const;
  return parseObject(resource, await client.call(request)) as T;
}

/**
 * Changes fields of an object's spec and leaves the others. Throws `Conflict` and changes nothing when another object has
 * the name by now.
 */
export async function patchSpec(
  client: KubeClient,
  resource: Resource,
  { metadata: { name, namespace = '', uid } }: KubeObject,
  spec: object,
): Promise<void> {
  await client.call({
    method: 'PATCH',
    path: objectPath(resource, { namespace, name }),
    query: { fieldManager: 'arpeggio' },
    contentType: 'application/merge-patch+json',
    body: stringifyJson({ metadata: { uid }, spec }),
  });
}

/** Identifies the exact object to delete, and optionally its version. */
export interface Preconditions {
  readonly uid: string;
  readonly resourceVersion?: string;
}

/**
 * Deletes an object, and resolves to whether it existed. Throws `Conflict` and deletes nothing when another object has
 * the name by now, or when this one has changed since.
 */
export async function deleteObject(
  client: KubeClient,
  resource: Resource,
  name: ObjectName,
  preconditions?: Preconditions,
): Promise<boolean> {
  const options = { apiVersion: 'v1', kind: 'DeleteOptions', preconditions };
  const body = preconditions === undefined ? {} : { body: stringifyJson(options) };
  try {
    await client.call({ method: 'DELETE', path: objectPath(resource, name), ...body });
    return true;
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return false;
    throw error;
  }
}
