import type { KubeApi } from '../../tools/cluster/kube-api.ts';
import { operatorName, operatorNamespace } from '../support/kubernetes/chart.ts';
import { namespace } from './connections.ts';
import type { StoredObject } from './recording.ts';

const kinds = [
  ['arpeggio.dev/v1alpha1', 'taskqueues'],
  ['arpeggio.dev/v1alpha1', 'workerpools'],
  ['apps/v1', 'deployments'],
  ['arpeggio.dev/v1alpha1', 'workflowtemplates'],
  ['arpeggio.dev/v1alpha1', 'cronworkflows'],
  ['arpeggio.dev/v1alpha1', 'workflows'],
] as const;

const keySecretPath = `/api/v1/namespaces/${operatorNamespace}/secrets/${operatorName}-key`;

/** The namespace, all objects that the operator manages there, and the Secret with the key that opens sealed Workflows. */
export async function readObjects(api: KubeApi): Promise<readonly StoredObject[]> {
  const lists = kinds.map(async ([apiVersion, plural]) => {
    const list = await api.expect('GET', `/apis/${apiVersion}/namespaces/${namespace}/${plural}`);
    const { kind, items } = list as { kind: string; items: readonly object[] };
    return items.map((item) => ({ apiVersion, kind: kind.replace(/List$/, ''), ...item }));
  });
  const single = [`/api/v1/namespaces/${namespace}`, keySecretPath].map((path) => api.expect('GET', path));
  return (await Promise.all([...single, ...lists])).flat().map(asStored);
}

/** The ConfigMaps with the launchers of Celery pools. Releases up to 0.5.0 have none. */
export async function readLauncherConfigMaps(
  api: KubeApi,
  inNamespace: string = namespace,
): Promise<readonly StoredObject[]> {
  const list = await api.expect('GET', `/api/v1/namespaces/${inNamespace}/configmaps?labelSelector=arpeggio.dev/pool`);
  return (list as { items: readonly object[] }).items.map((item) =>
    asStored({ apiVersion: 'v1', kind: 'ConfigMap', ...item }),
  );
}

/** An object without the fields that an API server sets anew. */
export function asStored(object: unknown): StoredObject {
  const whole = object as { readonly metadata: Readonly<Record<string, unknown>> };
  const { managedFields: _managed, resourceVersion: _version, ...metadata } = whole.metadata;
  return { ...whole, metadata } as unknown as StoredObject;
}
