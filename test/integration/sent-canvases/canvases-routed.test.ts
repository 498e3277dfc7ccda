import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { forRelease, runPython } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

/** Canvases for a pool without pods. Its pods find no node here, so a test decides when a worker runs for one. */

const app = fileURLToPath(new URL('../celery/routed.py', import.meta.url));
const patiently = { timeout: 90_000, interval: 250 };
const redis = redisFixture();
const rabbit = rabbitFixture();
let cluster: BorrowedCluster;
let operator: RunningOperator;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

interface Pod {
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly spec: { readonly containers: readonly { readonly image: string }[] };
}

describe.each([
  ...inFullRun({ broker: 'Redis', release: '5.2.7', db: 0 }),
  { broker: 'RabbitMQ', release: '5.7.0', db: 1 },
] as const)(
  'routing the tasks of a canvas that a client sends to the operator ($broker, Celery $release)',
  ({ broker, release, db }) => {
    let space: TestNamespace;
    let worker: BoundProcess | undefined;
    const servers = () => ({
      app,
      release,
      connection: withBroker(forRelease(release, redis.connection(db)), db === 0 ? undefined : rabbit.url),
    });
    const python = async (source: string) => runPython(servers(), `from routed import *\nprint(${source})`);
    const listed = async <T>(group: string, plural: string): Promise<readonly T[]> =>
      ((await cluster.api.expect('GET', `${group}/namespaces/${space.name}/${plural}`)) as { items: T[] }).items;
    const events = async () => (await listed<{ message: string }>('/api/v1', 'events')).map(({ message }) => message);
    const specOf = async (id: string) =>
      (await listed<Workflow>('/apis/arpeggio.dev/v1alpha1', 'workflows')).find(
        ({ metadata }) => metadata.name === `canvas-${id}`,
      )?.spec;
    const patchPool = (spec: object) =>
      cluster.api.call(
        'PATCH',
        `/apis/arpeggio.dev/v1alpha1/namespaces/${space.name}/workerpools/cpu`,
        { spec },
        'application/merge-patch+json',
      );

    async function runWorkerOf(image: string, env = {}): Promise<void> {
      const find = async () =>
        (await listed<Pod>('/api/v1', 'pods')).find(({ spec }) => spec.containers[0]?.image === image);
      await expect.poll(find, patiently).toBeDefined();
      const { name = '', uid = '' } = (await find())?.metadata ?? {};
      const own = { ARPEGGIO_POD_NAME: name, ARPEGGIO_POD_NAMESPACE: space.name, ...env };
      worker = await startLaunched({
        ...servers(),
        podUid: uid,
        queues: ['celery', 'heavy'],
        pool: 'threads',
        env: own,
      });
    }

    beforeAll(async () => {
      space = await openTestNamespace(cluster.api, `routed-${db}`, servers().connection);
      await space.create('TaskQueue', 'default', { queueName: 'celery' });
      await space.create('TaskQueue', 'heavy', {});
      await space.create('TaskQueue', 'workflows', { canvases: {} });
      await space.create('WorkerPool', 'cpu', {
        queues: ['default', 'heavy'],
        runtime: 'Celery',
        image: 'routed:1',
        celery: { app: 'routed' },
        nodeSelector: { nowhere: 'yes' },
        autoscaling: { maxReplicas: 1 },
      });
    });
    afterAll(() => worker?.stop());

    test("the first canvas starts a pod, and its tasks go to the queues that the app's router chooses", async () => {
      const id = await python("send('plain', 'by_decorator', 'by_function', 'by_pattern')");
      await expect
        .poll(events, patiently)
        .toContainEqual(expect.stringContaining('until a pod of WorkerPool cpu reports'));
      expect(await specOf(id)).toBeUndefined();
      await runWorkerOf('routed:1');
      expect(await python(`app.AsyncResult('${id}').get(timeout=90)`)).toBe("['celery', 'heavy', 'heavy', 'heavy']");
    });

    test.runIf(broker === 'Redis')(
      "the operator warns if the app routes a task to a queue without a TaskQueue, or if the app's router reads the task's arguments",
      async () => {
        await python("send('receipt', 'by_size')");
        for (const sentence of [
          'the app routes receipt to the queue mail, which has no TaskQueue',
          'by_size may be routed to a different queue than Celery would choose, because the router reads the arguments',
        ])
          await expect.poll(events, patiently).toContainEqual(expect.stringContaining(sentence));
        const pools = async () => JSON.stringify(await listed('/apis/arpeggio.dev/v1alpha1', 'workerpools'));
        await expect.poll(pools, patiently).toContain('the app names the queue mail, which has no TaskQueue');
      },
    );

    test.runIf(broker === 'Redis')(
      "the operator remembers the app's routes when no worker runs and across its own restart, and reads them again for a new image",
      async () => {
        await worker?.stop();
        await operator.stop();
        operator = await startTestOperator(cluster.chart);
        const second = await python("send('by_function', 'plain')");
        const routed = { group: [{ task: 'by_function', queue: 'heavy' }, { task: 'plain' }] };
        await expect.poll(() => specOf(second), patiently).toMatchObject(routed);

        await patchPool({ image: 'routed:2' });
        const images = async () => (await listed<Pod>('/api/v1', 'pods')).map(({ spec }) => spec.containers[0]?.image);
        await expect.poll(images, patiently).toContain('routed:2');
        const third = await python("send('by_function', 'plain')");
        await runWorkerOf('routed:2', { FUNCTION_QUEUE: 'celery' });
        expect(await python(`app.AsyncResult('${third}').get(timeout=90)`)).toBe("['celery', 'celery']");
      },
    );
  },
);
