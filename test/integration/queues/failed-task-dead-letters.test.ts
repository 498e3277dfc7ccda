import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { showDeadLetter } from '#core/queues/contents/show-dead-letter.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { contentsOnRabbit } from '#io/brokers/rabbitmq/rabbit-contents.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { readBrokerDepths } from '#io/brokers/redis/depths/read-depths.ts';
import { writeRules } from '#io/brokers/redis/write-rules.ts';
import { forRelease, runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = join(import.meta.dirname, '../celery/failing.py');
const server = redisFixture();
const rabbit = rabbitFixture();
const patient = { timeout: 90_000 };
const endings: (() => unknown)[] = [];

afterEach(async () => {
  for (const end of endings.splice(0).reverse()) await end();
});

type Runtime = 'Celery 5.7' | 'Celery 5.2' | 'TypeScript';

/** A worker of two queues, of which the first keeps its failures. */
async function labOn(runtime: Runtime, isRabbit: boolean) {
  await server.client().flushall();
  const queue = `keeps-${runtime.slice(-3)}`;
  const other = `forgets-${runtime.slice(-3)}`;
  const release = runtime === 'Celery 5.2' ? '5.2.7' : '5.7.0';
  const connection = withBroker(forRelease(release, server.connection()), isRabbit ? rabbit.url : undefined);
  const { client, prefix, db } = brokerOf(connection);
  const keys = new BrokerKeys(prefix);
  const keep = (keptFailures: number) => writeRules({ client, keys }, new Map([[queue, { keptFailures }]]));
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-mended-'));
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  endings.push(
    () => rmSync(folder, { recursive: true }),
    () => transport.close(),
  );
  if (isRabbit) for (const each of [queue, other]) await transport.prepare({ queue: each });
  await keep(10);
  if (runtime === 'TypeScript') {
    const worker = await startWorker({
      connection,
      queues: `${queue},${other}`,
      concurrency: 1,
      tasks: join(import.meta.dirname, 'failing-tasks.ts'),
      env: { MENDED_FILE: join(folder, 'mended') },
    });
    endings.push(() => worker.stop('SIGKILL'));
  } else {
    const pod = await startLaunched({ app, connection, release, podUid: 'pod', queues: [queue, other] });
    endings.push(() => pod.stop(0));
  }
  const books = operatorBrokerOnRedis({ client, db, prefix, openSubscriber: () => client });
  const { dead } = isRabbit
    ? contentsOnRabbit({ transport, redisBroker: books, client, prefix }, queue)
    : books.contentsOf(queue);
  const letters = async () => {
    const found = [];
    for await (const { entry } of dead.read())
      found.push({
        ...showDeadLetter(entry, { namespace: 'shop', queue }, { maxCharacters: 100 }).object,
        mark: entry.mark,
      });
    return found;
  };
  return {
    queue,
    other,
    keep,
    letters,
    python: (source: string) => runPython({ app, connection }, source),
    depths: () => readBrokerDepths(client, prefix, { queues: [queue, other], podUids: [] }),
    resultOf: async (id: string): Promise<unknown> =>
      JSON.parse((await resultKeysOf(connection).get(`celery-task-meta-${id}`)) ?? '{}'),
    mend: () => Promise.all([server.client().set('mended', 1), writeFile(join(folder, 'mended'), '')]),
    sendAgain: async (id: string): Promise<void> => {
      const letter = (await letters()).find(({ taskId }) => taskId === id);
      expect(await dead.sendAgain(letter?.mark ?? '', 0)).toBe(true);
      if (isRabbit) expect(await republishPending({ transport, client, keys })).toBe(1);
    },
  };
}

test.each([
  ['Celery 5.7', 'RabbitMQ'],
  ...inFullRun(['Celery 5.2', 'Redis']),
  ...inFullRun(['TypeScript', 'RabbitMQ']),
  ['TypeScript', 'Redis'],
] as const)(
  "a %s worker on %s dead-letters tasks that failed for good, up to the queue's limit, and runs them when they are sent again",
  async (runtime, broker) => {
    const lab = await labOn(runtime, broker === 'RabbitMQ');
    const { queue, other } = lab;
    await lab.python(`
from kombu import Exchange, Queue
def send(task, id, *args, queue='${queue}', **options): app.send_task(task, args, task_id=id, queue=queue, **options)
send('flaky', 'elsewhere', 'x', queue='${other}')
send('flaky', 'step', 'x', headers={'arpeggio_key': 'uid/0'})
send('shout', 'good', 'x')
send('ignores', 'ignored')
send('shout', 'expired', 'x', expires=-5)
topic = Queue('${queue}', Exchange('${queue}-topic', 'topic'), 'pictures.png')
${broker === 'RabbitMQ' ? 'with app.connection_for_write() as connection: topic.exchange(connection).declare(); topic(connection).queue_bind()' : ''}
send('rejects', 'rejected', queue=${broker === 'RabbitMQ' ? 'topic' : `'${queue}'`})
send('hangs', 'hung', time_limit=0.2, link_error=app.signature('shout', ['sorry'], immutable=True, queue='${other}'))
(app.signature('flaky', ['ada'], task_id='first', queue='${queue}') | app.signature('shout', task_id='second', queue='${queue}')).delay()`);
    for (const id of ['elsewhere', 'step', 'first'])
      await expect.poll(() => lab.resultOf(id), patient).toMatchObject({ status: 'FAILURE' });
    const kept = async () => (await lab.letters()).map(({ taskId, count }) => `${taskId} ${count}`).sort();
    await expect.poll(kept, patient).toEqual(['first 1', 'hung 1', 'rejected 1']);
    expect((await lab.letters()).find(({ taskId }) => taskId === 'first')).toMatchObject({
      reason: 'Failed',
      task: 'flaky',
      args: '["ada"]',
      message: expect.stringContaining('ada is broken') as unknown,
    });
    expect((await lab.letters()).filter((letter) => letter.hasRunErrbacks)).toMatchObject([{ taskId: 'hung' }]);
    const { dead, rules } = await lab.depths();
    expect([[...dead], [...rules]]).toEqual([[[queue, 3]], [[queue, { text: '', nextInMs: 0, keptFailures: 10 }]]]);

    await lab.mend();
    await lab.sendAgain('first');
    await expect.poll(() => lab.resultOf('second'), patient).toMatchObject({ result: 'ADA AFTER 0 RETRIES' });

    await lab.keep(1);
    await lab.sendAgain('rejected');
    await expect.poll(kept, patient).toEqual(['rejected 2']);

    await lab.python(`app.send_task('misspelt', task_id='unknown', queue='${queue}')
app.send_task('renamed', task_id='renamed', queue='${other}', countdown=0.2)`);
    await expect.poll(kept, patient).toEqual(['unknown 1']);
    await expect.poll(async () => (await lab.depths()).dead.get(other), patient).toBe(1);
  },
);
