// The last step of `npm run demo`: gives the user a link that signs in to the dashboard.
import { OPERATOR_NAMESPACE } from './install.ts';
import type { Kubectl } from './kubectl.ts';

const SERVICE = 'arpeggio-dashboard';
const USER = 'dashboard-visitor';
const LOCAL_PORT = 8080;

/**
 * Creates a ServiceAccount that may view and change these namespaces, and returns the text to print: the dashboard's
 * URL with its token. The nodes of the demo's own cluster are on this machine, so its Services are reachable without
 * port forwarding.
 */
export async function dashboardInstructions(
  kubectl: Kubectl,
  namespaces: readonly [string, ...string[]],
  isLocalCluster: boolean,
): Promise<string> {
  const [accountNamespace] = namespaces;
  await kubectl.run(['apply', '-f', '-'], JSON.stringify(visitorManifests(accountNamespace, namespaces)));
  const token = (await kubectl.run(['create', 'token', USER, '-n', accountNamespace, '--duration=24h'])).trim();
  if (!isLocalCluster) {
    const forward = `kubectl port-forward -n ${OPERATOR_NAMESPACE} service/${SERVICE} ${LOCAL_PORT}:80`;
    return `Dashboard, while ${forward} runs:\n  http://localhost:${LOCAL_PORT}/#token=${token}`;
  }
  const { spec } = await kubectl.read<{ spec: { clusterIP: string } }>([
    ...['get', 'service', SERVICE, '-n', OPERATOR_NAMESPACE],
  ]);
  return `Dashboard:\n  http://${spec.clusterIP}/#token=${token}`;
}

function visitorManifests(accountNamespace: string, namespaces: readonly string[]): object {
  const rbac = 'rbac.authorization.k8s.io';
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: USER, namespace: accountNamespace } };
  const bindings = namespaces.map((namespace) => ({
    apiVersion: `${rbac}/v1`,
    kind: 'RoleBinding',
    metadata: { name: USER, namespace },
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'admin' },
    subjects: [{ kind: 'ServiceAccount', name: USER, namespace: accountNamespace }],
  }));
  return { apiVersion: 'v1', kind: 'List', items: [account, ...bindings] };
}
