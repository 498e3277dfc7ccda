import { existsSync, readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import type { ClusterEntry, UserEntry } from './kubeconfig-file.ts';

/** What Kubernetes gives to a program in a pod, in the words of a kubeconfig. */
export interface OwnPod {
  readonly cluster: ClusterEntry;
  readonly user: UserEntry;
  readonly namespace: string | undefined;
}

/** Undefined outside a pod, and in a pod without the token of its ServiceAccount. */
export function ownPod(
  env: NodeJS.ProcessEnv,
  folder = '/var/run/secrets/kubernetes.io/serviceaccount',
): OwnPod | undefined {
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
