// Reads the per-key statistics of a TaskQueue with `perKey` or `unique` from the data API, for `kubectl arpeggio keys`
// and `doctor`.
import type { Backlog, KeyBacklog } from '#core/queues/contents/show-backlog.ts';
import { dataApiGroup, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Invocation } from '../invocation.ts';

export const backlogs = { group: dataApiGroup, version: dataApiVersion, plural: 'backlogs', kind: 'Backlog' } as const;
export const keyBacklogs = { ...backlogs, plural: 'keybacklogs', kind: 'KeyBacklog' } as const;

export type QueueKeys = (Backlog | KeyBacklog) & KubeObject;

/**
 * Reads the busiest keys of a TaskQueue. Keys are task arguments, so a user who may not read arguments gets the Backlog
 * instead, which has the counts without the keys.
 */
export async function readKeys(
  { cluster: { client } }: Invocation,
  { namespace, name }: { readonly namespace: string; readonly name: string },
): Promise<QueueKeys | undefined> {
  return readObject<QueueKeys>(client, keyBacklogs, { namespace, name }).catch((error: unknown) => {
    if (!isKubeError(error, 'Forbidden')) throw error;
    return readObject<QueueKeys>(client, backlogs, { namespace, name });
  });
}
