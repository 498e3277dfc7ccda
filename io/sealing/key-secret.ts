// Reads the operator's key from its Secret. The chart creates that Secret empty, and the first operator that needs the
// key writes it. Other entries of the Secret are earlier keys, which only open what they have sealed.
import { randomBytes } from 'node:crypto';
import { fieldManager } from '../kube/apply.ts';
import type { KubeClient } from '../kube/client.ts';
import { isKubeError } from '../kube/kube-error.ts';
import type { KubeObject, ObjectName } from '../kube/object.ts';
import { objectPath, resources } from '../kube/resource.ts';
import { SealKeyUnavailable, type KeySource } from './seal-keys.ts';

export type KeySecret = KubeObject & { readonly data?: Readonly<Record<string, string>> };

/** Throws `KubeError`. */
export async function readKeySecret(client: KubeClient, name: ObjectName): Promise<KeySecret> {
  return JSON.parse(await client.call({ method: 'GET', path: objectPath(resources.secrets, name) })) as KeySecret;
}

/** Returns the key in base64, after writing it if the Secret has none. Throws `KubeError`. */
export async function ensureKey(client: KubeClient, { metadata, data }: KeySecret, wanted?: Buffer): Promise<string> {
  if (data?.['key']) return data['key'];
  const { namespace = '', name, resourceVersion } = metadata;
  const key = (wanted ?? randomBytes(32)).toString('base64');
  try {
    await client.call({
      method: 'PATCH',
      path: objectPath(resources.secrets, { namespace, name }),
      query: { fieldManager },
      contentType: 'application/merge-patch+json',
      body: JSON.stringify({ metadata: { resourceVersion }, data: { key } }),
    });
    return key;
  } catch (error) {
    if (!isKubeError(error, 'Conflict')) throw error;
    return ensureKey(client, await readKeySecret(client, { namespace, name }), wanted);
  }
}

/** With `Write`, a Secret that was emptied gets the key back that is in use. */
export function keysInSecret(
  client: KubeClient,
  { namespace, keySecret: name = 'arpeggio-operator-key' }: { readonly namespace: string; readonly keySecret?: string },
  access: 'Read' | 'Write',
): KeySource {
  const unavailable = (why: string): Error =>
    new SealKeyUnavailable(
      `the Secret ${namespace}/${name} has no usable key for sealing arguments (${why}); create it as the chart ` +
        'does, and allow the operator get and patch on it, and the data API get',
    );
  return async (inUse) => {
    try {
      const secret = await readKeySecret(client, { namespace, name });
      const key = access === 'Write' ? await ensureKey(client, secret, inUse) : secret.data?.['key'];
      if (!key) throw unavailable('no operator has written it yet');
      const all = Object.values(secret.data ?? {}).map((each) => Buffer.from(each, 'base64'));
      return [Buffer.from(key, 'base64'), ...all];
    } catch (error) {
      throw isKubeError(error) && !error.retryable ? unavailable(error.message) : error;
    }
  };
}
