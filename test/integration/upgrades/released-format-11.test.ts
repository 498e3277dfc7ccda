/** This operator and these workers take over all that format 11 added. `test/released/format-11-stages.ts` describes it. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace, pathOf } from '../../released/connections.ts';
import { callIdsOf, maxKept, sendFickle } from '../../released/failing-release-stages.ts';
import * as format11 from '../../released/format-11-stages.ts';
import { serveImage } from '../../released/format-9-stages.ts';
import { loadConnections, type LoadedConnections } from '../../released/load-connections.ts';
import { lastRelease } from '../../released/releases.ts';
import { allShown, listedByDataApi, shownObject, type AllShown, type Shown } from '../../released/shown-by-data-api.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startLaunched, type LaunchedCelery } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 250 };
const { judged, pending } = format11.failingPools;

describe.each(testedRecordings(11))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  let lab: ConnectionLab;
  let loaded: LoadedConnections;
  let operator: RunningOperator;
  let dataApi: RunningDataApi;
  let celery: LaunchedCelery;
  let shownAtFirst: AllShown;

  beforeAll(async () => {
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    loaded = await loadConnections(lab, `${commit}/format-11`);
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.18');
    shownAtFirst = await allShown(lab, format11.shownPaths);
    operator = await startTestOperator(lab.chart);
    // An upgrade replaces a pool's launcher, but not the `arpeggio_celery` of its image.
    const options = await format11.celeryWorker(lab, lastRelease.commit);
    const tasks = join(import.meta.dirname, '..', 'array-tasks');
    [celery] = await Promise.all([
      startLaunched({ ...options, podUid: 'new-python', queues: ['python-later', 'inline', 'batched'] }),
      lab.serve('volume', 'typescript-later', 'new-typescript', { tasks }),
    ]);
  }, 600_000);

  afterAll(async () => {
    await Promise.all([operator.stop(), dataApi.stop(), celery.stop(0)]);
    await lab.stop();
  });

  const poolOf = (name: string) => lab.cluster.api.expect('GET', pathOf('WorkerPool', name)) as Promise<WorkerPool>;
  const idsIn = (letters: readonly Shown[] = [], pool: string): readonly string[] =>
    letters.flatMap(({ queue, taskId }) => (queue === pool ? [String(taskId)] : [])).toSorted();

  test.each(format11.places)(
    'a Celery step gets the array, tensor, frame and integer keys that were %s',
    async (place) => {
      expect((await lab.untilState(`${place}-python`, 'Succeeded')).result).toEqual({
        "'array'": 'int16 [[1, 2], [3, 4]]',
        "'tensor'": 'torch.bfloat16 [0.0, 1.0]',
        "'frame'": "frame {'score': [0.5, 1.5]}",
        "'state'": { 7: 'torch.float32 [0.0]' },
      });
    },
  );

  test.each(format11.places)('a TypeScript step gets typed arrays for the values that were %s', async (place) => {
    const frame: unknown = expect.stringMatching(/^bytes ffffffff.+ffffffff00000000$/);
    expect((await lab.untilState(`${place}-typescript`, 'Succeeded')).result).toEqual([
      { array: ['int16 [1,2]', 'int16 [3,4]'], tensor: 'float32 [0,1]', frame, state: { 7: 'float32 [0]' } },
    ]);
  });

  test("a new run gets the cached rows of a map's batches", async () => {
    const status = await lab.space.run('embedded-again', {
      chain: [{ map: format11.cachedMap }, format11.readers.python],
    });
    const result = ['float32 [1.0, 1.5]', 'float32 [2.0, 2.5]', 'float32 [3.0, 3.5]'];
    expect(status).toMatchObject({ result, cached: 2 });
  });

  test('a new run gets the cached result of a pool whose ConfigMap is unchanged', async () => {
    // Loading has created the ConfigMap after the pool's pod, and the cache is not used while such a pod runs.
    await kubectlOf(lab.cluster)(['-n', namespace, 'delete', 'pods', '-l', 'arpeggio.dev/pool=configured']);
    const worker = await serveImage(lab, 'configured', 'shop:1', { mayBeReplaced: true });
    onTestFinished(() => worker.stop('SIGTERM').then(() => undefined));
    lab.open('configured');
    expect(await lab.space.run('configured-again', format11.configuredStep)).toMatchObject({ cached: 1 });
    expect(lab.calls('configured')).toEqual([]);
  });

  test('a pool without workers keeps its batch size and its list of replaced processes', async () => {
    const { replacedProcesses } = loaded.objectOf('WorkerPool', 'python').status!;
    expect(replacedProcesses).toMatchObject([{ task: 'break_context', count: 1 }]);
    await lab.change('WorkerPool', 'python', { preference: 1 });
    const observedGeneration = (await poolOf('python')).metadata.generation;
    const status = { observedGeneration, replacedProcesses, lastDecision: { inputs: { batchSize: 4 } } };
    await expect.poll(() => poolOf('python'), patiently).toMatchObject({ status });
  });

  test('each call of a batch whose worker was killed gets its own result', async () => {
    const keys = format11.batchedIds.map((id) => `celery-task-meta-${id}`);
    const results = async () => {
      const texts = (await callRedis(lab.connections.volume.results, 'MGET', ...keys)) as (string | null)[];
      return texts.map((text) => (JSON.parse(text ?? '{}') as Shown)['result']);
    };
    await expect.poll(results, patiently).toEqual([0, 2, 4, 6]);
  });

  describe('the calls of a failing release', () => {
    test('stay dead letters, with the count of those that were not kept, and run once when they are sent again', async () => {
      const { pool, connection } = judged;
      const ids = idsIn(loaded.shown['deadletters'], pool);
      expect(ids).toHaveLength(maxKept);
      expect(idsIn(shownAtFirst['deadletters'], pool)).toEqual(ids);
      expect(await shownObject(lab, `backlogs/${pool}`)).toMatchObject({ notKept: format11.notKept });
      lab.open(pool);
      await lab.serve(connection, pool, `new-${pool}`);
      await kubectlOf(lab.cluster)(['-n', namespace, 'label', 'deadletters', '-l', `queue=${pool}`, 'send=again']);
      await expect.poll(() => lab.calls(pool).toSorted(), patiently).toEqual(ids);
    });

    test('that failed before a verdict become dead letters with it', async () => {
      const { pool } = pending;
      expect(idsIn(loaded.shown['deadletters'], pool)).toEqual([]);
      const worker = await serveImage(lab, pool, 'shop:2', { ...pending, mayBeReplaced: true });
      onTestFinished(() => worker.stop('SIGTERM').then(() => undefined));
      await sendFickle(lab, pending, 'closed', ['a', 'b', 'c', 'd', 'e']);
      const letters = async () => idsIn(await listedByDataApi(lab, 'deadletters'), pool);
      await expect.poll(letters, patiently).toHaveLength(maxKept);
      expect(callIdsOf(pending)).toEqual(expect.arrayContaining([...(await letters())]));
    });
  });
});
