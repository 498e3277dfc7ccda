// Provides the components of the local cluster from conda-forge, so that the demo and CI need not compile Kubernetes.
import { renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { errorText } from '#core/base/error-text.ts';
import { componentBinary, controlPlaneBinary, isControlPlaneBuilt } from './binary.ts';
import { findProgram } from './command.ts';
import { condaPackages } from './conda-packages.ts';
import { say } from './progress.ts';
import type { ClusterState } from './state.ts';

/** The newest Kubernetes on conda-forge. */
const PREBUILT_VERSION = '1.34';

/** What conda-forge lacks for a cluster of each level. `clients` is only kubectl and helm. */
const MISSING = { full: ['certificates'], api: ['certificates', 'kwok'], clients: [] } as const;

type Purpose = ClusterState['level'] | 'clients';

/** conda-forge's etcd is 3.4, which supports no Arm. */
const HAS_PREBUILT = process.platform === 'linux' && process.arch === 'x64';

/** The newest Kubernetes, which is built, or conda-forge's with `ARPEGGIO_TEST_KUBERNETES=prebuilt`. */
export function testedBinary(purpose: Purpose): Promise<string> {
  const isPrebuilt = HAS_PREBUILT && process.env['ARPEGGIO_TEST_KUBERNETES'] === 'prebuilt';
  return isPrebuilt ? prebuiltBinary(PREBUILT_VERSION, purpose) : controlPlaneBinary();
}

/** The built binary if it is cached. Otherwise conda-forge's programs if they can be installed, or else a new build. */
export async function quickestBinary(purpose: Purpose): Promise<string> {
  if (isControlPlaneBuilt() || !HAS_PREBUILT) return controlPlaneBinary();
  if (findProgram('micromamba') === undefined) {
    say('with micromamba on the PATH, Kubernetes would be downloaded from conda-forge instead of built');
    return controlPlaneBinary();
  }
  try {
    await install(PREBUILT_VERSION);
  } catch (error) {
    say(`${errorText(error)}; building Kubernetes instead`);
    return controlPlaneBinary();
  }
  return prebuiltBinary(PREBUILT_VERSION, purpose);
}

/**
 * The path of a script that runs conda-forge's programs of this Kubernetes version. As with the built binary, its first
 * argument selects the component, and so does the name of a symlink to it.
 */
export async function prebuiltBinary(version: string, purpose: Purpose): Promise<string> {
  const bin = join(await install(version), 'bin');
  for (const name of MISSING[purpose]) {
    const built = await componentBinary(name);
    replaceFile(join(bin, name), (path) => symlinkSync(built, path));
  }
  const script = `#!/bin/sh
name=\${0##*/}
if [ "$name" = controlplane ]; then name=$1; shift; fi
# etcd 3.4.16 cannot serve streaming lists. Each watch of kwok would fail, and pods would start only after its backoff.
if [ "$name" = kube-apiserver ]; then set -- --feature-gates=WatchList=false "$@"; fi
exec ${shellQuote(bin)}/"$name" "$@"
`;
  const binary = join(bin, 'controlplane');
  replaceFile(binary, (path) => writeFileSync(path, script, { mode: 0o755 }));
  return binary;
}

function install(version: string): Promise<string> {
  const kubernetes = ['server', 'node', 'client'].map((part) => `kubernetes-${part}=${version}`);
  return condaPackages(`kubernetes-${version}`, [...kubernetes, 'kubernetes-helm=4.2', 'etcd=3.4', 'coredns=1.8.4']);
}

/** Replaces the file atomically, because another cluster may be starting from it. */
function replaceFile(path: string, create: (path: string) => void): void {
  const unfinished = `${path}.${process.pid}.part`;
  create(unfinished);
  renameSync(unfinished, path);
}
