/** What the command line and the dashboard ask of a new installation, whose Redis account is the chart's. */

import type { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { plainConnection } from '../../support/connection.ts';
import { addChartAccounts, renderChartSecrets } from '../../support/kubernetes/chart-accounts.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { redisClient } from '../../support/runs/run-stores.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

let cluster: BorrowedCluster;
let redis: RunningRedis;
let client: Redis;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let plugin: Plugin;

beforeAll(async () => {
  [cluster, redis] = await Promise.all([borrowCluster(), startRedis({ plain: true })]);
  // The chart's Redis gives a namespace one database and one prefix.
  const { demo: url = '' } = await addChartAccounts(cluster.helm, redis, ['demo']);
  client = redisClient(url);
  const space = await openTestNamespace(cluster.api, 'demo', plainConnection(url), {
    keyPrefix: 'demo:',
    resultKeyPrefix: 'demo:',
  });
  const ofChart = (await renderChartSecrets(cluster.helm, ['demo'])).find(
    ({ type }) => type === 'arpeggio.dev/connection',
  );
  const patch = JSON.stringify({ metadata: { annotations: ofChart?.metadata.annotations } });
  await kubectlOf(cluster)(['patch', 'secret', 'arpeggio', '-n', 'demo', '--patch', patch]);
  await space.create('TaskQueue', 'mail', {});
  await space.create('WorkerPool', 'app', { queues: ['mail'], image: 'app:1', replicas: 0 });
  [operator, dataApi] = await Promise.all([startTestOperator(cluster.chart), startTestDataApi(cluster, '127.7.1.149')]);
  const run = pluginOf(cluster, await buildPlugin());
  plugin = (...args) => run(...args, '-n', 'demo');
});
afterAll(async () => {
  client.disconnect();
  await Promise.all([dataApi.stop(), operator.stop()]);
  await Promise.all([cluster.stop(), redis.stop()]);
});

test('on a fresh installation, task history is recorded before the first task, so no list or search warns of missing data', async () => {
  await expect.poll(async () => (await new AttemptEventReader(client, 'demo:').peek()).progress).toBeDefined();
  const [doctor, summary, search] = await Promise.all([
    plugin('doctor'),
    plugin('tasks', 'summary', '--since', '24h'),
    plugin('tasks', '--search', 'anything'),
  ]);
  expect(doctor.stdout).toMatch(/Good +data API/);
  // The Redis of this test has no maxmemory, unlike the chart's.
  expect(doctor.stdout).not.toMatch(/Note(?! +connection arpeggio: .*maxmemory)/);
  expect(doctor.stderr + summary.stderr + search.stderr).not.toMatch(/warning/i);
});

test("waiting tasks in Celery's default queue are found even if the Redis account may not use SCAN", async () => {
  const call = { id: 'astray', task: 'add', argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
  await client.sadd('demo:_kombu.binding.celery', ['celery', '', 'celery'].join('\x06\x16'));
  await client.lpush('demo:celery', encodeTaskMessage({ ...call, queue: 'celery', deliveryTag: 'astray' }));
  expect((await plugin('doctor')).stdout).toContain('in queue celery of connection arpeggio, which has no TaskQueue');
});

test('a Redis account that may not use SCAN causes a warning, until the suggested command turns the warning off', async () => {
  const patiently = { timeout: 60_000, interval: 1_000 };
  const search = async (): Promise<string> => (await plugin('tasks', '--search', 'astray')).stderr;
  await kubectlOf(cluster)(['annotate', 'secret', 'arpeggio', '-n', 'demo', 'arpeggio.dev/ignore-scan-denied-']);
  await expect
    .poll(search, patiently)
    .toMatch(
      /could not be fully checked for broker queues that have no TaskQueue: .*NOPERM.*Grant the Redis user \+scan/,
    );
  const command = 'annotate secret arpeggio -n demo arpeggio.dev/ignore-scan-denied=true';
  expect((await plugin('doctor')).stderr).toContain(`turn this warning off: kubectl ${command}`);
  await kubectlOf(cluster)(command.split(' '));
  await expect.poll(search, patiently).not.toContain('could not be fully checked');
});

test('a user with only the `view` role can learn whether an operator is running, even without the aggregated API server', async () => {
  const admin = kubectlOf(cluster);
  await admin(['create', 'serviceaccount', 'ann', '-n', 'demo']);
  await admin(['create', 'rolebinding', 'ann', '--clusterrole=view', '--serviceaccount=demo:ann', '-n', 'demo']);
  const run = pluginOf(cluster, await buildPlugin(), await cluster.asServiceAccount('demo', 'ann'));
  const viewer: Plugin = (...args) => run(...args, '-n', 'demo');
  await expect
    .poll(async () => (await viewer('doctor')).stdout, { timeout: 60_000, interval: 1_000 })
    .toMatch(/Good +operator: is running/);

  await Promise.all([operator.stop(), dataApi.stop()]);
  try {
    const renewTime = new Date(Date.now() - 7_200_000).toISOString().replace('Z', '000Z');
    await admin(['patch', 'lease', 'arpeggio-heartbeat', '-n', 'demo', '-p', JSON.stringify({ spec: { renewTime } })]);
    const [why, top, doctor] = await Promise.all([
      viewer('why', 'queue/mail', '-o', 'json'),
      viewer('top'),
      viewer('doctor'),
    ]);
    const notice = /^warning: no operator is running for namespace demo: the status of .* is 2h old/;
    for (const said of [why.stderr, top.stdout, doctor.stderr]) expect(said).toMatch(notice);
    expect(JSON.parse(why.stdout)).toMatchObject({
      sentence: expect.stringMatching(/^it is not known how many/) as string,
    });
    expect(top.stdout).not.toContain('no tasks are waiting');
    expect([doctor.code, doctor.stdout]).toEqual([1, expect.stringMatching(/Bad +operator: no operator is running/)]);
  } finally {
    [operator, dataApi] = await Promise.all([
      startTestOperator(cluster.chart),
      startTestDataApi(cluster, '127.7.1.149'),
    ]);
  }
  await expect.poll(async () => (await viewer('queues')).stderr, { timeout: 60_000, interval: 1_000 }).toBe('');
});
