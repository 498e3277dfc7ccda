// Finds out whether the namespace of a draining worker is being deleted, as `liveness/forced_exits.py` of the
// launcher does. Redis may have gone with the namespace, and the worker cannot tell that from an outage.
import { setTimeout as sleep } from 'node:timers/promises';
import { deletedNamespaceCheck } from '#core/pools/deleted-namespace-check.ts';

/** Resolves only once the operator at `address` says so. */
export async function namespaceDeletion(address: string, podUid: string): Promise<void> {
  const { path, answer, intervalMs } = deletedNamespaceCheck;
  for (;;) {
    await sleep(intervalMs, undefined, { ref: false });
    const said = await fetch(`http://${address}${path}${podUid}`, { signal: AbortSignal.timeout(intervalMs) })
      .then((response) => response.text())
      .catch(() => undefined);
    if (said === answer) return;
  }
}
