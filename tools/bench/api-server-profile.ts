import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiCluster } from '../cluster/api-level.ts';

/**
 * Records a CPU profile of the Kubernetes API server for `seconds` during a benchmark, and saves it under `folder` for
 * `go tool pprof`. Resolves when the file is written.
 */
export async function startApiServerProfile(
  { kubectl, kubeconfigPath }: Pick<ApiCluster, 'kubectl' | 'kubeconfigPath'>,
  folder: string,
  seconds: number,
): Promise<void> {
  const profileFolder = join(folder, 'api-server');
  mkdirSync(profileFolder, { recursive: true });
  const args = ['--kubeconfig', kubeconfigPath, 'get', '--raw', `/debug/pprof/profile?seconds=${seconds}`];
  const kubectlGet = spawn(kubectl, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  kubectlGet.stdout.pipe(createWriteStream(join(profileFolder, 'cpu.pprof')));
  const [code] = (await once(kubectlGet, 'close')) as [number | null];
  if (code !== 0) throw new Error(`kubectl could not read the API server's profile: it ended with ${code}`);
}
