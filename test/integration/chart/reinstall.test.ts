// What outlasts `helm uninstall --no-hooks` and a new installation.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import { startApiCluster } from '../../../tools/cluster/api-level.ts';
import { runCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { operatorName, operatorNamespace } from '../../support/kubernetes/chart.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis } from '../../support/redis.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { canvasClientIn, chain, nameOf } from '../../support/runs/canvas-client.ts';
import { startWorker } from '../../support/worker-process.ts';

/** No node takes the chart's pods, so the test runs the operators itself, with their account. */
const values = 'dataApi.enabled=false,dashboard.enabled=false,nodeSelector.no=node,redis.enabled=true';
const operatorEnvironment = {
  ARPEGGIO_WORKER_IMAGE: 'worker',
  ARPEGGIO_LEASE_NAME: operatorName,
  ARPEGGIO_KEY_SECRET: `${operatorName}-key`,
};

test('a sealed run and a run that waits for its release end after an uninstall without hooks and a new installation', async () => {
  const [cluster, redis] = await Promise.all([startApiCluster(), startRedis()]);
  onTestFinished(() => Promise.all([cluster.stop(), redis.stop()]).then(() => undefined));
  const kubectl = kubectlOf(cluster);
  const helm = (line: string) =>
    runCommand(cluster.helm, `${line} -n ${operatorNamespace}`.split(' '), {
      env: { KUBECONFIG: cluster.kubeconfigPath },
    });
  const install = async (release: string) => {
    await helm(`install arpeggio ${join(REPOSITORY, 'charts/arpeggio')} --create-namespace --set ${values}`);
    await kubectl(['wait', '--for=condition=Established', 'crd', '--all']);
    const chart = {
      kubeconfigPath: await cluster.asServiceAccount(operatorNamespace, operatorName),
      operatorEnvironment,
    };
    const start = (pod: string) =>
      startTestOperator(chart, {
        environment: { ARPEGGIO_POD_NAME: `${release}-${pod}`, ARPEGGIO_LOG_LEVEL: 'error' },
      });
    const operators = await Promise.all(['a', 'b'].map(start));
    return () => Promise.all(operators.map((each) => each.stop())).then(() => undefined);
  };
  const stopFirst = await install('first');
  const connection = redis.connection();
  const shop = await openTestNamespace(cluster.api, 'shop', connection);
  const { client: broker, prefix } = brokerOf(connection);
  onTestFinished(fakeWorkerLeases({ api: cluster.api, namespace: 'shop', except: '' }, broker, [prefix]));
  await shop.create('TaskQueue', 'objects', { canvases: {} });
  await shop.create('TaskQueue', 'default', {});
  await shop.create('WorkerPool', 'default', { queues: ['default'], image: 'shop:1', replicas: 1 });
  const inShop = (line: string) => kubectl([...line.split(' '), '-n', 'shop']);
  await expect.poll(() => inShop('get wp/default -o jsonpath={.status.template.state}')).toBe('Verified');
  await inShop('patch wp/default --type=merge -p {"spec":{"image":"shop:2","schedulerName":"absent"}}');
  await shop.create('Workflow', 'waits', { task: 'echo', args: [1], waitForRelease: 'OrFail' });
  const client = await canvasClientIn({ cluster }, 'shop', connection);
  const echo = { task: 'echo', args: ['text'], immutable: true };
  const id = await client.send(chain(echo, echo), { queue: 'objects' });
  const states = async () => (await client.objects()).map(({ spec, status }) => [isSealed(spec), status?.state]);
  await expect.poll(states).toEqual([
    [true, 'Running'],
    [false, 'WaitingForRelease'],
  ]);

  const password = () =>
    kubectl(`get secret/arpeggio-redis -n ${operatorNamespace} -o jsonpath={.data.password}`.split(' '));
  const passwordOfWorkers = await password();

  // The pods stop after their account is gone, so they cannot release the Lease.
  await helm('uninstall arpeggio --no-hooks');
  await stopFirst();
  onTestFinished(await install('second'));
  expect(await password(), "the chart's Redis still admits the workers that kept running").toBe(passwordOfWorkers);
  const worker = await startWorker({
    connection,
    tasks: join(REPOSITORY, 'test/integration/tasks'),
    queues: 'default',
  });
  onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
  await inShop('patch wp/default --type=merge -p {"spec":{"schedulerName":null}}');
  for (const name of [nameOf(id), 'waits'])
    await expect.poll(() => shop.workflowStatus(name), { timeout: 90_000 }).toMatchObject({ state: 'Succeeded' });
  await client.untilEnd(id, 'SUCCESS');
}, 400_000);
