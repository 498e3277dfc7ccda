// Removes a local cluster with real nodes, and everything that it created on the host: processes, cgroups, mounts, the
// network and its folders.
import { readdir, readlink, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { removeCgroup } from './cgroups.ts';
import { removeContainerdLeftovers } from './containerd.ts';
import { restoreHostSettings } from './host-settings.ts';
import { mountsBelow, unmountBelow } from './mounts.ts';
import { removeNetwork } from './network.ts';
import { terminateProcesses, clusterProcesses } from './processes.ts';
import { holdsSlot, slotOf } from './slot.ts';
import { readState } from './state.ts';

/**
 * Works on a cluster in any state (running, half-started, killed, or gone after a reboot), and needs none of its
 * components. The order matters: no remaining process may restart one that was just killed.
 */
export async function stopFullLevel(folder: string): Promise<void> {
  const state = readState(folder);
  await killTagged(folder, (name) => name.startsWith('kubelet'));
  await killTagged(folder, (name) => !name.endsWith('-shim'));
  const slot = state?.slot === undefined ? undefined : slotOf(state.slot);
  if (slot !== undefined && holdsSlot(slot, folder)) {
    await removeCgroup(slot.cgroup);
    await killTagged(folder, () => true);
    await unmountBelow(folder);
    await unmountBelow(slot.runFolder);
    await removeContainerdLeftovers(slot);
    await removeNetwork(slot);
    await removeLogLinks(folder);
    await rm(slot.runFolder, { recursive: true, force: true });
    restoreHostSettings();
  }
  await killTagged(folder, () => true);
  await unmountBelow(folder);
  const remaining = mountsBelow(folder);
  if (remaining.length > 0) throw new Error(`still mounted, so ${folder} is not removed: ${remaining.join(', ')}`);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
}

async function killTagged(folder: string, matches: (name: string) => boolean): Promise<void> {
  const chosen = clusterProcesses(folder).filter(({ name }) => matches(name));
  await terminateProcesses(
    chosen.map(({ pid }) => pid),
    0,
  );
}

/**
 * Removes the links to this cluster's logs. The kubelet creates one for each container in a folder for log collectors.
 */
async function removeLogLinks(folder: string): Promise<void> {
  const logFolder = '/var/log/containers';
  for (const name of await readdir(logFolder).catch(() => [])) {
    const target = await readlink(join(logFolder, name)).catch(() => '');
    if (target.startsWith(`${folder}/`)) await rm(join(logFolder, name), { force: true });
  }
}
