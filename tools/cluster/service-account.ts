// Creates kubeconfigs for the ServiceAccounts of a local cluster, so that tests can run a program with exactly the
// permissions of its RBAC roles.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { writeKubeconfig } from './certificates.ts';
import type { ControlPlane } from './control-plane.ts';

const TOKEN_SECONDS = 24 * 60 * 60;

/** Writes a kubeconfig for an existing ServiceAccount, with a token that is valid for a day, and returns its path. */
export async function serviceAccountKubeconfig(
  controlPlane: ControlPlane,
  namespace: string,
  name: string,
): Promise<string> {
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`;
  const body = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    spec: { expirationSeconds: TOKEN_SECONDS },
  };
  const response = (await controlPlane.api.expect('POST', path, body)) as { status: { token: string } };
  const file = join(controlPlane.folder, `serviceaccount-${namespace}-${name}.kubeconfig`);
  await writeKubeconfig(file, controlPlane.pki, controlPlane.server, { token: response.status.token });
  return file;
}

/** The token in a kubeconfig that `serviceAccountKubeconfig` wrote. */
export function tokenIn(kubeconfigPath: string): string {
  const file = load(readFileSync(kubeconfigPath, 'utf8')) as { users: { user: { token?: string } }[] };
  const token = file.users[0]?.user.token;
  if (token === undefined) throw new Error(`${kubeconfigPath} has no token`);
  return token;
}
