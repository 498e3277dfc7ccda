// Authorization for the data API: asks the Kubernetes API server whether RBAC allows the caller a request, so that
// users see only what their own rights permit.
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Caller } from '#io/kube/caller.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isAllowed } from '#io/kube/reviews.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { RequestTarget } from '../serving/api-path.ts';
import type { ServedResource } from '../contents/served-resource.ts';

/** Throws `Forbidden` unless the caller may perform the request. */
export async function requireAccess(client: KubeClient, caller: Caller, target: RequestTarget): Promise<void> {
  const { verb, resource, namespace = '', name = '', subresource = '' } = target;
  const group = { group: dataApiGroup, version: dataApiVersion };
  if (await isAllowed(client, caller, { ...group, verb, resource, namespace, name, subresource })) return;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`;
  const what = `resource "${resource}" in API group "${dataApiGroup}" ${where}`;
  throw new ApiFailure('Forbidden', `${what} is forbidden: User "${caller.user}" cannot ${verb} it`);
}

/** Throws `Forbidden` unless the caller may read the logs of all pods in the target's namespace, or in the cluster. */
export async function requirePodLogs(
  client: KubeClient,
  caller: Caller,
  { namespace = '' }: RequestTarget,
): Promise<void> {
  if (await isAllowed(client, caller, { group: '', verb: 'get', resource: 'pods', subresource: 'log', namespace }))
    return;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`;
  const refusal = `User "${caller.user}" cannot get resource "pods/log" in API group "" ${where}`;
  throw new ApiFailure('Forbidden', `reading stored task logs requires permission to read pod logs: ${refusal}`);
}

/** Redacts the objects of each namespace in which the caller may not get UnsealedWorkflows. */
export async function redactForCaller<Item extends ApiObject>(
  client: KubeClient,
  caller: Caller,
  served: Pick<ServedResource<Item>, 'redact'>,
  items: readonly Item[],
): Promise<readonly Item[]> {
  const redacted = items.map((item) => served.redact?.(item) ?? item);
  const namespaces = new Set(items.flatMap((item, at) => (item === redacted[at] ? [] : item.metadata.namespace)));
  const mayRead = (namespace: string): Promise<boolean> =>
    isAllowed(client, caller, { group: dataApiGroup, verb: 'get', resource: 'unsealedworkflows', namespace });
  if (namespaces.size > 1 && (await mayRead(''))) return items;
  const allowed = new Set<string>();
  for (const namespace of namespaces) if (await mayRead(namespace)) allowed.add(namespace);
  return redacted.map((item, at) => (allowed.has(item.metadata.namespace) ? (items[at] ?? item) : item));
}
