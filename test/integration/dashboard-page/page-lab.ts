import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { PastSummary } from '#core/runs/history/past-run.ts';
import type { PastStep } from '#core/resources/queue-contents/past-workflow.ts';
import { addPastRuns } from '#io/history/redis/redis-history.ts';
import type { RunningOperator } from '#operator/operator.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import { bundlePage } from '../../../scripts/page-bundle.ts';
import type { TestConnection } from '../../support/connection.ts';
import { brokerKeysOf, resultKeysOf, resultsOf, type PrefixedKeys } from '../../support/redis/clients.ts';
import { builtOnce } from '../../support/vitest/built-once.ts';
import { tokenIn } from '../../../tools/cluster/service-account.ts';
import { openDashboardPage, startBrowser } from '../../support/dashboard/dashboard-page.ts';
import { startTestDashboard, type TestDashboard } from '../../support/dashboard/dashboard-server.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

/** People with the roles that every cluster has. Queues and pools belong to the administrator of a namespace. */
export type Person = 'admin' | 'editor' | 'viewer';

/** A made-up run for the history. */
export type Remembered = Partial<PastSummary> & { readonly hoursAgo: number; readonly steps?: readonly PastStep[] };

/** The dashboard over a real API server, operator, data API, Redis and worker, and a browser to look at it. */
export interface PageLab {
  readonly space: TestNamespace;
  readonly cluster: BorrowedCluster;
  readonly admin: Kubectl;
  readonly redis: RunningRedis;
  readonly connection: Required<TestConnection>;
  readonly brokerKeys: PrefixedKeys;
  readonly resultKeys: PrefixedKeys;
  readonly worker: WorkerProcess;
  readonly dashboard: TestDashboard;
  readonly metricsPort: number;
  readonly tokens: Readonly<Record<Person, string>>;
  /** Opens the dashboard in a browser profile of its own, at an address that begins with `#/`. */
  open(address: string, person?: Person, options?: BrowserContextOptions): Promise<Page>;
  /** Puts a message among the dead letters of a queue, as a worker does. */
  bury(queue: string, message: { readonly id: string; readonly task: string }, release?: string): Promise<void>;
  /** Puts runs into the history, as the operator does. */
  remember(runs: readonly Remembered[]): Promise<void>;
  stop(): Promise<void>;
}

/** Files that run at the same time need different addresses for their data APIs. `historyUrl` is that of a PostgreSQL. */
export async function startPageLab(
  dataApiAddress = '127.7.1.9',
  namespace = 'shop',
  historyUrl?: string,
): Promise<PageLab> {
  const [cluster, redis] = await Promise.all([borrowCluster(), startRedis()]);
  const connection = redis.connection();
  const operator = await startTestOperator(cluster.chart, {
    environment: defined({ ARPEGGIO_HISTORY_POSTGRES: historyUrl, ARPEGGIO_METRICS_PORT: '0' }),
  });
  const dataApi = await startTestDataApi(cluster, dataApiAddress, defined({ historyUrl }));
  const space = await openTestNamespace(cluster.api, namespace, connection);
  const admin = kubectlOf(cluster);
  const tokens = {
    admin: await personOf(cluster, namespace, 'admin'),
    editor: await personOf(cluster, namespace, 'edit'),
    viewer: await personOf(cluster, namespace, 'view'),
  };
  await space.create('TaskQueue', 'default', {});
  const worker = await startWorker({
    connection,
    tasks: join(import.meta.dirname, 'page-tasks.ts'),
    queues: 'default',
    env: { ARPEGGIO_POD_NAME: 'cpu-1' },
  });
  const pageFolder = await builtOnce('page', bundlePage);
  const dashboard = await startTestDashboard(cluster, pageFolder);
  const browser = await startBrowser();
  return {
    space,
    cluster,
    admin,
    redis,
    connection,
    brokerKeys: brokerKeysOf(connection),
    resultKeys: resultKeysOf(connection),
    worker,
    dashboard,
    metricsPort: operator.metricsPort ?? 0,
    tokens,
    open: (address, person = 'editor', options = {}) =>
      openDashboardPage(browser, { url: `${dashboard.url}/`, token: tokens[person], address, options }),
    bury: (queue, message, release) => bury(connection, queue, message, release),
    remember: (runs) => remember(connection, admin, namespace, runs),
    stop: () => stopAll({ browser, dashboard, worker, dataApi, operator, cluster, redis }),
  };
}

async function bury(
  connection: TestConnection,
  queue: string,
  message: { readonly id: string; readonly task: string },
  release: string | undefined,
): Promise<void> {
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const text = encodeTaskMessage({ ...message, queue, deliveryTag: message.id, argsText, kwargsText });
  const letter = { reason: 'Poison', message: '3 workers died', at: new Date().toISOString(), release, text };
  await brokerKeysOf(connection).lpush(`arp:dead:${queue}`, JSON.stringify(letter));
}

async function remember(
  connection: TestConnection,
  admin: Kubectl,
  namespace: string,
  runs: readonly Remembered[],
): Promise<void> {
  const namespaceUid = (await admin(['get', 'namespace', namespace, '-o', 'jsonpath={.metadata.uid}'])).trim();
  const place = { ...resultsOf(connection), namespaceUid };
  const bounds = { maxRuns: 10_000, maxAgeMs: 30 * 86_400_000 };
  const added = runs.map(({ hoursAgo, steps = [], ...given }) => {
    const endedAtMs = Date.now() - hoursAgo * 3_600_000;
    const summary = {
      uid: randomUUID(),
      workflow: 'earlier',
      state: 'Succeeded',
      message: '',
      total: 2,
      done: 2,
      failed: 0,
      finishedAt: new Date(endedAtMs).toISOString(),
      tasks: [],
      queues: ['default'],
      labels: {},
      ...given,
    };
    return addPastRuns(place, [{ summary, details: { failures: [], steps }, endedAtMs, timed: undefined }], bounds);
  });
  await Promise.all(added);
}

/** Returns the token of somebody with this role. */
async function personOf(cluster: BorrowedCluster, namespace: string, role: 'admin' | 'edit' | 'view'): Promise<string> {
  const admin = kubectlOf(cluster);
  await admin(['-n', namespace, 'create', 'serviceaccount', role]);
  await admin([
    '-n',
    namespace,
    'create',
    'rolebinding',
    role,
    `--clusterrole=${role}`,
    `--serviceaccount=${namespace}:${role}`,
  ]);
  return tokenIn(await cluster.asServiceAccount(namespace, role));
}

interface Parts {
  readonly browser: Browser;
  readonly dashboard: TestDashboard;
  readonly worker: WorkerProcess;
  readonly dataApi: RunningDataApi;
  readonly operator: RunningOperator;
  readonly cluster: BorrowedCluster;
  readonly redis: RunningRedis;
}

async function stopAll({ browser, dashboard, worker, dataApi, operator, cluster, redis }: Parts): Promise<void> {
  await browser.close();
  await Promise.all([dashboard.stop(), worker.stop('SIGTERM'), dataApi.stop()]);
  await operator.stop();
  await Promise.all([cluster.stop(), redis.stop()]);
}
