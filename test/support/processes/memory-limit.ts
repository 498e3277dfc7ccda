// Gives a local process the memory limit of a container, so that the kernel kills it or its largest child.
import { randomUUID } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeCgroup } from '../../../tools/cluster/cgroups.ts';
import { endWithFile } from '../vitest/leftovers.ts';

export interface MemoryLimit {
  /** A process joins the cgroup when its id is written to this file. It must do so before it looks its cgroup up. */
  readonly processesFile: string;
  /** Kills the processes of the cgroup, and removes it. */
  readonly remove: () => Promise<void>;
}

const isUnified = existsSync('/sys/fs/cgroup/cgroup.controllers');
const root = join('/sys/fs/cgroup', isUnified ? '' : 'memory');

/** New cgroups are children of this one, so that a limit on the test run also applies to their processes. */
function ownCgroup(): string {
  const line = isUnified ? /^0::(.*)$/m : /^\d+:memory:(.*)$/m;
  const path = line.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '';
  // In a container, the root is its own cgroup, although `/proc` may name the whole path.
  return existsSync(join(root, path)) ? path : '';
}

/** It needs root, as `npm test -- --all` does. With cgroup v2, the test run's cgroup must delegate the controller. */
export function canLimitMemory(): boolean {
  try {
    const parent = join(root, ownCgroup());
    accessSync(join(parent, 'cgroup.procs'), constants.W_OK);
    return !isUnified || readFileSync(join(parent, 'cgroup.subtree_control'), 'utf8').includes('memory');
  } catch {
    return false;
  }
}

export function createMemoryLimit(mebibytes: number): MemoryLimit {
  const name = join(ownCgroup(), `arpeggio-test-${randomUUID()}`);
  const folder = join(root, name);
  const [limit, swap] = isUnified ? ['memory.max', 'memory.swap.max'] : ['memory.limit_in_bytes', 'memory.swappiness'];
  mkdirSync(folder);
  endWithFile({ end: () => removeCgroup(name) });
  writeFileSync(join(folder, limit), String(mebibytes * 2 ** 20));
  if (existsSync(join(folder, swap))) writeFileSync(join(folder, swap), '0');
  return { processesFile: join(folder, 'cgroup.procs'), remove: () => removeCgroup(name) };
}
