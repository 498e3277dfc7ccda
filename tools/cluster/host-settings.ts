// A local cluster with real nodes changes kernel settings and creates folders on the host. This saves their state
// before the first cluster starts, and restores it when the last one is removed.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mountsBelow } from './mounts.ts';

/**
 * The host's state before the first cluster. Its file is in /run, so a reboot deletes it, just as it undoes the
 * changes.
 */
type SavedHostState = {
  readonly sysctls: Readonly<Record<string, string>>;
  readonly missingFolders: readonly string[];
};

const STATE_FILE = '/run/arpeggio-machine.json';

/** Kernel settings for the whole machine that we or a kubelet change. */
const SYSCTLS = [
  'net/ipv4/ip_forward',
  'vm/overcommit_memory',
  'vm/panic_on_oom',
  'kernel/panic',
  'kernel/panic_on_oops',
  'kernel/keys/root_maxkeys',
  'kernel/keys/root_maxbytes',
];

/**
 * Folders that a kubelet, containerd or runc creates at fixed paths. We remove only those that did not exist before.
 */
const FOLDERS = ['/var/lib/kubelet', '/var/log/containers', '/var/lib/cni', '/run/containerd'];

/** Saves the state of the machine, unless a full cluster has already changed it. */
export function saveHostSettings(): void {
  if (existsSync(STATE_FILE)) return;
  const known = SYSCTLS.filter((name) => existsSync(`/proc/sys/${name}`));
  const sysctls = Object.fromEntries(known.map((name) => [name, readFileSync(`/proc/sys/${name}`, 'utf8').trim()]));
  const before: SavedHostState = { sysctls, missingFolders: FOLDERS.filter((path) => !existsSync(path)) };
  mkdirSync('/run', { recursive: true });
  writeFileSync(STATE_FILE, JSON.stringify(before));
}

/** Restores the saved state of the machine, unless another full cluster still needs the changes. */
export function restoreHostSettings(): void {
  const others = readdirSync('/run').filter((name) => /^arpeggio\d+$/.test(name));
  if (others.length > 0 || !existsSync(STATE_FILE)) return;
  const before = JSON.parse(readFileSync(STATE_FILE, 'utf8')) as SavedHostState;
  for (const [name, value] of Object.entries(before.sysctls)) {
    if (SYSCTLS.includes(name)) writeFileSync(`/proc/sys/${name}`, value);
  }
  for (const path of before.missingFolders) {
    if (FOLDERS.includes(path) && mountsBelow(path).length === 0) rmSync(path, { recursive: true, force: true });
  }
  rmSync(STATE_FILE);
}
