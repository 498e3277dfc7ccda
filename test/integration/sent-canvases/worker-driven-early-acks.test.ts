// `celery-early-acks.test.ts` has the same deaths for steps that the engine sends.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython } from '../../support/celery/celery.ts';
import { allowDirectSending } from '../../support/celery/worker-driven-pool.ts';
import { withBroker } from '../../support/connection.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { canvasClientIn } from '../../support/runs/canvas-client.ts';
import { borrowCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = join(import.meta.dirname, '../celery/at_most_once.py');
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 120_000 };

test.each([{ broker: 'Redis', db: 0 }, ...inFullRun({ broker: 'RabbitMQ', db: 1 })])(
  'with `task_acks_late = False`, a worker-driven run fails and repeats no step if a process or a worker dies ($broker)',
  { timeout: 300_000 },
  async ({ broker, db }) => {
    const connection = withBroker(redis.connection(db), broker === 'Redis' ? undefined : rabbit.url);
    const cluster = await borrowCluster();
    onTestFinished(() => cluster.stop());
    const operator = await startTestOperator(cluster.chart);
    onTestFinished(() => operator.stop());
    const space = await openTestNamespace(cluster.api, `early-acks-${db}`, connection);
    await space.create('TaskQueue', 'celery', {});
    await space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
    const startPod = async (podUid: string): Promise<void> => {
      const pod = await startLaunched({ app, connection, podUid });
      onTestFinished(() => pod.stop(0));
    };
    await startPod('pod-a');
    await allowDirectSending(space, ['celery'], connection);
    const site = await canvasClientIn({ cluster }, space.name, connection);
    const python = async (source: string): Promise<unknown> =>
      JSON.parse(await runPython({ app, connection, env }, `from at_most_once import *\nimport json\n${source}`));

    for (const victim of ['process', 'worker']) {
      const orders = ['before', 'during', 'after'].map((each) => `${victim} ${each}`);
      const [name, lastId] = (await python(`
import arpeggio_celery
arpeggio_celery.install(app, fallback=False)
before, during, after = ${JSON.stringify(orders)}
result = (pay.si(before) | pay.si(during, '${victim}') | pay.si(after))()
while not notes.exists(f'paid:{during}'):
    time.sleep(0.05)
print(json.dumps([arpeggio_celery.workflow_name(result), result.id]))`)) as [string, string];
      expect(await site.stored.records.read([name])).toMatchObject([{ owner: 'Workers' }]);
      // Celery acknowledges a moment after a task has begun.
      await expect.poll(() => site.brokerKeys.keys('*unacked:*:pod-a.*'), within).toEqual([]);
      await python(`print(notes.rpush('die:${victim} during', ''))`);
      if (victim === 'worker') await startPod('pod-b');

      await expect.poll(async () => (await space.workflowStatus(name)).state, within).toBe('Failed');
      const shown = await python(`
error = app.AsyncResult('${lastId}').get(timeout=60, propagate=False)
print(json.dumps([repr(error), [int(notes.get(f'paid:{each}') or 0) for each in ${JSON.stringify(orders)}]]))`);
      expect(shown).toEqual([expect.stringMatching(/WorkerLost.*it is not run again/), [1, 1, 0]]);
    }
  },
);
