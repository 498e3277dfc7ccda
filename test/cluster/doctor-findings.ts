import { expect } from 'vitest';
import type { Finding } from '../../cli/kubectl/doctor/finding.ts';
import type { Cluster } from '../../tools/cluster/cluster.ts';
import { buildPlugin, pluginOf } from '../support/kubernetes/kubectl-plugin.ts';

/** Polls, because a queue's status still shows the waiting tasks for a moment after the last has begun. */
export async function expectNoBadFinding(cluster: Cluster, namespace: string): Promise<void> {
  const plugin = pluginOf(cluster, await buildPlugin());
  const badFindings = async (): Promise<readonly Finding[]> => {
    const findings = JSON.parse((await plugin('doctor', '-n', namespace, '-o', 'json')).stdout) as readonly Finding[];
    return findings.filter(({ state }) => state === 'Bad');
  };
  await expect.poll(badFindings, { timeout: 60_000, interval: 2_000 }).toEqual([]);
}
