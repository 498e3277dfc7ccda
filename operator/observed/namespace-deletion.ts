// Asks the API server whether a namespace is terminating or deleted. Each function has a safe default for an operator
// that has no permission to read namespaces.
import type { Log } from '#core/base/log.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';

/**
 * When the deletion of a terminating namespace was requested. Undefined for any other namespace, and if the operator
 * may not read namespaces.
 */
export async function namespaceDeletedAt(client: KubeClient, namespace: string): Promise<string | undefined> {
  try {
    const found = await readClusterObject(client, resources.namespaces, namespace);
    return found?.metadata.deletionTimestamp;
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return undefined;
    throw error;
  }
}

/**
 * Whether a namespace is terminating. Also true if namespaces may not be read, because the caller must not serve
 * requests for a terminating namespace.
 */
export async function mayBeTerminating(client: KubeClient, namespace: string, log: Log): Promise<boolean> {
  try {
    const found = await readClusterObject(client, resources.namespaces, namespace);
    return found?.metadata.deletionTimestamp !== undefined;
  } catch (error) {
    if (!isKubeError(error, 'Forbidden')) throw error;
    const advice = "grant the data API's ServiceAccount permission to get namespaces";
    log.warn(
      { namespace },
      'the data API serves no data for this namespace, because it cannot check whether the namespace is being ' +
        `deleted: ${advice}`,
    );
    return true;
  }
}

/** Whether no namespace of this name and UID exists. False if the UID is not known, or the operator may not read namespaces. */
export async function isNamespaceDeleted(client: KubeClient, namespace: string, uid: string): Promise<boolean> {
  if (uid === '') return false;
  try {
    const found = await readClusterObject(client, resources.namespaces, namespace);
    return found?.metadata.uid !== uid;
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return false;
    throw error;
  }
}
