import { runCommand, tryCommand } from './command.ts';

/** The worst metric that a route can have: every other route to the same addresses wins, the cluster's own first. */
const METRIC = String(2 ** 32 - 1);

/**
 * Makes the kernel refuse every packet to a range for which it has no other route than the default one. A client of a
 * cluster that is down then gets `EHOSTUNREACH`, in whatever process it runs. Otherwise its packets, and its password,
 * would leave the machine. Nothing of ours removes this route: nobody knows when the last client has gone.
 */
export async function makeDeadEnd(range: string): Promise<void> {
  await runCommand('ip', ['route', 'replace', 'unreachable', range, 'metric', METRIC]);
}

/** Whether a line of `ip route show` is such a route. */
export function isDeadEnd(route: string): boolean {
  return route.startsWith('unreachable ') && route.includes(` metric ${METRIC}`);
}

/** Rejects if this address has a route in spite of its dead end. The routing rules of a VPN can cause that. */
export async function assertLeadsNowhere(address: string): Promise<void> {
  const { code, stdout } = await tryCommand('ip', ['route', 'get', address]);
  if (code !== 0) return;
  const [route = ''] = stdout.split('\n');
  throw new Error(
    `a routing rule of this machine leads the cluster's addresses elsewhere (${route.trim()}); see 'ip rule', and leave them out of the VPN or turn it off`,
  );
}
