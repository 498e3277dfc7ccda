// Creates and removes the Linux cgroups in which the kubelets of the local cluster run their pods. Supports cgroup v1
// and v2.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from './kube-api.ts';
import { terminateProcesses } from './processes.ts';

const ROOT = '/sys/fs/cgroup';

/** Creates a cgroup with all controllers: in each hierarchy (version 1), or in the only one (version 2). */
export function makeCgroup(path: string): void {
  if (isUnified()) makeUnified(path);
  else for (const hierarchy of hierarchies()) makeIn(hierarchy, path);
}

/**
 * Gives a cgroup the CPU weight of this many processes. By default it has the weight of one, however many pods it
 * holds, and on a busy machine they would fail their probes.
 */
export function setCgroupWeight(path: string, processes: number): void {
  const weights = isUnified()
    ? [{ file: join(ROOT, path, 'cpu.weight'), ofOne: 100 }]
    : hierarchies().map((hierarchy) => ({ file: join(hierarchy, path, 'cpu.shares'), ofOne: 1024 }));
  for (const { file, ofOne } of weights) if (existsSync(file)) writeFileSync(file, String(ofOne * processes));
}

/** Kills every process in this cgroup of ours and removes it. */
export async function removeCgroup(path: string): Promise<void> {
  const folders = (isUnified() ? [ROOT] : hierarchies())
    .map((hierarchy) => join(hierarchy, path))
    .filter((folder) => existsSync(folder));
  const pids = new Set(folders.flatMap((folder) => descendantsOf(folder)).flatMap((folder) => processesOf(folder)));
  await terminateProcesses([...pids], 0);
  await until(`the cgroup ${path} is removed`, 120_000, () => {
    for (const folder of folders) for (const child of descendantsOf(folder).reverse()) rmdirSync(child);
    return Promise.resolve(true);
  });
}

function isUnified(): boolean {
  return existsSync(join(ROOT, 'cgroup.controllers'));
}

/** The mount points of all hierarchies. With version 1 there may also be one of version 2, which runc uses as well. */
function hierarchies(): string[] {
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8').trimEnd().split('\n');
  return mounts.filter((line) => / - cgroup2? /.test(line)).map((line) => line.split(' ')[4] ?? '');
}

function makeIn(hierarchy: string, path: string): void {
  let folder = hierarchy;
  for (const part of path.split('/')) {
    const parent = folder;
    folder = join(folder, part);
    mkdirSync(folder, { recursive: true });
    // A new cpuset is empty, and no process may enter an empty one, so copy the parent's values.
    for (const file of ['cpuset.cpus', 'cpuset.mems']) {
      if (existsSync(join(folder, file))) writeFileSync(join(folder, file), readFileSync(join(parent, file)));
    }
  }
}

function makeUnified(path: string): void {
  let folder = ROOT;
  for (const part of path.split('/')) {
    for (const controller of readFileSync(join(folder, 'cgroup.controllers'), 'utf8').trim().split(' ')) {
      enable(folder, controller);
    }
    folder = join(folder, part);
    mkdirSync(folder, { recursive: true });
  }
}

function enable(folder: string, controller: string): void {
  try {
    writeFileSync(join(folder, 'cgroup.subtree_control'), `+${controller}`);
  } catch {
    // Some controllers cannot be delegated, for example cpu while there are real-time processes. If the kubelet needs
    // such a controller, its error names it.
  }
}

/** This folder and all folders below it, parents first. */
function descendantsOf(folder: string): string[] {
  if (!existsSync(folder)) return [];
  const children = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return [folder, ...children.flatMap((child) => descendantsOf(join(folder, child.name)))];
}

function processesOf(folder: string): number[] {
  try {
    return readFileSync(join(folder, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean).map(Number);
  } catch {
    return [];
  }
}
