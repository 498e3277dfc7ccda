// Creates the certificate authority, the certificates and the kubeconfigs of a local cluster.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { runCommand } from './command.ts';

export type CertificateRequest = {
  /** The certificate is written as `<name>.crt` and `<name>.key`. */
  readonly name: string;
  readonly commonName: string;
  readonly organizations?: readonly string[];
  readonly hosts?: readonly string[];
};

/** The identity in a kubeconfig: the name of a certificate from `makeCertificates`, or a token. */
export type Credentials = { readonly certificate: string } | { readonly token: string };

/** The common name with which the API server authenticates to the servers of aggregated APIs. */
export const FRONT_PROXY = 'front-proxy-client';

/**
 * The certificates for the components of a control plane, with the names that Kubernetes expects. A member of
 * `system:masters` may do anything.
 */
export function controlPlaneCertificates(addresses: readonly string[], serviceAddress: string): CertificateRequest[] {
  const names = [
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
    'kubernetes.default.svc.cluster.local',
    'localhost',
  ];
  return [
    { name: 'apiserver', commonName: 'kube-apiserver', hosts: [...names, ...addresses, serviceAddress] },
    { name: 'admin', commonName: 'kubernetes-admin', organizations: ['system:masters'] },
    { name: 'kubelet-client', commonName: 'kube-apiserver-kubelet-client', organizations: ['system:masters'] },
    { name: 'front-proxy', commonName: FRONT_PROXY },
    { name: 'controller-manager', commonName: 'system:kube-controller-manager' },
    { name: 'scheduler', commonName: 'system:kube-scheduler' },
  ];
}

/** Creates a new certificate authority and these certificates in `folder`. */
export async function makeCertificates(
  binary: string,
  folder: string,
  requests: readonly CertificateRequest[],
): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await runCommand(binary, ['certificates', folder], { input: JSON.stringify(requests) });
}

/** Writes a kubeconfig that includes its certificates, so that it can be copied anywhere on this machine. */
export async function writeKubeconfig(
  path: string,
  pki: string,
  server: string,
  credentials: Credentials,
): Promise<void> {
  const read = async (file: string): Promise<string> => (await readFile(join(pki, file))).toString('base64');
  const user =
    'token' in credentials
      ? { token: credentials.token }
      : {
          'client-certificate-data': await read(`${credentials.certificate}.crt`),
          'client-key-data': await read(`${credentials.certificate}.key`),
        };
  const name = 'arpeggio';
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, 'certificate-authority-data': await read('ca.crt') } }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  };
  await writeFile(path, dump(config), { mode: 0o600 });
}
