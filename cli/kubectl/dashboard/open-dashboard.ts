// The `kubectl arpeggio dashboard` command: forwards a local port to the dashboard's Service, and opens it in a
// browser, signed in with the user's token.
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject, ObjectName } from '#io/kube/object.ts';
import { objectPath, type Resource } from '#io/kube/resource.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { installNamespaceHint, findInstallNamespace } from '../install-namespace.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';

const services: Resource = { group: '', version: 'v1', plural: 'services', kind: 'Service' };
const accounts: Resource = { group: '', version: 'v1', plural: 'serviceaccounts', kind: 'ServiceAccount' };
/** The labels that the Helm chart gives to the dashboard's Service. */
export const dashboardLabels = 'app.kubernetes.io/name=arpeggio,app.kubernetes.io/component=dashboard';
/** The Service name that is assumed if the user may not list Services. */
const defaultServiceName = 'arpeggio-dashboard';
const tokenSeconds = 3_600;

const commands: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
  linux: ['xdg-open'],
};
const browserTimeoutMs = 10_000;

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

interface ForwardedPort {
  /** The local port. */
  readonly port: number;
  /** Resolves to kubectl's last error output when it exits. */
  readonly ended: Promise<string>;
  stop(): void;
}

function formatForwardError({ namespace, name }: ObjectName, errorOutput: string): string {
  const failed = `kubectl port-forward to ${namespace}/${name} failed: ${errorOutput}`;
  if (!/forbidden/i.test(errorOutput)) return failed;
  return [
    failed,
    `you need permission to create pods/portforward in namespace ${namespace}, and to get and list its ` +
      'services and pods',
    'ask an administrator for these permissions (docs/watch/access.md has the commands), or for the URL of the ' +
      "dashboard (the chart's dashboard.ingress)",
    installNamespaceHint,
  ].join('; ');
}

/**
 * Forwards a free local port to the `http` port of a Service, with `kubectl port-forward`. kubectl is normally
 * installed, since it has launched this plugin.
 */
function forwardPort(call: Invocation, { namespace, name }: ObjectName): Promise<ForwardedPort> {
  const args = ['port-forward', '-n', namespace, `service/${name}`, ':http', '--address=127.0.0.1'];
  // kubectl runs the credential plugin again, which may prompt the user before the port is open.
  const child = spawn('kubectl', [...args, ...call.cluster.kubectlArguments], { stdio: ['inherit', 'pipe', 'pipe'] });
  let errorOutput = '';
  let isOpen = false;
  child.stderr.on('data', (chunk: Buffer) => {
    errorOutput = chunk.toString().trim();
    if (!isOpen) call.terminal.err(chunk.toString());
  });
  return new Promise((resolve, reject) => {
    // Waits for `close`, because at `exit` the end of stderr may not have been read yet.
    const ended = new Promise<string>((resolveEnded) => child.once('close', () => resolveEnded(errorOutput)));
    child.once('error', () =>
      reject(new Unusable('kubectl is not in the PATH; it is needed to forward a port to the dashboard')),
    );
    void ended.then(() => reject(new Unusable(formatForwardError({ namespace, name }, errorOutput))));
    child.stdout.on('data', (chunk: Buffer) => {
      const port = /127\.0\.0\.1:(\d+) ->/.exec(chunk.toString())?.[1];
      if (port === undefined) return;
      isOpen = true;
      resolve({ port: Number(port), ended, stop: () => void child.kill() });
    });
  });
}

/**
 * Opens a URL in the user's browser, and resolves to whether the browser requested it in time. The URL contains a
 * token, and other users of this machine can see process arguments. So the browser gets a one-time local URL that
 * redirects to it.
 */
export async function openBrowser(
  address: string,
  start: (command: string, args: readonly string[]) => ChildProcess,
): Promise<boolean> {
  const [command, ...args] = commands[process.platform] ?? [];
  if (command === undefined) return false;
  const path = `/${randomUUID()}`;
  const visited = Promise.withResolvers<boolean>();
  const server = createServer((request, response) => {
    if (request.url !== path) {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(302, { location: address, connection: 'close' }).end(() => visited.resolve(true));
  }).listen(0, '127.0.0.1');
  const timer = setTimeout(() => visited.resolve(false), browserTimeoutMs);
  try {
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const child = start(command, [...args, `http://127.0.0.1:${port}${path}`]);
    child.once('error', () => visited.resolve(false));
    child.once('exit', (code) => {
      if (code !== 0) visited.resolve(false);
    });
    return await visited.promise;
  } finally {
    clearTimeout(timer);
    server.close();
  }
}
