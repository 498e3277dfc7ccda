// Recreates the ACL users of the Helm chart's bundled Redis in a test Redis, so that tests run with the permissions
// that a real installation has.
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { callRedis } from '../redis/call.ts';
import type { RunningRedis } from '../redis.ts';

type Secret = {
  readonly type?: string;
  readonly metadata: { readonly namespace: string; readonly annotations?: Readonly<Record<string, string>> };
  readonly stringData: Readonly<Record<string, string>>;
};

/** Renders the Secrets that the chart creates for its bundled Redis and these namespaces. */
export async function renderChartSecrets(helm: string, namespaces: readonly string[]): Promise<Secret[]> {
  const values = `redis.enabled=true,redis.connectionNamespaces={${namespaces.join(',')}}`;
  const chart = join(REPOSITORY, 'charts', 'arpeggio');
  const showOnly = ['--show-only', 'templates/redis.yaml'];
  const manifests = loadAll(await runCommand(helm, ['template', 'arpeggio', chart, '--set', values, ...showOnly]));
  return (manifests as (Secret | null)[]).filter((each) => each?.stringData !== undefined) as Secret[];
}

/**
 * Creates the same accounts in a Redis as the chart creates in its bundled one. Returns a URL for each of these
 * namespaces.
 */
export async function addChartAccounts(
  helm: string,
  redis: RunningRedis,
  namespaces: readonly string[],
): Promise<Readonly<Record<string, string>>> {
  const secrets = await renderChartSecrets(helm, namespaces);
  const settings = secrets.map(({ stringData }) => stringData['redis.conf'] ?? '').join('\n');
  for (const line of settings.split('\n').filter((each) => each.startsWith('user '))) {
    await callRedis(redis.url, 'ACL', 'SETUSER', ...line.split(' ').slice(1));
  }
  const address = `@${redis.host}:${redis.port}`;
  const connections = secrets.filter(({ type }) => type === 'arpeggio.dev/connection');
  return Object.fromEntries(
    connections.map(({ metadata, stringData }) => [
      metadata.namespace,
      (stringData['broker'] ?? '').replace(/@[^/]+/, address),
    ]),
  );
}
