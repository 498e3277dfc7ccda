import { setTimeout as sleep } from 'node:timers/promises';

/** What a cluster has in etcd, by key. Values are in base64, as etcd's gateway writes them. */
export type StoredObjects = ReadonlyMap<string, string>;

/** Controllers answer a change within this time. If nothing has changed after it, they have come to rest. */
const REST_MS = 300;
const MOST_ROUNDS = 30;

/** The control plane's own heartbeats, and the accounts with which its controllers speak. */
const ofControlPlane =
  /^\/registry\/(masterleases|peerserverleases|leases\/(kube-system\/apiserver-|kube-node-lease\/)|serviceaccounts\/kube-system\/)/;

/** Reads all objects, once the controllers make no more. */
export async function objectsAtRest(storeUrl: string): Promise<StoredObjects> {
  let before = await read(storeUrl);
  for (let round = 0; round < MOST_ROUNDS; round += 1) {
    await sleep(REST_MS);
    const now = await read(storeUrl);
    if (now.size === before.size && [...now].every(([key, value]) => before.get(key) === value)) return now;
    before = now;
  }
  throw new Error('the controllers do not come to rest');
}

/**
 * Makes these the only objects again. It writes straight into etcd, so no finalizer and no admission policy holds it up.
 * The API server and the controllers watch etcd, and follow.
 */
export async function restoreObjects(storeUrl: string, wanted: StoredObjects): Promise<void> {
  for (let round = 0; round < MOST_ROUNDS; round += 1) {
    const now = await read(storeUrl);
    const deletions = [...now.keys()]
      .filter((key) => !wanted.has(key))
      .map((key) => ({ request_delete_range: { key: btoa(key) } }));
    const writes = [...wanted]
      .filter(([key, value]) => now.get(key) !== value)
      .map(([key, value]) => ({ request_put: { key: btoa(key), value } }));
    const changes = [...deletions, ...writes];
    if (changes.length === 0) return;
    // Each gets a revision of its own. A watch that breaks goes on after the last revision that it saw, and would miss
    // the rest of a transaction: a controller would then make pods for a ReplicaSet that is gone, without end.
    for (const change of changes) await call(storeUrl, 'txn', { success: [change] });
    // A controller that has not heard of it yet may make a pod again.
    await sleep(REST_MS);
  }
  throw new Error('the controllers keep changing objects');
}

async function read(storeUrl: string): Promise<StoredObjects> {
  // `0` is the character after `/`.
  const range = { key: btoa('/registry/'), range_end: btoa('/registry0') };
  const { kvs } = (await call(storeUrl, 'range', range)) as { kvs: { key: string; value: string }[] };
  return new Map(kvs.map(({ key, value }) => [atob(key), value] as const).filter(([key]) => !ofControlPlane.test(key)));
}

async function call(storeUrl: string, method: string, request: object): Promise<unknown> {
  const answer = await fetch(`${storeUrl}/v3/kv/${method}`, { method: 'POST', body: JSON.stringify(request) });
  if (!answer.ok) throw new Error(`etcd refused a ${method}: ${await answer.text()}`);
  return answer.json();
}
