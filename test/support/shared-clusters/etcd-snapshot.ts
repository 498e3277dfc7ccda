// Takes a snapshot of a test cluster's objects in etcd, and restores it. That resets the cluster for the next test file
// much faster than a restart.
import { setTimeout as sleep } from 'node:timers/promises';

/** A cluster's objects by their etcd key. Values are in base64, as etcd's HTTP gateway returns them. */
export type EtcdSnapshot = ReadonlyMap<string, string>;

/** Controllers react to a change within this time. If nothing has changed after it, the cluster has settled. */
const SETTLE_MS = 300;
const MAX_ROUNDS = 30;

/** Keys that are left alone: the control plane's own leases, and the ServiceAccounts of its controllers. */
const controlPlaneKeys =
  /^\/registry\/(masterleases|peerserverleases|leases\/(kube-system\/apiserver-|kube-node-lease\/)|serviceaccounts\/kube-system\/)/;

/** Reads all objects, once the controllers have stopped changing them. */
export async function snapshotWhenSettled(storeUrl: string): Promise<EtcdSnapshot> {
  let before = await read(storeUrl);
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    await sleep(SETTLE_MS);
    const now = await read(storeUrl);
    if (now.size === before.size && [...now].every(([key, value]) => before.get(key) === value)) return now;
    before = now;
  }
  throw new Error('the controllers do not come to rest');
}

/**
 * Deletes and rewrites objects until the cluster equals the snapshot. It writes directly to etcd, so finalizers and
 * admission policies cannot block it. The API server and the controllers see the changes through their watches.
 */
export async function restoreSnapshot(storeUrl: string, snapshot: EtcdSnapshot): Promise<void> {
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const now = await read(storeUrl);
    const deletions = [...now.keys()]
      .filter((key) => !snapshot.has(key))
      .map((key) => ({ request_delete_range: { key: btoa(key) } }));
    const writes = [...snapshot]
      .filter(([key, value]) => now.get(key) !== value)
      .map(([key, value]) => ({ request_put: { key: btoa(key), value } }));
    const changes = [...deletions, ...writes];
    if (changes.length === 0) return;
    // One transaction for each change, so that each has its own revision. A broken watch resumes after the last
    // revision that it saw, and would miss the rest of a transaction. A controller would then create pods for a deleted
    // ReplicaSet forever.
    for (const change of changes) await call(storeUrl, 'txn', { success: [change] });
    // A controller that has not seen the changes yet may recreate a pod, so check again.
    await sleep(SETTLE_MS);
  }
  throw new Error('the controllers keep changing objects');
}

async function read(storeUrl: string): Promise<EtcdSnapshot> {
  // `0` is the character after `/`.
  const range = { key: btoa('/registry/'), range_end: btoa('/registry0') };
  const { kvs } = (await call(storeUrl, 'range', range)) as { kvs: { key: string; value: string }[] };
  return new Map(
    kvs.map(({ key, value }) => [atob(key), value] as const).filter(([key]) => !controlPlaneKeys.test(key)),
  );
}

async function call(storeUrl: string, method: string, request: object): Promise<unknown> {
  const response = await fetch(`${storeUrl}/v3/kv/${method}`, { method: 'POST', body: JSON.stringify(request) });
  if (!response.ok) throw new Error(`etcd refused a ${method}: ${await response.text()}`);
  return response.json();
}
