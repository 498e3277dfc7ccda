import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { ApiCluster } from '../../../tools/cluster/api-level.ts';
import { writeKubeconfig } from '../../../tools/cluster/certificates.ts';

/**
 * Creates a user of a test cluster who authenticates with a client certificate, as with kubeadm. Returns the path of
 * the user's kubeconfig. Requires `openssl`.
 */
export async function certificateUser(cluster: ApiCluster, name: string): Promise<string> {
  const pki = join(cluster.folder, 'pki');
  const file = (end: string): string => join(pki, `${name}.${end}`);
  const run = (...args: readonly string[]): void => {
    execFileSync('openssl', args, { stdio: 'ignore' });
  };
  run('req', '-newkey', 'rsa:2048', '-nodes', '-keyout', file('key'), '-out', file('csr'), '-subj', `/CN=${name}`);
  const authority = ['-CA', join(pki, 'ca.crt'), '-CAkey', join(pki, 'ca.key'), '-CAcreateserial'];
  run('x509', '-req', '-in', file('csr'), ...authority, '-out', file('crt'), '-days', '2');
  const path = join(cluster.folder, `${name}.kubeconfig`);
  await writeKubeconfig(path, pki, cluster.api.server, { certificate: name });
  return path;
}
