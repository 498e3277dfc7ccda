// The `kubectl arpeggio dashboard` command: forwards a local port to the dashboard's Service, and opens it in a
// browser, signed in with the user's token.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject, ObjectName } from '#io/kube/object.ts';
import { objectPath, type Resource } from '#io/kube/resource.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { installNamespaceHint, findInstallNamespace } from '../install-namespace.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { openBrowser } from './open-browser.ts';
import { forwardPort } from './forward-port.ts';

const services: Resource = { group: '', version: 'v1', plural: 'services', kind: 'Service' };
const accounts: Resource = { group: '', version: 'v1', plural: 'serviceaccounts', kind: 'ServiceAccount' };
/** The labels that the Helm chart gives to the dashboard's Service. */
export const dashboardLabels = 'app.kubernetes.io/name=arpeggio,app.kubernetes.io/component=dashboard';
/** The Service name that is assumed if the user may not list Services. */
const defaultServiceName = 'arpeggio-dashboard';
const tokenSeconds = 3_600;

/** Runs until Ctrl-C. */
export async function openDashboard(call: Invocation): Promise<number> {
  const { terminal, signal } = call;
  const token = await tokenOf(call);
  const service = await findDashboard(call);
  terminal.err(`connecting to service/${service.name} in namespace ${service.namespace}\n`);
  const forward = await forwardPort(call, service);
  const address = `http://127.0.0.1:${forward.port}/`;
  const signedIn = `${address}#token=${token}`;
  const isOpen = !isSet(call, 'print') && (await openBrowser(signedIn, (command, args) => spawn(command, args)));
  terminal.out(`${isOpen ? address : signedIn}\n`);
  terminal.err('Ctrl-C ends the connection to the dashboard\n');
  const ended = once(signal, 'abort').then(() => undefined);
  const failure = signal.aborted ? undefined : await Promise.race([ended, forward.ended]);
  forward.stop();
  if (failure !== undefined && !signal.aborted)
    throw new Unusable(`the connection to the dashboard has ended: ${failure}`);
  return pluginExitCodes.Succeeded;
}

/** Returns a bearer token, because the browser cannot sign in with a client certificate. */
async function tokenOf(call: Invocation): Promise<string> {
  const account = textOption(call, 'serviceaccount');
  if (account !== undefined) return accountToken(call, account);
  const { credentials, actsAs } = call.cluster;
  const userToken = await credentials.token();
  if (userToken !== undefined && actsAs !== undefined)
    call.terminal.err(`warning: a browser cannot impersonate ${actsAs}, so the dashboard uses your own permissions\n`);
  if (userToken !== undefined) return userToken;
  throw new Unusable(
    'your kubeconfig uses a client certificate, but the dashboard needs a token: pass --serviceaccount NAME to ' +
      'sign in as a ServiceAccount of the namespace',
  );
}

async function accountToken({ cluster }: Invocation, name: string): Promise<string> {
  const path = objectPath(accounts, { namespace: cluster.namespace, name }, 'token');
  const request = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    spec: { expirationSeconds: tokenSeconds },
  };
  try {
    const text = await cluster.client.call({ method: 'POST', path, body: JSON.stringify(request) });
    return (JSON.parse(text) as { readonly status: { readonly token: string } }).status.token;
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    throw new Unusable(`there is no ServiceAccount ${name} in namespace ${cluster.namespace}`);
  }
}

/** Finds the dashboard's Service. Whichever Service is returned receives the user's token. */
async function findDashboard(call: Invocation): Promise<ObjectName> {
  const { cluster, signal } = call;
  const { namespace } = await findInstallNamespace(call);
  try {
    const scope = { resource: services, namespace, labelSelector: dashboardLabels };
    const [found] = (await listObjects<KubeObject>(cluster.client, scope, signal)).objects;
    if (found !== undefined) return { namespace, name: found.metadata.name };
  } catch (error) {
    if (!isKubeError(error, 'Forbidden')) throw error;
    return { namespace, name: defaultServiceName };
  }
  throw new Unusable(
    `there is no dashboard in namespace ${namespace}: install the chart with dashboard.enabled=true; ${installNamespaceHint}`,
  );
}
