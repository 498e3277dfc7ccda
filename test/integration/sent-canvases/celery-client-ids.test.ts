import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, test } from 'vitest';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { forRelease, startCeleryWorker, type CeleryRelease } from '../../support/celery/celery.ts';
import { planWithIds } from '../../support/runs/client-ids.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/given_ids.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();

test('a Celery worker outside any WorkerPool runs a canvas with client-chosen task ids, also when the same ids are sent again', async ({
  expect,
}) => {
  const worker = await startCeleryWorker({ app, connection: redis.connection(3), queues: ['celery'] });
  const workflows = await CeleryWorkflows.open(redis.connection(3), 'celery');
  try {
    for (const gate of ['first', 'second']) {
      await workflows.redis.set(`gate:${gate}`, 1);
      const { ended } = await workflows.startPlan(planWithIds({ task: 'at_gate', name: 'same', args: [gate] }));
      expect([(await ended).result, await workflows.redis.lrange(`calls:${gate}`, 0, -1)]).toEqual([
        `"${gate}"`,
        ['same'],
      ]);
    }
  } finally {
    workflows.close();
    await worker.stop();
  }
});

describe.each<{ release: CeleryRelease; broker: string; db: number }>([
  { release: '5.2.7', broker: 'Redis', db: 1 },
  { release: '5.7.0', broker: 'RabbitMQ', db: 2 },
])('task ids that a client chose for the tasks of a canvas (Celery $release, $broker)', ({ release, broker, db }) => {
  let pod: BoundProcess;
  let workflows: CeleryWorkflows;
  const connection = () =>
    withBroker(forRelease(release, redis.connection(db)), broker === 'Redis' ? undefined : rabbit.url);
  const open = () => CeleryWorkflows.open(connection(), 'celery');
  const callsOf = (gate: string): Promise<string[]> => workflows.redis.lrange(`calls:${gate}`, 0, -1);
  const storedUnder = async (id: string): Promise<unknown> =>
    JSON.parse((await workflows.resultKeys.get(`celery-task-meta-${id}`)) ?? 'null');

  beforeAll(async () => {
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    if (broker !== 'Redis') await transport.prepare({ queue: 'celery' });
    await transport.close();
    const servers = { app, connection: connection() };
    pod = await startLaunched({ ...servers, release, podUid: 'pod-a', concurrency: 2 });
    workflows = await open();
  });

  afterAll(async () => {
    workflows.close();
    await pod.stop(0);
  });

  test('may be any text, also when the canvas is sent twice', async ({ expect }) => {
    const plan = planWithIds(
      { group: ['a', 'b'].map((name) => ({ task: 'own_id', name })) },
      (name) => `é "${name}" *`,
    );
    for (let times = 0; times < 2; times += 1) {
      const { result } = await (await workflows.startPlan(plan)).ended;
      expect(JSON.parse(result)).toEqual(['é "a" *', 'é "b" *']);
    }
    expect(await storedUnder('é "a" *')).toMatchObject({ status: 'SUCCESS', result: 'é "a" *' });
  });

  test.for(['ignore', 'retry_then_ignore'])(
    'get the state FAILURE when the task raises Ignore and so stores no result (%s)',
    async (task, { expect }) => {
      const { summary } = await (await workflows.startPlan(planWithIds({ task, name: task }))).ended;
      expect(summary.why).toMatchObject({
        taskId: task,
        message: expect.stringContaining('the task raised Ignore') as string,
      });
      expect(await storedUnder(task)).toMatchObject({ status: 'FAILURE', result: { exc_type: 'NoResult' } });
    },
  );

  test('get the result of the last replacement task after `self.replace()`, and the Workflow waits for that task', async ({
    expect,
  }) => {
    const { ended, driver } = await workflows.startPlan(planWithIds({ task: 'replaced', name: 'r', args: ['r'] }));
    await expect
      .poll(() => slotStateAt(driver.run.view.state.slots, driver.run.plan.names.get('r') ?? 0))
      .toBe('Running');
    await workflows.redis.set('gate:r', 1);
    expect((await ended).result).toBe('"r"');
  });

  test('get the state REVOKED when the Workflow is cancelled, whether their task is running or not yet sent', async ({
    expect,
  }) => {
    const spec = {
      chain: [
        { task: 'at_gate', name: 'c', args: ['c'] },
        { task: 'own_id', name: 'd' },
      ],
    };
    const { ended, configure } = await workflows.startPlan(planWithIds(spec, (name) => `é${name}`));
    await expect.poll(() => callsOf('c')).toEqual(['éc']);
    configure({ cancel: true });
    expect((await ended).summary).toMatchObject({ notStopped: [] });
    expect([await storedUnder('éc'), await storedUnder('éd')]).toMatchObject([
      { status: 'REVOKED' },
      { status: 'REVOKED' },
    ]);
  });

  test('can have their results deleted by the client while no operator runs, and the Workflow still gets its result', async ({
    expect,
  }) => {
    const plan = planWithIds({ task: 'at_gate', name: 'f', args: ['f'] });
    const uid = randomUUID();
    (await workflows.startPlan(plan, uid)).ended.catch(() => undefined);
    await expect.poll(() => callsOf('f')).toEqual(['f']);
    workflows.close();
    workflows = await open();
    await workflows.redis.set('gate:f', 1);
    await expect.poll(() => workflows.resultKeys.del('celery-task-meta-f')).toBe(1);
    const { result } = await (await workflows.startPlan(plan, uid)).ended;
    expect([result, await callsOf('f')]).toEqual(['"f"', ['f']]);
  });
});
