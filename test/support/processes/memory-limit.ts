// Gives a local process the memory limit of a container, so that the kernel kills it or its largest child.
import { randomUUID } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeCgroup } from '../../../tools/cluster/cgroups.ts';

export interface MemoryLimit {
  /** A process joins the cgroup when its id is written to this file. It must do so before it looks its cgroup up. */
  readonly processesFile: string;
  /** Kills the processes of the cgroup, and removes it. */
  readonly remove: () => Promise<void>;
}

const isUnified = existsSync('/sys/fs/cgroup/cgroup.controllers');
const root = join('/sys/fs/cgroup', isUnified ? '' : 'memory');

/** It needs root, as `npm test -- --all` does. */
export function canLimitMemory(): boolean {
  try {
    accessSync(join(root, 'cgroup.procs'), constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

export function createMemoryLimit(mebibytes: number): MemoryLimit {
  const name = `arpeggio-test-${randomUUID()}`;
  const folder = join(root, name);
  const [limit, swap] = isUnified ? ['memory.max', 'memory.swap.max'] : ['memory.limit_in_bytes', 'memory.swappiness'];
  mkdirSync(folder);
  writeFileSync(join(folder, limit), String(mebibytes * 2 ** 20));
  if (existsSync(join(folder, swap))) writeFileSync(join(folder, swap), '0');
  return { processesFile: join(folder, 'cgroup.procs'), remove: () => removeCgroup(name) };
}
