import { Redis } from 'ioredis';
import type { ApiCluster } from '../../tools/cluster/api-level.ts';
import type { ReleasedState, StoredObject } from './recording.ts';
import { writeRedis } from './redis-text.ts';

/** Writes the recorded state into a Redis and an API server, as if they had held it all the time. */
export async function loadState(
  { commands, objects }: ReleasedState,
  { redisUrl, cluster }: { readonly redisUrl: string; readonly cluster: ApiCluster },
): Promise<void> {
  const client = new Redis(redisUrl);
  await writeRedis(client, commands);
  client.disconnect();
  for (const object of objects) await storeObject(cluster, object);
}

/**
 * Writes straight into etcd, because the API server gives every new object a new UID. Task ids are made from the UID of
 * their Workflow. The history and the books of Celery workers are named by the UID of the namespace.
 */
async function storeObject({ storeUrl, api }: ApiCluster, object: StoredObject): Promise<void> {
  const { apiVersion, kind, metadata } = object;
  const { name, namespace = '' } = metadata;
  if (kind !== 'Namespace' && !apiVersion.startsWith('arpeggio.dev/')) {
    const inNamespace = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/${namespace}`;
    const path = `${inNamespace}/${kind.toLowerCase()}s/${name}?fieldManager=arpeggio&force=true`;
    const { uid: _uid, ...named } = metadata;
    const answer = await api.call('PATCH', path, { ...object, metadata: named }, 'application/apply-patch+yaml');
    if (answer.status >= 400) throw new Error(`${kind} ${name} is refused: ${JSON.stringify(answer.body)}`);
    return;
  }
  const place =
    kind === 'Namespace' ? `namespaces/${name}` : `arpeggio.dev/${kind.toLowerCase()}s/${namespace}/${name}`;
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  const answer = await fetch(`${storeUrl}/v3/kv/put`, {
    method: 'POST',
    body: JSON.stringify({ key: base64(`/registry/${place}`), value: base64(JSON.stringify(object)) }),
  });
  if (!answer.ok) throw new Error(`etcd did not take ${place}: ${await answer.text()}`);
}
