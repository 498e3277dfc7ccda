// Runs `kubectl port-forward` to the dashboard's Service, for `kubectl arpeggio dashboard`.
import { spawn } from 'node:child_process';
import type { ObjectName } from '#io/kube/object.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { installNamespaceHint } from '../install-namespace.ts';

export interface ForwardedPort {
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
 * Forwards a free local port to the `http` port of a Service. kubectl is normally installed, since it has launched this
 * plugin.
 */
export function forwardPort(call: Invocation, { namespace, name }: ObjectName): Promise<ForwardedPort> {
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
