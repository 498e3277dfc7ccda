import type { ResourceKind } from '#core/resources/api-group.ts';
import type { KubeApi } from '../../tools/cluster/kube-api.ts';

/** The namespace of every recording. */
export const namespace = 'released';

export function pathOf(kind: ResourceKind, name: string): string {
  return `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`;
}

/** The keys of a connection Secret. */
export type ConnectionKeys = Readonly<Record<string, string>>;

/**
 * The connections beside the default one, `arpeggio`, by name: one with a separate broker, and one with key prefixes.
 */
export function connectionsOf(redisUrl: string, brokerUrl: string): Readonly<Record<string, ConnectionKeys>> {
  return {
    apart: { broker: brokerUrl, results: redisUrl.replace(/\/0$/, '/1') },
    prefixed: { broker: redisUrl, results: redisUrl, keyPrefix: 'team-a:', resultKeyPrefix: 'team-a-results:' },
  };
}

/** Creates the Secret, and returns its metadata. */
export async function createConnection(
  api: KubeApi,
  name: string,
  stringData: ConnectionKeys,
): Promise<{ readonly uid: string; readonly resourceVersion: string }> {
  const secret = { apiVersion: 'v1', kind: 'Secret', type: 'arpeggio.dev/connection', metadata: { name }, stringData };
  const created = await api.expect('POST', `/api/v1/namespaces/${namespace}/secrets`, secret);
  return (created as { metadata: { uid: string; resourceVersion: string } }).metadata;
}
