// Installs Arpeggio with Helm, with the chart's bundled Redis, for the demo, the cluster tests and the endurance runs.
import { basename, join } from 'node:path';
import type { Cluster } from '../cluster/cluster.ts';
import { runCommand } from '../cluster/command.ts';
import type { Image } from '../cluster/images.ts';
import { REDIS_IMAGE } from '../cluster/redis-image.ts';
import { ROOT } from '../../scripts/command.ts';
import type { Kubectl } from './kubectl.ts';

export const OPERATOR_NAMESPACE = 'arpeggio-system';

export type Installation = {
  /** Namespaces that get a connection to the bundled Redis. Missing ones are created. */
  readonly namespaces: readonly string[];
  /**
   * The operator's image. Its archive's name is written into the pods, so that they are replaced after a new build
   * under the same tag.
   */
  readonly operator: Image;
};

/** Installs or upgrades the operator and its bundled Redis from the chart; resolves when all of it is ready. */
export async function installArpeggio(
  cluster: Pick<Cluster, 'helm' | 'kubeconfigPath' | 'context'>,
  kubectl: Kubectl,
  installation: Installation,
): Promise<void> {
  for (const namespace of installation.namespaces) await applyNamespace(kubectl, namespace);
  const values = [
    'redis.enabled=true',
    'metrics.enabled=true',
    // Without a digest, because an image that was built on this machine does not have the chart's digest.
    `redis.image=${REDIS_IMAGE}`,
    `redis.connectionNamespaces={${installation.namespaces.join(',')}}`,
    `podAnnotations.arpeggio\\.dev/image=${basename(installation.operator.archive)}`,
  ];
  const context = cluster.context === undefined ? [] : ['--kube-context', cluster.context];
  await runCommand(cluster.helm, [
    'upgrade',
    '--install',
    'arpeggio',
    join(ROOT, 'charts/arpeggio'),
    ...['--kubeconfig', cluster.kubeconfigPath, ...context],
    ...['--namespace', OPERATOR_NAMESPACE, '--create-namespace', '--wait', '--timeout', '10m'],
    ...values.flatMap((value) => ['--set', value]),
  ]);
}

async function applyNamespace(kubectl: Kubectl, name: string): Promise<void> {
  await kubectl.run(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
}
