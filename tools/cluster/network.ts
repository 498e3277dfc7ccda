// Creates and removes the Linux network namespace of a local cluster with real nodes, and connects it to the host.
import { existsSync, writeFileSync } from 'node:fs';
import { errorText } from '#core/base/error-text.ts';
import { runCommand, tryCommand } from './command.ts';
import { assertUnreachable, addUnreachableRoute } from './unreachable-route.ts';
import { say } from './progress.ts';
import type { ClusterSlot } from './slot.ts';

/**
 * Creates the network namespace, and a veth pair to it. The iptables rules of kube-proxy and of the nodes are inside
 * the namespace and vanish with it. The host gets only one interface, one route and two rules, with which it reaches
 * pods and Services, and pods reach the outside.
 */
export async function makeNetwork(slot: ClusterSlot): Promise<void> {
  const { network, cable } = slot;
  // Do this first, so that no later crash can leave cluster addresses that are routed outside the machine.
  await addUnreachableRoute(slot.range);
  await assertUnreachable(slot.apiAddress);
  await runCommand('ip', ['netns', 'add', network]);
  await runCommand('ip', ['link', 'add', cable, 'type', 'veth', 'peer', 'name', 'uplink', 'netns', network]);
  await runCommand('ip', ['addr', 'add', `${slot.hostAddress}/24`, 'dev', cable]);
  await runCommand('ip', ['link', 'set', cable, 'up']);
  const addresses = [slot.apiAddress, slot.nodeAddress.cpu, slot.nodeAddress.gpu, slot.dnsAddress];
  const inside = [
    'link set lo up',
    'link set uplink up',
    ...addresses.map((address) => `addr add ${address}/24 dev uplink`),
    `route add default via ${slot.hostAddress}`,
  ];
  await runCommand('ip', ['-netns', network, '-batch', '-'], { input: `${inside.join('\n')}\n` });
  await inNetwork(slot, ['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
  await runCommand('ip', ['route', 'add', slot.range, 'via', slot.apiAddress, 'dev', cable]);
  await enableOutboundNat(slot);
}

/** Runs a program inside the cluster's network namespace. */
function inNetwork(slot: ClusterSlot, command: readonly string[]): Promise<string> {
  return runCommand('nsenter', [`--net=/run/netns/${slot.network}`, '--', ...command]);
}

/**
 * Lets pods reach addresses beyond this machine. If this fails, the cluster still works: its pods reach each other and
 * this machine.
 */
async function enableOutboundNat({ chain, range }: ClusterSlot): Promise<void> {
  try {
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
    await runCommand('iptables', ['-w', '-t', 'nat', '-N', chain]);
    await runCommand('iptables', ['-w', '-t', 'nat', '-A', chain, '-s', range, '!', '-d', range, '-j', 'MASQUERADE']);
    await runCommand('iptables', ['-w', '-t', 'nat', '-I', 'POSTROUTING', '-j', chain]);
    await runCommand('iptables', ['-w', '-N', chain]);
    await runCommand('iptables', ['-w', '-A', chain, '-s', range, '-j', 'ACCEPT']);
    await runCommand('iptables', ['-w', '-A', chain, '-d', range, '-j', 'ACCEPT']);
    await runCommand('iptables', ['-w', '-I', 'FORWARD', '-j', chain]);
  } catch (error) {
    say(`pods will not reach the world beyond this machine: ${errorText(error)}`);
  }
}

/** Removes everything that `makeNetwork` created, even if only parts of it exist, except the unreachable route. */
export async function removeNetwork({ network, cable, chain, range }: ClusterSlot): Promise<void> {
  // An older checkout may have started the cluster without that route.
  await addUnreachableRoute(range);
  if (existsSync(`/run/netns/${network}`)) await runCommand('ip', ['netns', 'del', network]);
  // The veth pair disappears a moment after the namespace. If there was no namespace, it may have been left behind.
  await tryCommand('ip', ['link', 'del', cable]);
  for (const [table, parent] of [['nat', 'POSTROUTING'] as const, ['filter', 'FORWARD'] as const]) {
    await tryCommand('iptables', ['-w', '-t', table, '-D', parent, '-j', chain]);
    await tryCommand('iptables', ['-w', '-t', table, '-F', chain]);
    await tryCommand('iptables', ['-w', '-t', table, '-X', chain]);
  }
}
