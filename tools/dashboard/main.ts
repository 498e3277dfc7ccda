// `npm run dashboard`: a development server for the dashboard. It starts a Kubernetes API server without an operator,
// fills it with sample Workflows that keep changing, and prints a sign-in link.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { openLog } from '#io/process/log.ts';
import { startDashboard } from '../../dashboard/server/dashboard.ts';
import { bundlePage } from '../../scripts/page-bundle.ts';
import { startApiCluster, type ApiCluster } from '../cluster/api-level.ts';
import { runCommand } from '../cluster/command.ts';
import { REPOSITORY } from '../cluster/folders.ts';
import { until } from '../cluster/kube-api.ts';
import { quickestBinary } from '../cluster/prebuilt.ts';
import { tokenIn } from '../cluster/service-account.ts';
import { changeSampleWorkflow, createSampleNamespace, createSampleWorkflow } from './sample-objects.ts';

const USAGE = `usage: npm run dashboard -- [--workflows N] [--port N]
  Serves the dashboard over an API server of its own with N made-up Workflows, 200 by default, of which some change
  all the time. For work on the dashboard. Ctrl-C ends both.`;
const NAMESPACE = 'shop';

async function prepare(cluster: ApiCluster, workflows: number): Promise<string> {
  const { api, kubectl, kubeconfigPath } = cluster;
  await runCommand(kubectl, ['--kubeconfig', kubeconfigPath, 'apply', '--server-side', '-f', join(REPOSITORY, 'crds')]);
  for (const plural of ['workflows', 'taskqueues', 'workerpools']) {
    const path = `/apis/arpeggio.dev/v1alpha1/${plural}?limit=1`;
    await until(`${plural} are served`, 60_000, async () => (await api.call('GET', path)).status === 200);
  }
  await createSampleNamespace(api, NAMESPACE);
  for (let first = 0; first < workflows; first += 20) {
    const numbers = Array.from({ length: Math.min(20, workflows - first) }, (_, at) => first + at);
    await Promise.all(numbers.map((n) => createSampleWorkflow(api, NAMESPACE, n)));
  }
  return tokenOfAdmin(cluster);
}

async function tokenOfAdmin(cluster: ApiCluster): Promise<string> {
  const { api } = cluster;
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'admin' } };
  await api.expect('POST', `/api/v1/namespaces/${NAMESPACE}/serviceaccounts`, account);
  await api.expect('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'sample-admin' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', name: 'admin', namespace: NAMESPACE }],
  });
  return tokenIn(await cluster.asServiceAccount(NAMESPACE, 'admin'));
}

async function main(): Promise<void> {
  const options = { workflows: { type: 'string', default: '200' }, port: { type: 'string', default: '8090' } } as const;
  const { values } = parseArgs({ options: { ...options, help: { type: 'boolean' } } });
  if (values.help === true) {
    console.log(USAGE);
    return;
  }
  const workflows = Number(values.workflows);
  const cluster = await startApiCluster({ binary: await quickestBinary('api') });
  const token = await prepare(cluster, workflows);
  const kubeConfig = credentialsIn(cluster.kubeconfigPath);
  const pageFolder = join(cluster.folder, 'page');
  await bundlePage(pageFolder);
  const config = { podName: 'sample', watchNamespaces: [], port: Number(values.port), host: '127.0.0.1' } as const;
  const log = openLog({ logLevel: 'warn', podName: 'sample' });
  const dashboard = await startDashboard({
    kubeConfig,
    pageFolder,
    log,
    config: { ...config, healthPort: 0, logLevel: 'warn', version: 'sample' },
  });
  console.log(`http://127.0.0.1:${dashboard.port}/#token=${token}`);
  let tick = 0;
  const changeTimer = setInterval(() => {
    tick += 1;
    void changeSampleWorkflow(cluster.api, NAMESPACE, tick % workflows, tick);
  }, 500);
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => {
      clearInterval(changeTimer);
      void dashboard.stop().then(() => cluster.stop());
    });
  }
}

await main();
