/** This operator and this worker take over all that format 9 added. `test/released/format-9-stages.ts` describes it. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace, pathOf } from '../../released/connections.ts';
import { deploymentsPath, nativeWorker, runningPods } from '../../released/format-9-stages.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import { allShown, withoutFields } from '../../released/shown-by-data-api.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 250 };

/** Fields that depend on the moment of the question, because the pools have pods. */
const passing: Readonly<Record<string, readonly string[]>> = { poolcosts: ['since', 'total', 'unclaimed', 'unknown'] };

describe.each(testedRecordings(9))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let stopLeases: () => Promise<void>;

  const poolOf = (name: string) => lab.cluster.api.expect('GET', pathOf('WorkerPool', name)) as Promise<WorkerPool>;
  const imagesOf = async (pool: string) => (await runningPods(lab, pool)).map(({ spec }) => spec?.containers[0]?.image);

  /** Returns the status that this operator writes for a change that replaces no pod. */
  async function newStatusOf(pool: string): Promise<WorkerPool['status']> {
    await lab.change('WorkerPool', pool, { preference: 1 });
    const observedGeneration = (await poolOf(pool)).metadata.generation;
    await expect.poll(() => poolOf(pool), patiently).toMatchObject({ status: { observedGeneration } });
    return (await poolOf(pool)).status;
  }

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    await lab.worker.stop('SIGKILL');
    loaded = await loadConnections(lab, `${commit}/format-9`);
    stopLeases = fakeWorkerLeases({ api: lab.cluster.api, namespace, except: '' }, brokerOf(lab.connection).client, [
      '',
    ]);
    [operator, dataApi] = await Promise.all([
      startTestOperator(lab.chart),
      startTestDataApi(lab.cluster, '127.7.3.14'),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([operator.stop(), dataApi.stop(), stopLeases()]);
    await lab.stop();
  });

  test.each([
    ['pastworkflows', /"parameters":\{"rate":1,[^]*"result":3/],
    ['pastworkflows', /"state":"Deleted"/],
    ['mapresults/sweep', /accuracy[^]*0\.5/],
    ['poolcosts', /"meanPercent":60/],
  ])('the data API shows the same %s as before, with %s', async (path, pattern) => {
    const recorded = loaded.shown[path] ?? [];
    expect(JSON.stringify(recorded)).toMatch(pattern);
    const shown = async () => (await allShown(lab, [path]))[path];
    await expect.poll(shown).toMatchObject(withoutFields(recorded, passing[path]));
  });

  test.each([
    { pool: 'failing', state: 'Failing', image: 'shop:2' },
    { pool: 'undone', state: 'Undone', image: 'shop:1' },
  ])('a release that was $state stays so, and its pool runs $image until the next release', async (row) => {
    const { pool, state, image } = row;
    const { releaseHealth } = loaded.objectOf('WorkerPool', pool).status!;
    await expect.poll(() => imagesOf(pool), patiently).toEqual([image]);
    expect(await newStatusOf(pool)).toMatchObject({ template: { state }, releaseHealth });
    await expect.poll(() => imagesOf(pool), patiently).toEqual([image]);
    await lab.change('WorkerPool', pool, { image: 'shop:3' });
    const next = { releaseHealth: { image: 'shop:3', previous: { image: 'shop:1' } } };
    await expect.poll(() => poolOf(pool), patiently).toMatchObject({ status: next });
  });

  test('a run that waited for a release runs once that has rolled out', async () => {
    await lab.change('WorkerPool', 'rolling', { schedulerName: null });
    await lab.serve('arpeggio', 'rolling', 'new-rolling');
    const status = await lab.untilState('migration', 'Succeeded');
    expect(status).toMatchObject({ result: 3, releases: [{ pool: 'rolling' }] });
  });

  test('a run sends its next step with floats, and keeps the image and the GPU figures of its first step', async () => {
    const [message = ''] = (await callRedis(lab.redis.url, 'LRANGE', 'later', '0', '-1')) as string[];
    expect(atob((JSON.parse(message) as { body: string }).body)).toMatch(/^\[\[1\.0, ?2\.0\]/);
    await lab.serve('arpeggio', 'later', 'new-later');
    const status = await lab.untilStatus('night-2', ({ cost }) => cost?.settled === true);
    expect(status).toMatchObject({ state: 'Succeeded', result: 3, images: [{ image: 'shop:1' }] });
    expect(status.cost?.steps?.[0]).toMatchObject({ task: 'slow', gpuUse: { meanPercent: 60 } });
  });

  test('a condition reads the preview of a binary result', async () => {
    await lab.serve('volume', 'models', 'new-models');
    await lab.patch('publish', { suspend: false });
    expect(await lab.untilState('publish', 'Succeeded')).toMatchObject({ result: 7 });
  });

  test('a pool keeps following its Deployment', async () => {
    const { workload, template } = loaded.objectOf('WorkerPool', 'follower').status!;
    const sameWorkload = {
      // The operator derived `commandHash` from the Deployment, and no longer needs it.
      ...Object.fromEntries(Object.entries(workload!).filter(([name]) => name !== 'commandHash')),
      changes: workload?.changes?.map((text) =>
        text.replace(/root, because(?! the pool)/, '$& the pool sets spec.celery.app, and'),
      ),
      // Loading gives the Deployment another generation.
      observedGeneration: expect.any(Number) as number,
    };
    expect(await newStatusOf('follower')).toMatchObject({ workload: sameWorkload, template: { hash: template?.hash } });
    const patch = { spec: { template: { spec: { containers: [{ ...nativeWorker, image: 'shop:2' }] } } } };
    await lab.cluster.api.call('PATCH', `${deploymentsPath}/native`, patch, 'application/merge-patch+json');
    await expect.poll(() => imagesOf('follower'), patiently).toEqual(['shop:2']);
  });

  test('a queue that RabbitMQ has lost gets the binding that the last pod reported', async () => {
    await rabbit.manage('DELETE', '/queues/VHOST/images');
    const bindings = () => rabbit.manage('GET', '/exchanges/VHOST/media/bindings/source');
    await expect
      .poll(bindings, patiently)
      .toContainEqual(expect.objectContaining({ destination: 'images', routing_key: 'image.#' }));
  });
});
