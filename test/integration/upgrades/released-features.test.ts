import type { V1Deployment, V1PodTemplateSpec } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { podOf, startContainer, type Pod } from '../../released/celery-container.ts';
import { databases } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import {
  canvasIds,
  celeryConnections,
  openFeatureLab,
  type CeleryConnection,
  type FeatureLab,
} from '../../released/feature-lab.ts';
import { loadFeatures, type LoadedFeatures } from '../../released/load-features.ts';
import { runSql } from '../../released/postgres-text.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { shownByDataApi } from '../../released/shown-by-data-api.ts';
import { readValues } from '../../released/value-files.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { expireResults } from '../../support/runs/expire-results.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { redisClient } from '../../support/runs/run-stores.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

/**
 * This operator takes over all that a released one left behind, while Celery pods with the released launcher are busy.
 * `test/released/feature-stages.ts` describes the recorded state.
 */

const patiently = { timeout: 120_000, interval: 250 };

/** The recorder replaces the host name in a message, which changes its size. */
const withAnySize = (letter: object): object => ({ ...letter, bytes: expect.any(Number) as unknown });

describe.each(testedRecordings(2))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: FeatureLab;
  let loaded: LoadedFeatures;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let shownAtFirst: LoadedFeatures['shown'];
  const pools = new Map<CeleryConnection, { template: V1PodTemplateSpec; pod: Pod; container: BoundProcess }>();

  beforeAll(async () => {
    lab = await openFeatureLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    loaded = await loadFeatures(lab, commit);
    for (const name of celeryConnections) {
      const pod = await podOf(lab.cluster.api, name);
      const container = await startContainer(pod, lab.connections[name], lab.cluster.api);
      pools.set(name, { template: await templateOf(name), pod, container });
    }
    // Without PostgreSQL, and before any other run ends.
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.1');
    shownAtFirst = {
      deadletters: await shownByDataApi(lab, 'deadletters'),
      pastworkflows: await shownByDataApi(lab, 'pastworkflows'),
    };
    for (const name of celeryConnections)
      await until(`pool ${name} is busy`, patiently.timeout, async () => (await begun(name)).includes('busy'));
    await Promise.all([
      lab.serve('arpeggio', 'default,mail,paused,narrow,rated', 'new-pod-1'),
      // The task of a dead worker runs alone, so it fills a whole worker.
      lab.serve('arpeggio', 'default,mail,paused,narrow,rated', 'new-pod-5'),
      lab.serve('bucket', 'bucket,bucket-unserved', 'new-pod-2'),
      lab.serve('volume', 'volume,volume-unserved', 'new-pod-3'),
      lab.serve('rabbit', 'amqp,amqp-full,quorum', 'new-pod-4'),
    ]);
    operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_HISTORY_POSTGRES: lab.postgresUrl } });
  }, 600_000);

  afterAll(async () => {
    await Promise.all([
      dataApi.stop(),
      operator.stop(),
      ...[...pools.values()].map(({ container }) => container.stop(0)),
    ]);
    await lab.stop();
  });

  const inRedis = (name: CeleryConnection, command: string, ...words: string[]): Promise<unknown> =>
    callRedis(lab.connections[name].results, command, ...words);
  /** The names with which Celery workers began the task `wait`, also before the recording. */
  const begun = (name: CeleryConnection) => inRedis(name, 'LRANGE', 'begun', '0', '-1') as Promise<string[]>;
  const deploymentOf = (name: string) =>
    lab.cluster.api.expect('GET', `/apis/apps/v1/namespaces/${namespace}/deployments/${name}`) as Promise<V1Deployment>;
  const templateOf = async (name: string): Promise<V1PodTemplateSpec> => (await deploymentOf(name)).spec!.template;

  async function resultOf(workflow: string): Promise<unknown> {
    const status = await lab.untilStatus(workflow, ({ finishedAt }) => finishedAt !== undefined, 120_000);
    expect(status).toMatchObject({ state: 'Succeeded', failed: 0 });
    expect(status).not.toHaveProperty('lost');
    return status.result;
  }

  describe('dead-lettered messages', () => {
    test('show the same details as before', () => {
      expect(loaded.shown.deadletters).toHaveLength(3);
      expect(shownAtFirst.deadletters).toMatchObject(loaded.shown.deadletters.map(withAnySize));
    });

    test('can be sent again, under the task id that their client waits for', async () => {
      lab.open('poison');
      await kubectlOf(lab.cluster)(['-n', namespace, 'label', 'deadletters', '-l', 'task=gate', 'send=again']);
      const stored = () => callRedis(lab.redis.url, 'GET', 'celery-task-meta-poison');
      await expect.poll(stored, patiently).toContain('"SUCCESS"');
      expect(lab.calls('poison')).toEqual(['poison']);
    });
  });

  describe('queues that were paused, rate-limited or concurrency-limited before the upgrade', () => {
    test('keep holding tasks back until the pause or limit is removed', async () => {
      await expect.poll(() => [...lab.calls('narrow-1'), ...lab.calls('narrow-2')], patiently).not.toEqual([]);
      // The free worker looks at all its queues for each of these tasks.
      await lab.space.run('passing', { chain: [1, 2, 3].map((each) => ({ task: 'add', args: [each] })) });
      expect([...lab.calls('narrow-1'), ...lab.calls('narrow-2')]).toHaveLength(1);
      expect([...lab.calls('paused'), ...lab.calls('rated-2')]).toEqual([]);
      await lab.change('TaskQueue', 'paused', { paused: false });
      await lab.change('TaskQueue', 'rated', { rateLimit: null });
      const names = ['narrow-1', 'narrow-2', 'paused', 'rated-2'];
      for (const name of names) lab.open(name);
      expect(await Promise.all(names.map(resultOf))).toEqual(names);
      expect(names.map((name) => lab.calls(name).length)).toEqual([1, 1, 1, 1]);
    });
  });

  describe('large arguments and results stored outside Redis', () => {
    test.each(['bucket', 'volume'] as const)(
      'are still read from the %s by the tasks that need them, and are deleted with their Workflow',
      async (place) => {
        expect(await resultOf(place)).toEqual([[[1_100], 1_200]]);
        const stored = async (): Promise<readonly string[]> => Object.keys((await readValues(lab))[place]);
        expect(await stored()).toHaveLength(2);
        const client = redisClient(lab.redis.url, databases[place]);
        await expireResults(client, (await lab.space.workflowStatus(place)).run);
        client.disconnect();
        await lab.delete(place);
        await expect.poll(stored, patiently).toEqual([]);
      },
    );
  });

  describe('on RabbitMQ', () => {
    beforeAll(() => {
      for (const name of ['held', 'waiting', 'quorum', 'outbox', 'cancelled']) lab.open(`amqp-${name}`);
    });

    test.each([
      { name: 'amqp-held', result: ['amqp-held'] },
      { name: 'amqp-waiting', result: 'amqp-waiting' },
      { name: 'amqp-quorum', result: 'amqp-quorum' },
      { name: 'amqp-outbox', result: 'amqp-outbox' },
    ])('the unfinished task of the Workflow $name runs exactly once', async ({ name, result }) => {
      expect(await resultOf(name)).toEqual(result);
      expect(lab.calls(name)).toHaveLength(1);
    });

    test('a queued task that was cancelled before the upgrade does not run, while the task behind it does', () => {
      expect(lab.calls('amqp-waiting')).toHaveLength(1);
      expect(lab.calls('amqp-cancelled')).toEqual([]);
    });
  });

  describe.each(celeryConnections)('a busy Celery worker pod on %s', (name) => {
    const queue = `${name}-tasks`;
    const timesBegun = async (word: string): Promise<number> =>
      (await begun(name)).filter((each) => each.startsWith(word)).length;
    const open = (word: string): Promise<unknown> => inRedis(name, 'SET', `open:${word}`, '1');

    test('keeps its pod template, including the startup script of the older release', async () => {
      const { template, pod } = pools.get(name)!;
      expect(pod.spec.containers[0].command).toEqual(['python', '-c', ...loaded.launcher]);
      // The second pod shows that the operator has applied the Deployment.
      await lab.change('WorkerPool', name, { replicas: 2 });
      await expect.poll(async () => (await deploymentOf(name)).spec?.replicas, patiently).toBe(2);
      expect(await templateOf(name)).toEqual(template);
    });

    test('runs a task that another worker left unacknowledged when it died before the upgrade', async () => {
      // It may wait for the running task, because the task of a dead worker runs alone.
      await open('busy');
      await expect.poll(() => timesBegun('held'), patiently).toBe(2);
      // This task keeps the pool busy during the following tests.
      await lab.space.create('Workflow', `${name}-long`, { task: 'wait', args: ['long'], queue });
      await lab.untilStatus(`${name}-long`, ({ steps = [] }) => ['Queued', 'Running'].includes(steps[0]?.state ?? ''));
      await open('held');
      expect([await resultOf(`${name}-busy`), await resultOf(`${name}-held`)]).toEqual(['busy', 'held!']);
      expect([await timesBegun('busy'), await timesBegun('held')]).toEqual([1, 2]);
      await expect.poll(() => timesBegun('long'), patiently).toBe(1);
    });

    test('runs canvases sent by a Celery client to their end, and the client gets the results', async () => {
      const results = Object.values(canvasIds[name]).map((id) => `app.AsyncResult('${id}').get(timeout=90)`);
      expect(await lab.client(name, `print(${results.join(', ')})`)).toBe('6 6');
    });

    test('runs a new Workflow', async () => {
      const add = (...args: number[]) => ({ task: 'add', args });
      const chord = { header: [add(1, 2), add(3, 4)], body: { task: 'add', args: [[0]] } };
      await lab.space.create('Workflow', `${name}-new`, { chord, defaultQueue: queue });
      expect(await resultOf(`${name}-new`)).toEqual([3, 7, 0]);
    });

    test('runs no more tasks of a queue at once than a `maxInFlight` that is set after the upgrade allows', async () => {
      await lab.change('TaskQueue', `${name}-limited`, { maxInFlight: 2 });
      await lab.client(name, `for i in range(3): app.send_task('wait', [f'limited-{i}'], queue='${name}-limited')`);
      await expect.poll(() => timesBegun('limited'), patiently).toBeGreaterThan(1);
      // The worker has free slots, and looks at both its queues for each of these tasks.
      const chain = [[1, 2], [3], [4]].map((args) => ({ task: 'add', args }));
      expect(await lab.space.run(`${name}-passing`, { chain, defaultQueue: queue })).toMatchObject({ result: 10 });
      expect(await timesBegun('limited')).toBe(2);
      for (const index of [0, 1, 2]) await open(`limited-${index}`);
      await expect.poll(() => timesBegun('limited'), patiently).toBe(3);
    });

    test("has its unacknowledged task counted in the TaskQueue's status by the new operator", async () => {
      const status = async (): Promise<unknown> =>
        ((await lab.cluster.api.expect('GET', objectPath('TaskQueue', namespace, queue))) as { status: unknown })
          .status;
      await expect.poll(status, patiently).toMatchObject({ inFlight: 1 });
    });

    test('runs its task again after its container has died and restarted', async () => {
      const pool = pools.get(name)!;
      expect(await timesBegun('long')).toBe(1);
      await pool.container.stop(0);
      pool.container = await startContainer(pool.pod, lab.connections[name], lab.cluster.api);
      await expect.poll(() => timesBegun('long'), patiently).toBe(2);
      expect(await templateOf(name)).toEqual(pool.template);
    });

    test('is replaced by a pod with the current worker startup script once its pool is idle', async () => {
      await open('long');
      expect(await resultOf(`${name}-long`)).toBe('long');
      const celery = { runtime: 'Celery', image: 'registry.example/shop:1', celery: { app: 'pods' } };
      await lab.space.create('WorkerPool', `${name}-today`, { queues: [queue], ...celery, replicas: 1 });
      const { command, startupProbe } = (await podOf(lab.cluster.api, `${name}-today`)).spec.containers[0];
      expect(command).not.toContain(loaded.launcher[0]);
      const container = async (): Promise<unknown> => (await templateOf(name)).spec?.containers[0];
      await expect.poll(container, patiently).toMatchObject({ command, startupProbe });
    });
  });

  describe('the history records of finished runs', () => {
    test('in Redis show the same details as before', () => {
      const names = ['past-succeeded', 'past-failed', 'past-uncopied'];
      expect(loaded.shown.pastworkflows).toEqual(
        expect.arrayContaining(names.map((workflow): unknown => expect.objectContaining({ workflow }))),
      );
      expect(shownAtFirst.pastworkflows).toMatchObject(loaded.shown.pastworkflows);
    });

    test('in PostgreSQL show the same details as before, including runs that were not yet archived', async () => {
      const uncopied = () => runSql(lab.postgresUrl, "SELECT FROM arpeggio_past_runs WHERE workflow = 'past-uncopied'");
      await expect.poll(uncopied, patiently).toHaveLength(1);
      await callRedis(lab.redis.url, 'DEL', ...((await callRedis(lab.redis.url, 'KEYS', 'arp:past:*')) as string[]));
      await dataApi.stop();
      dataApi = await startTestDataApi(lab.cluster, '127.7.3.1', { historyUrl: lab.postgresUrl });
      const isPast = (run: object): boolean => 'workflow' in run && String(run.workflow).startsWith('past-');
      const shown = async () => (await shownByDataApi(lab, 'pastworkflows')).filter(isPast);
      await expect.poll(shown, patiently).toMatchObject(loaded.shown.pastworkflows.filter(isPast));
    });
  });
});
