// The in-cluster configuration: the API server address and ServiceAccount files that Kubernetes gives to a pod. It is
// the fallback when no kubeconfig names a cluster.
import { existsSync, readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import type { ClusterEntry, UserEntry } from './kubeconfig-file.ts';

/** The configuration in the form of kubeconfig entries. */
export interface InClusterConfig {
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
  readonly namespace: string | undefined;
}

/** Returns undefined outside a pod, and in a pod without a ServiceAccount token. */
export function inClusterConfig(
  env: NodeJS.ProcessEnv,
  folder = '/var/run/secrets/kubernetes.io/serviceaccount',
): InClusterConfig | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, POD_NAMESPACE: namespace } = env;
  const [tokenFile, namespaceFile] = [join(folder, 'token'), join(folder, 'namespace')];
  if (!host || !port || !existsSync(tokenFile)) return undefined;
  const server = `https://${isIPv6(host) ? `[${host}]` : host}:${port}`;
  return {
    cluster: { server, 'certificate-authority': join(folder, 'ca.crt') },
    user: { tokenFile },
    namespace: [namespace, existsSync(namespaceFile) ? readFileSync(namespaceFile, 'utf8').trim() : ''].find(Boolean),
  };
}
