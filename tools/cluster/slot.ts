// Lets several local clusters run on one machine. Each claims a numbered slot, from which its network namespace, cgroup
// and IP addresses are derived.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from './command.ts';
import { isUnreachableRoute } from './unreachable-route.ts';
import { writeState } from './state.ts';

/** How many full clusters can run on one machine. */
const MAX_CLUSTERS = 16;
const FIRST_NETWORK = 231;

export type NodeName = 'cpu' | 'gpu';

/** The names and addresses that one full cluster uses on the machine. No other cluster uses the same. */
export type ClusterSlot = {
  readonly number: number;
  /** The network namespace that holds the control plane, both nodes and every iptables rule of the cluster. */
  readonly network: string;
  /** The host's end of the veth pair into that namespace. */
  readonly cable: string;
  /** The cgroup that contains all containers. */
  readonly cgroup: string;
  /**
   * The folder for sockets and for state that a reboot may delete. Its path is short, because a socket's path has at
   * most 107 characters.
   */
  readonly runFolder: string;
  /** The range of all addresses of the cluster. */
  readonly range: string;
  readonly hostAddress: string;
  readonly apiAddress: string;
  readonly dnsAddress: string;
  readonly nodeAddress: Readonly<Record<NodeName, string>>;
  readonly podRange: Readonly<Record<NodeName, string>>;
  /** The addresses of the link and of the pods on both nodes. */
  readonly podsRange: string;
  readonly serviceRange: string;
  readonly firstService: string;
  /** The iptables chain for our few rules on the host. */
  readonly chain: string;
};

export function slotOf(number: number): ClusterSlot {
  const net = `10.${FIRST_NETWORK + number}`;
  return {
    number,
    network: `arpeggio${number}`,
    cable: `arpeggio${number}`,
    cgroup: `arpeggio${number}`,
    runFolder: `/run/arpeggio${number}`,
    range: `${net}.0.0/16`,
    hostAddress: `${net}.0.1`,
    apiAddress: `${net}.0.2`,
    dnsAddress: `${net}.0.53`,
    nodeAddress: { cpu: `${net}.0.11`, gpu: `${net}.0.12` },
    podRange: { cpu: `${net}.1.0/24`, gpu: `${net}.2.0/24` },
    podsRange: `${net}.0.0/22`,
    serviceRange: `${net}.128.0/17`,
    firstService: `${net}.128.1`,
    chain: `ARPEGGIO${number}`,
  };
}

/**
 * Claims a slot for the cluster in this folder: the first that no cluster holds, and whose addresses have no route
 * except our unreachable one. Concurrent callers get different slots.
 */
export async function claimSlot(folder: string): Promise<ClusterSlot> {
  const lines = (await runCommand('ip', ['-4', 'route', 'show', 'table', 'all'])).split('\n');
  const routes = lines.filter((route) => !isUnreachableRoute(route)).join('\n');
  for (let number = 0; number < MAX_CLUSTERS; number++) {
    const slot = slotOf(number);
    const isFree = !existsSync(`/run/netns/${slot.network}`) && !routes.includes(`10.${FIRST_NETWORK + number}.`);
    if (isFree && tryClaim(slot, folder)) return slot;
  }
  throw new Error(
    `all ${MAX_CLUSTERS} places for a cluster on this machine are taken (see 'ip netns'); take one down with 'npm run cluster -- down'`,
  );
}

/**
 * Whether the cluster in this folder still holds this slot. After a reboot, slots are assigned anew, so another cluster
 * may hold it.
 */
export function holdsSlot(slot: ClusterSlot, folder: string): boolean {
  try {
    return readFileSync(join(slot.runFolder, OWNER_FILE), 'utf8') === folder;
  } catch {
    return false;
  }
}

const OWNER_FILE = 'cluster';

function tryClaim(slot: ClusterSlot, folder: string): boolean {
  try {
    mkdirSync(slot.runFolder, { mode: 0o755 });
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
  // Write the state first: a cluster that does not know its slot could never release it.
  writeState(folder, { level: 'full', slot: slot.number });
  writeFileSync(join(slot.runFolder, OWNER_FILE), folder);
  return true;
}
