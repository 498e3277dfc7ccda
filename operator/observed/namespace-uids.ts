import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';

/**
 * Reads the UID of a namespace from the API server. Returns an empty string if the operator may not read namespaces.
 */
export async function readNamespaceUid(client: KubeClient, namespace: string): Promise<string> {
  try {
    return (await readClusterObject(client, resources.namespaces, namespace))?.metadata.uid ?? '';
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return '';
    throw error;
  }
}
