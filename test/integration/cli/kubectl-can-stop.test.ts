// `init --from deployment/NAME` and `can-stop` for workloads without a pod, and the program with which they ask a worker.
// `test/cluster/moving-in.test.ts` has pods.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { workerQueuesSource } from '#cli/kubectl/init/inspection-pod.ts';
import { runPython, startCeleryWorker } from '../../support/celery/celery.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { sharedTempFolder } from '../../support/vitest/shared-temp-folder.ts';

const namespace = 'can-stop';
const redis = redisFixture();
let cluster: BorrowedCluster;

const kubectl = (...words: string[]) => kubectlOf(cluster)(['-n', namespace, ...words]);
const plugin = async (...words: string[]) => pluginOf(cluster, await buildPlugin())(...words, '-n', namespace);
const canStop = (name: string) => plugin('can-stop', `deployment/${name}`, '--pool=mail-pool');

beforeAll(async () => {
  cluster = await borrowCluster();
  await openTestNamespace(cluster.api, namespace, redis.connection(0));
  for (const [name, options] of Object.entries({ mail: ['-Qmail'], both: ['-Qmail,video'], unnamed: [] }))
    await kubectl(
      'create',
      'deployment',
      name,
      '--image=shop:1',
      '--replicas=0',
      '--',
      'celery',
      '-A',
      'shop',
      'worker',
      ...options,
    );
});

afterAll(() => cluster.stop());

test('`kubectl arpeggio can-stop` names the queues that a ready WorkerPool lacks, and does not approve a Deployment without a pod to compare', async () => {
  const { stdout, stderr } = await plugin('init', '--from=deployment/mail', '--follow', '--no-inspect');
  const path = join(sharedTempFolder(), 'can-stop-pools.yaml');
  writeFileSync(path, stdout);
  expect(await kubectl('apply', '-f', path), stderr).toContain('mail-pool created');
  expect(await canStop('mail')).toMatchObject({ code: 1, stdout: expect.stringContaining('is not ready') as string });

  const ready = { type: 'Ready', status: 'True', reason: 'Ready', message: '', observedGeneration: 1 };
  const status = { observedGeneration: 1, conditions: [{ ...ready, lastTransitionTime: '2030-01-01T00:00:00Z' }] };
  await kubectl(
    'patch',
    'workerpool/mail-pool',
    '--subresource=status',
    '--type=merge',
    '-p',
    JSON.stringify({ status }),
  );
  const [mail, both, unnamed] = await Promise.all(['mail', 'both', 'unnamed'].map(canStop));
  expect([mail?.code, both?.code, unnamed?.code]).toEqual([1, 1, 1]);
  expect(mail?.stdout).toMatch(/^no: .*\n  the pool mail-pool was not compared: .*start one\n$/);
  expect(mail?.stderr).toContain('its broker was not compared: deployment/mail has no running pod');
  expect(both?.stdout).toContain('the queue video is not served');
  expect(unnamed?.stdout).toContain('are not known: deployment/unnamed has no running pod');
});

test('a worker whose command names no app tells its queues, its concurrency and its app through the broker', async () => {
  const app = join(mkdtempSync(join(sharedTempFolder(), 'hidden-')), 'shop.py');
  writeFileSync(app, 'from celery import Celery\napp = Celery("shop")\n@app.task\ndef probe(): pass\n');
  const options = { app, connection: redis.connection(1) };
  const { broker, keyPrefix } = options.connection;
  const worker = await startCeleryWorker({ ...options, queues: ['reports'], pool: 'threads', concurrency: 3 });
  try {
    // A worker announces itself before it listens for commands.
    await expect.poll(() => worker.output()).toContain(' ready.');
    const request = {
      pid: worker.pid,
      variables: {},
      node: '@localhost',
      brokers: [{ broker, keyPrefix }],
      mark: '',
    };
    const output = await runPython(
      { ...options, input: JSON.stringify(request) },
      `exec(${JSON.stringify(workerQueuesSource())})`,
    );
    const report = JSON.parse(output) as { app: string; workers: object; concurrency: object };
    expect([report.app, Object.values(report.workers), Object.values(report.concurrency)]).toEqual([
      'shop',
      [[{ name: 'reports', isBroadcast: false }]],
      [3],
    ]);
  } finally {
    await worker.stop();
  }
});
