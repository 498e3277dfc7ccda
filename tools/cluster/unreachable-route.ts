// Adds an `unreachable` fallback route for the local cluster's address range. Without it, a client of a cluster that is
// down would send its packets, and its password, out through the default route.
import { runCommand, tryCommand } from './command.ts';

/** The highest possible metric, so that every other route to the same range wins, the cluster's own included. */
const METRIC = String(2 ** 32 - 1);

/**
 * Makes the kernel reject every packet to a range that has no other route than the default one. A client in any process
 * then gets `EHOSTUNREACH`. We never remove this route, because there is no way to know when the last client has
 * exited.
 */
export async function addUnreachableRoute(range: string): Promise<void> {
  await runCommand('ip', ['route', 'replace', 'unreachable', range, 'metric', METRIC]);
}

/** Whether a line of `ip route show` is such a route. */
export function isUnreachableRoute(route: string): boolean {
  return route.startsWith('unreachable ') && route.includes(` metric ${METRIC}`);
}

/** Rejects if this address still has a route despite the unreachable one. The routing rules of a VPN can cause that. */
export async function assertUnreachable(address: string): Promise<void> {
  const { code, stdout } = await tryCommand('ip', ['route', 'get', address]);
  if (code !== 0) return;
  const [route = ''] = stdout.split('\n');
  throw new Error(
    `a routing rule of this machine leads the cluster's addresses elsewhere (${route.trim()}); see 'ip rule', and leave them out of the VPN or turn it off`,
  );
}
