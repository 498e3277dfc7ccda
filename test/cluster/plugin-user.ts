import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, dirname } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { Kubectl } from '../../tools/demo/kubectl.ts';
import type { Cluster } from '../../tools/cluster/cluster.ts';
import { openDashboardPage, startBrowser } from '../support/dashboard/dashboard-page.ts';
import { buildPlugin } from '../support/kubernetes/kubectl-plugin.ts';

/** Somebody who has `kubectl arpeggio` and a browser, and the role `edit` in one namespace. */
export interface PluginVisitor {
  /** Runs `kubectl arpeggio` and returns what it prints. */
  run(...args: readonly string[]): Promise<string>;
  /** Opens a page of the dashboard, whose address begins with `#/`, by `kubectl arpeggio dashboard`. */
  openDashboard(address: string): Promise<Page>;
  leave(): Promise<void>;
}

export async function openPlugin(
  cluster: Cluster,
  kubectl: Kubectl,
  namespace: string,
  account = 'visitor',
): Promise<PluginVisitor> {
  await kubectl.run(['create', 'serviceaccount', account, '-n', namespace]);
  const binding = ['--clusterrole=edit', `--serviceaccount=${namespace}:${account}`];
  await kubectl.run(['create', 'rolebinding', account, '-n', namespace, ...binding]);
  const path = [await buildPlugin(), dirname(process.execPath), dirname(cluster.kubectl), process.env['PATH']];
  const env = { ...process.env, KUBECONFIG: cluster.kubeconfigPath, PATH: path.join(delimiter) };
  const context = cluster.context === undefined ? [] : [`--context=${cluster.context}`];
  const start = (args: readonly string[]) =>
    spawn(cluster.kubectl, ['arpeggio', ...args, '-n', namespace, ...context], {
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
  let browser: Browser | undefined;
  let forwarding: ReturnType<typeof start> | undefined;
  return {
    run: async (...args) => {
      const child = start(args);
      const chunks: Buffer[] = [];
      child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
      const [code] = (await once(child, 'close')) as [number | null];
      if (code !== 0) throw new Error(`kubectl arpeggio ${args.join(' ')} ended with ${String(code)}`);
      return Buffer.concat(chunks).toString();
    },
    openDashboard: async (address) => {
      forwarding = start(['dashboard', '--print', '--serviceaccount', account]);
      const ended = once(forwarding, 'exit').then(() => Promise.reject(new Error('there is no way to the dashboard')));
      const [said] = (await Promise.race([once(forwarding.stdout, 'data'), ended])) as [Buffer];
      ended.catch(() => undefined);
      const [url = '', token = ''] = said.toString().trim().split('#token=');
      browser = await startBrowser();
      return openDashboardPage(browser, { url, token, address });
    },
    leave: async () => {
      await browser?.close();
      forwarding?.kill('SIGINT');
    },
  };
}
