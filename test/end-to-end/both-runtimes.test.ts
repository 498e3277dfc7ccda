import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { plainConnection, type TestConnection } from '../support/connection.ts';
import type { BoundProcess } from '../support/processes/bound-process.ts';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { runPython } from '../support/celery/celery.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startWorker, type WorkerProcess } from '../support/worker-process.ts';

/** The operator's engine, the worker of our image and the pod of a Celery pool, on a real Redis and without Kubernetes. */

const app = new URL('shop.py', import.meta.url).pathname;
const tasks = new URL('../../examples/sum-of-squares/tasks.ts', import.meta.url).pathname;
const python = (task: string, more: object = {}) => ({ task, queue: 'python', ...more });

describe.each([
  { setup: 'two databases, two prefixes and a password', plain: false },
  { setup: 'one database and neither a prefix nor a password', plain: true },
])('a Workflow with both Celery and TypeScript tasks, with $setup', ({ plain }) => {
  const redis = redisFixture(() => ({ plain }));
  let connection: TestConnection;
  let typescript: WorkerProcess;
  let celery: BoundProcess;
  let workflows: CeleryWorkflows;

  beforeAll(async () => {
    connection = plain ? plainConnection(redis.url()) : redis.connection();
    [typescript, celery, workflows] = await Promise.all([
      startWorker({ connection, tasks, queues: 'typescript' }),
      startLaunched({ app, connection, podUid: 'shop', queues: ['python'] }),
      CeleryWorkflows.open(connection, 'typescript'),
    ]);
  });

  afterAll(async () => {
    workflows.close();
    await Promise.all([typescript.stop('SIGTERM'), celery.stop()]);
  });

  test("values pass from Celery to TypeScript and back, and Celery's client reads the result", async () => {
    const steps = [python('up_to', { args: [4] }), { map: { task: 'square' } }, { task: 'total' }, python('receipt')];
    const { state, result, resultId } = await workflows.run({ chain: steps });
    expect([state, JSON.parse(result)]).toEqual(['Succeeded', { total: 30 }]);
    const read = `print(app.AsyncResult('${resultId}').get(timeout=60))`;
    expect(await runPython({ app, connection }, read)).toBe("{'total': 30}");
  });

  test('a chord waits for header tasks on both kinds of worker, and for a task that retries', async () => {
    const header = [python('second_try', { args: [5] }), { task: 'square', args: [3] }];
    expect(await workflows.run({ chord: { header, body: { task: 'total' } } })).toMatchObject({ result: '14' });
  });

  test.each([
    ['Celery', python('refuse'), { task: 'square' }, 'ValueError'],
    ['TypeScript', { task: 'total', args: [null] }, python('receipt'), 'TypeError'],
  ])(
    'a task that fails in %s stops its chain, and the `finally` tasks still run',
    async (runtime, failing, next, type) => {
      const spec = { chain: [failing, next], finally: [python('clean_up', { kwargs: { after: runtime } })] };
      const { state, result, summary } = await workflows.run(spec);
      expect([state, JSON.parse(result)]).toMatchObject(['Failed', { exc_type: type }]);
      expect(summary).toMatchObject({ succeeded: 0, failed: 1 });
      expect(await redis.client().get(`test:cleaned:${runtime}`)).toBe('1');
    },
  );
});
