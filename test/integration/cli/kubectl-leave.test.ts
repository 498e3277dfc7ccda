// `kubectl arpeggio leave`, from a busy app on Arpeggio to a plain `celery worker`. Both brokers go through each phase
// together, because they share the operator.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython, startCeleryWorker } from '../../support/celery/celery.ts';
import { allowDirectSending } from '../../support/celery/worker-driven-pool.ts';
import { withBroker } from '../../support/connection.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const app = new URL('../celery/leaving.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 90_000, interval: 250 };
const importPackage = `import sys; sys.path.insert(0, ${JSON.stringify(join(REPOSITORY, 'python'))}); import arpeggio_celery`;

let cluster: BorrowedCluster;
let operator: RunningOperator | undefined;
let dataApi: RunningDataApi;
let pluginFolder: string;
let labs: readonly Lab[];

type Lab = Awaited<ReturnType<typeof openLab>>;

async function openLab(broker: 'redis' | 'rabbit', db: number) {
  const name = `leave-${broker}`;
  const servers = { app, connection: withBroker(redis.connection(db), broker === 'redis' ? undefined : rabbit.url) };
  const client = redis.client({ db });
  const space = await openTestNamespace(cluster.api, name, servers.connection);
  await space.create('TaskQueue', 'work', { etaWaitsIn: 'Redis' });
  await space.create('TaskQueue', 'keyed', { perKey: { key: 'args[0]', rateLimit: '1/h' } });
  await space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
  const [pod] = await Promise.all([
    startLaunched({ ...servers, podUid: name, queues: ['work', 'keyed'], pool: 'threads', concurrency: 4 }),
    allowDirectSending(space, ['work', 'keyed'], servers.connection),
  ]);
  const dataPath = `/apis/data.arpeggio.dev/v1alpha1/namespaces/${name}`;
  return {
    name,
    servers,
    client,
    pod,
    leave: (...args: string[]) => pluginOf(cluster, pluginFolder)('leave', '-n', name, ...args),
    backlog: (queue: string) => cluster.api.expect('GET', `${dataPath}/backlogs/${queue}`),
    patchBacklog: async (queue: string): Promise<unknown> => {
      const patch = ['--type=merge', '-p', '{"leave":true}', '-o', 'json'];
      return JSON.parse(await kubectlOf(cluster)(['patch', 'backlog', queue, '-n', name, ...patch]));
    },
    python: (source: string) =>
      runPython(servers, `${importPackage}\nfrom leaving import *\narpeggio_celery.install(app)\n${source}`),
  };
}

const onBoth = (phase: (lab: Lab) => Promise<unknown>) => Promise.all(labs.map(phase));

async function stopOperator(): Promise<void> {
  await operator?.stop();
  operator = undefined;
}

beforeAll(async () => {
  cluster = await borrowCluster();
  dataApi = await startTestDataApi(cluster, '127.7.1.154');
  [operator, pluginFolder] = await Promise.all([startTestOperator(cluster.chart), buildPlugin()]);
  labs = await Promise.all([openLab('redis', 1), openLab('rabbit', 2)]);
});
afterAll(async () => {
  await onBoth(({ pod }) => pod.stop(0));
  await Promise.all([stopOperator(), dataApi.stop()]);
  await cluster.stop();
});

const sendKeyed = "for _ in range(4): expect_three(add.apply_async((1, 2), queue='keyed'), 1)";
const sendChain =
  "print(arpeggio_celery.workflow_name((add.s(1, 1) | add.s(1)).apply_async(arpeggio={'ttl_after_finished': 600})))";

test('after the operator is stopped, clients keep queueing canvases for it until `kubectl arpeggio leave` switches them back to plain Celery', async () => {
  await onBoth(async ({ python, backlog }) => {
    await python(`${sendKeyed}\nadd.apply_async((1, 2), countdown=86400)`);
    await expect.poll(() => backlog('keyed'), within).toMatchObject({ parked: 3 });
    await expect.poll(() => backlog('work'), within).toMatchObject({ scheduled: 1 });
  });
  await stopOperator();
  await onBoth(async ({ name, python, backlog, patchBacklog, leave, client }) => {
    await expect(patchBacklog('work')).rejects.toThrow('does not have spec.leaving');
    expect(await python(sendChain)).toMatch(/^canvas-/);
    const refused = await leave('--timeout=1s');
    expect(refused.stderr).toContain(`TaskQueue ${name}/workflows has 1 unread canvas`);
    expect(refused.code).toBe(1);
    await kubectlOf(cluster)(['delete', 'backlog', 'workflows', '-n', name]);
    expect(await leave()).toMatchObject({ code: 0 });
    expect(await backlog('work')).toMatchObject({ scheduled: 0 });
    await expect.poll(() => client.get('test:calls'), within).toBe('4');
    const strict = `arpeggio_celery.install(app, fallback=False)\n${sendChain}`;
    await expect(python(strict)).rejects.toThrow(/UnsupportedCanvas: `kubectl arpeggio leave` has closed/);
    expect(await leave('--undo')).toMatchObject({ code: 0 });
  });
}, 240_000);

test("a client raises an error if the operator's queue is deleted while it sends a canvas, and sends its next canvas through plain Celery", async () => {
  const output = await (labs[1] as Lab).python('send_during_deletion(arpeggio_celery)');
  expect(output.split('\n')).toEqual([expect.stringMatching(/^the queue doomed was deleted while/), 'None 3']);
});

test('after `kubectl arpeggio leave` hands busy queues back to Celery, a plain Celery worker runs each remaining task once', async () => {
  operator ??= await startTestOperator(cluster.chart);
  await expect.poll(() => rabbit.manage('GET', '/queues/VHOST/workflows'), within).toBeDefined();
  const loads: Promise<unknown>[] = [];
  const wasNative = ({ client }: Lab, index: number) => client.lindex('test:native', index);
  onTestFinished(async () => {
    await onBoth(({ client }) => client.mset('test:stop', 1, 'test:gate', 1));
    await Promise.allSettled(loads);
  });
  await onBoth(async (lab) => {
    const { name, client, python, backlog, leave } = lab;
    const keys = brokerKeysOf(lab.servers.connection);
    const hasRule = async () => keys.hexists((await keys.keys('arp:traffic:direct:*'))[0] ?? '', 'rule');
    await expect.poll(hasRule, within).toBe(1);
    await expect.poll(() => backlog('keyed'), within).toMatchObject({ parked: 0 });
    const gatedRun = await python(
      `${sendKeyed}\nresult = (gated.s() | add.s(1))()\nexpect_three(result, 1)\nprint(arpeggio_celery.workflow_name(result))`,
    );
    loads.push(python('send_until_stopped(arpeggio_celery)'));
    await expect.poll(() => wasNative(lab, 3), within).toBe('false');
    expect(await backlog('keyed')).toMatchObject({ parked: expect.toBeOneOf([3, 4]) as number });

    const refused = await leave('--timeout=1s');
    expect(refused.stderr).toContain(`run ${name}/${gatedRun} has not ended`);
    expect(refused.code).toBe(1);
    await expect.poll(() => wasNative(lab, -1), within).toBe('true');

    await client.set('test:gate', 1);
    const left = await leave();
    expect(left).toMatchObject({ code: 0, stdout: expect.stringContaining(`WorkerPool ${name}/cpu`) as string });
  });
  await stopOperator();
  await onBoth(async (lab) => {
    await lab.pod.stop(60_000);
    const worker = await startCeleryWorker({ ...lab.servers, queues: ['work', 'keyed'], pool: 'threads' });
    onTestFinished(() => worker.stop(0));
    await expect.poll(() => wasNative(lab, -1), within).toBe('true');
    await lab.client.set('test:stop', 1);
  });
  await Promise.all(loads);
  await onBoth(async ({ client, servers }) => {
    const ids = await client.lrange('test:sent', 0, -1);
    const unfinished = async () => {
      const metas = await resultKeysOf(servers.connection).mget(ids.map((id) => `celery-task-meta-${id}`));
      return ids.filter((_id, at) => (JSON.parse(metas[at] ?? '{}') as { result?: unknown }).result !== 3);
    };
    await expect.poll(unfinished, within).toEqual([]);
    expect(await client.get('test:calls')).toBe(await client.get('test:expected'));
  });
}, 240_000);

test('while no operator runs, handing a queue back to plain Celery reports how many dead workers still hold unacknowledged messages', async () => {
  await onBoth(async ({ name, servers, client, python, patchBacklog }) => {
    await client.del('test:gate');
    const [pod] = await Promise.all([
      startLaunched({ ...servers, podUid: `${name}-dies`, queues: ['keyed'], pool: 'threads' }),
      python("gated.apply_async(queue='keyed')"),
    ]);
    onTestFinished(() => pod.stop(0));
    await expect.poll(() => brokerKeysOf(servers.connection).keys(`*unacked:*${name}-dies*`), within).not.toEqual([]);
    expect(await patchBacklog('keyed')).toMatchObject({ deadWorkers: 0 });
    pod.child.kill('SIGKILL');
    await pod.stop(0);
    // Its lease expires.
    await brokerKeysOf(servers.connection).del(await brokerKeysOf(servers.connection).keys(`*arp:w:${name}-dies*`));
    expect(await patchBacklog('keyed')).toMatchObject({ deadWorkers: 1 });
  });
});
