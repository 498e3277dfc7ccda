// Runs the dashboard's server inside the test process, against a test cluster, and reads its server-sent events.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { openLog } from '#io/process/log.ts';
import { parseDashboardConfig } from '../../../dashboard/server/config.ts';
import { startDashboard, type RunningDashboard } from '../../../dashboard/server/dashboard.ts';
import type { Change } from '../../../dashboard/messages.ts';
import type { ApiCluster } from '../../../tools/cluster/api-level.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { operatorNamespace } from '../kubernetes/chart.ts';

export type TestDashboard = RunningDashboard & { readonly url: string };

/**
 * Starts the server with the permissions of the chart's role, and resolves when it is ready. Without `pageFolder`, it
 * serves an empty page.
 */
export async function startTestDashboard(cluster: ApiCluster, pageFolder?: string): Promise<TestDashboard> {
  const kubeConfig = credentialsIn(await cluster.asServiceAccount(operatorNamespace, 'arpeggio-dashboard'));
  const config = parseDashboardConfig({
    ARPEGGIO_POD_NAME: 'test-dashboard',
    ARPEGGIO_DASHBOARD_PORT: '0',
    ARPEGGIO_HEALTH_PORT: '0',
    ARPEGGIO_VERSION: '0.0.0-test',
    ARPEGGIO_LOG_LEVEL: process.env['ARPEGGIO_LOG_LEVEL'] ?? 'error',
  });
  const running = await startDashboard({
    kubeConfig,
    config: { ...config, host: '127.0.0.1' },
    pageFolder: pageFolder ?? emptyPage(cluster.folder),
    log: openLog(config),
  });
  const ready = `http://127.0.0.1:${running.healthPort}/readyz`;
  await until('the dashboard is ready', 60_000, async () => (await fetch(ready)).status === 200);
  return { ...running, url: `http://127.0.0.1:${running.port}` };
}

function emptyPage(folder: string): string {
  const page = join(folder, 'empty-page');
  mkdirSync(page, { recursive: true });
  writeFileSync(join(page, 'index.html'), '<!doctype html><title>Arpeggio</title>');
  return page;
}

/** Yields the changes in a stream of server-sent events, until the caller stops. */
export async function* changesIn(response: Response): AsyncGenerator<Change, void, undefined> {
  let partialEvent = '';
  if (response.body === null) return;
  for await (const piece of response.body.pipeThrough(new TextDecoderStream())) {
    const events = (partialEvent + piece).split('\n\n');
    partialEvent = events.pop() ?? '';
    for (const event of events) if (event.startsWith('data: ')) yield JSON.parse(event.slice(6)) as Change;
  }
}
