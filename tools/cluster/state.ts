// Reads and writes `state.json` in a local cluster's folder, from which later commands learn what kind of cluster it is
// and how to remove it.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Written before anything is created, so that whatever a crash leaves half-made can be found. */
export type ClusterState = {
  readonly level: 'api' | 'full';
  /**
   * The number of the slot that a full cluster holds on this machine. Names of interfaces, namespaces and cgroups and
   * all addresses follow from it.
   */
  readonly slot?: number;
};

export function readState(folder: string): ClusterState | undefined {
  try {
    return JSON.parse(readFileSync(join(folder, 'state.json'), 'utf8')) as ClusterState;
  } catch {
    return undefined;
  }
}

/** Replaces the file atomically, so that it is never left half-written. */
export function writeState(folder: string, state: ClusterState): void {
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  const path = join(folder, 'state.json');
  writeFileSync(`${path}.part`, `${JSON.stringify(state, null, 2)}\n`);
  renameSync(`${path}.part`, path);
}
