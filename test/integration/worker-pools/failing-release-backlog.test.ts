// A release that fails a backlog, with a real operator, data API and plugin. Each simulated pod gets a real worker.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { V1Pod } from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import { encodeSignature, signature } from '#core/celery/signature.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withBroker } from '../../support/connection.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { runPod } from './broken-pod-lab.ts';

const server = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 600_000, interval: 1_000 };
const concurrency = 8;
let cluster: BorrowedCluster;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let plugin: Plugin;
let labs = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  dataApi = await startTestDataApi(cluster, '127.7.1.41');
  plugin = pluginOf(cluster, await buildPlugin());
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await cluster.stop();
});

/** A namespace whose TaskQueue and WorkerPool have its name. */
async function openLab(runtime: 'prefork' | 'TypeScript', isRabbit: boolean, queueSpec: object) {
  const { api } = cluster;
  const name = `backlog-${++labs}`;
  const connection = withBroker(server.connection(labs), isRabbit ? rabbit.url : undefined);
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-releases-'));
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  onTestFinished(() => transport.close().then(() => rmSync(folder, { recursive: true })));
  const space = await openTestNamespace(api, name, connection);
  await space.create('TaskQueue', name, queueSpec);
  const celery = runtime === 'TypeScript' ? {} : { runtime: 'Celery', celery: { app: 'device' } };
  await space.create('WorkerPool', name, { queues: [name], image: 'shop:1', replicas: 1, concurrency, ...celery });
  await untilCondition(api, { kind: 'TaskQueue', namespace: name, name, reason: 'Ready' });
  const pods = async () => ((await api.expect('GET', `/api/v1/namespaces/${name}/pods`)) as { items: V1Pod[] }).items;
  const messageOf = (task: string, id: string, errbacks: readonly string[]) => {
    const args = { argsText: '[""]' as JsonText, kwargsText: '{}' as JsonText };
    const signatures = errbacks.map((errback) => encodeSignature(signature(errback, { ...args, immutable: true })));
    const call = { ...args, embed: { ...emptyEmbed, errbacks: signatures } };
    return { queue: name, priority: 0, text: encodeTaskMessage({ ...call, id, task, queue: name, deliveryTag: id }) };
  };
  return {
    arpeggio: async (...words: string[]) => (await plugin(...words, '-n', name)).stdout,
    name,
    pool: async () => ((await readObject(api, 'WorkerPool', name, name)) as unknown as WorkerPool).status,
    queue: async () => ((await readObject(api, 'TaskQueue', name, name)) as unknown as TaskQueue).status,
    /** Rolls out an image, and starts the worker of its pod. */
    release: async (image: string, { isBroken = false } = {}) => {
      await api.call(
        'PATCH',
        objectPath('WorkerPool', name, name),
        { spec: { image } },
        'application/merge-patch+json',
      );
      await expect.poll(pods, patiently).toMatchObject([{ spec: { containers: [{ image }] } }]);
      const { name: pod = '', uid = '' } = (await pods())[0]!.metadata!;
      if (isBroken) writeFileSync(join(folder, pod), '');
      const options = { name, connection, runtime, taskSeconds: 0, concurrency };
      const worker = await runPod({ name: pod, uid }, join(folder, pod), options);
      onTestFinished(() => worker.stop());
      return worker;
    },
    send: async (task: string, count: number, label = task, errbacks: string[] = []): Promise<string[]> => {
      const ids = Array.from({ length: count }, (_, at) => `${label}-${at}`);
      const messages = ids.map((id) => messageOf(task, id, errbacks));
      await (isRabbit
        ? transport.publish(messages)
        : brokerKeysOf(connection).lpush(name, ...messages.map((each) => each.text)));
      return ids;
    },
    successesOf: async (ids: readonly string[]): Promise<number> => {
      const results = await resultKeysOf(connection).mget(ids.map((id) => `celery-task-meta-${id}`));
      return results.filter((text) => text?.includes('SUCCESS')).length;
    },
  };
}

test.each([
  { runtime: 'TypeScript', broker: 'RabbitMQ', calls: 300, maxKept: 100 },
  { runtime: 'prefork', broker: 'Redis', calls: 300, maxKept: 100 },
  ...inFullRun({ runtime: 'TypeScript', broker: 'Redis', calls: 20_000, maxKept: undefined }),
  ...inFullRun({ runtime: 'prefork', broker: 'RabbitMQ', calls: 20_000, maxKept: undefined }),
] as const)(
  'a failing release of a $runtime pool on $broker delays none of $calls waiting calls, keeps as many as it may, and counts the rest',
  { timeout: 1_800_000 },
  async ({ runtime, broker, calls, maxKept }) => {
    const lab = await openLab(runtime, broker === 'RabbitMQ', maxKept ? { deadLetters: { maxKept } } : {});
    const first = await lab.release('shop:1');
    await lab.send('score', 20, 'before');
    await expect.poll(lab.pool, patiently).toHaveProperty('releaseHealth.workingSince');
    await expect.poll(lab.queue, patiently).toMatchObject({ waiting: 0, inFlight: 0 });
    await first.stop();

    const [withErrback = ''] = await lab.send('score', 1, 'refunded', ['convert']);
    const backlog = await lab.send('score', calls - 1);
    const others = await lab.send('convert', 3);
    const broken = await lab.release('shop:2', { isBroken: true });
    await expect.poll(() => lab.successesOf(others), patiently).toBe(3);
    await expect.poll(broken.failures, patiently).toBe(calls);
    const kept = maxKept ?? 10_000;
    await expect.poll(lab.queue, patiently).toMatchObject({ dead: kept, scheduled: 0, waiting: 0, inFlight: 0 });
    const { verdict, release } = { ...(await lab.pool())?.releaseHealth };
    const command = `dead send --release ${release}`;
    expect(verdict).toBe('Failing');
    const why = await lab.arpeggio('why', `pool/${lab.name}`);
    expect(why).toContain(`Try: kubectl arpeggio ${command} -n ${lab.name}`);
    expect(why).toContain(`${calls - kept} of the calls that a release has failed`);
    await broken.stop();

    await lab.release('shop:3');
    expect(await lab.arpeggio('why', `queue/${lab.name}`)).toContain(command);
    await lab.arpeggio(...command.split(' '));
    // Reading all results for each poll would take more CPU time than the tasks.
    await expect.poll(lab.queue, patiently).toMatchObject({ dead: 1, waiting: 0, inFlight: 0 });
    await expect.poll(() => lab.successesOf(backlog), patiently).toBe(kept - 1);
    expect(await lab.arpeggio('dead', 'list', '-o', 'wide')).toContain(withErrback);
    await lab.arpeggio(...command.split(' '), '--force');
    await expect.poll(() => lab.successesOf([withErrback]), patiently).toBe(1);
  },
);
