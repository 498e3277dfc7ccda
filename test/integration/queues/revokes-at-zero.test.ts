/** Revokes that a Celery client sends while no worker is connected, and the first worker that starts after them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openOperatorBroker } from '#io/brokers/open.ts';
import { storeRevokes } from '#operator/maintenance/workers/store-revokes.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { attachedWorkers, startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerAddressOf, brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/revoked_calls.py', import.meta.url).pathname;
const tasks = new URL('../worker/keyed-tasks.ts', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 120_000, interval: 100 };
const CAMPAIGN = 100;

const client = (connection: TestConnection, revokedKey: string, [plain, limited, keyed]: readonly string[]): string => `
import time
from celery import chord
app.conf.broker_write_url = app.conf.broker_read_url = '${connection.broker}'
def call(id, queue, task='first', **options):
    return app.signature(task, ['open', 'tenant'], queue=queue, task_id=id, **options)
import redis
while not redis.Redis.from_url('${brokerAddressOf(connection).url}').exists('${revokedKey}'):
    app.control.revoke('until the operator listens')
    time.sleep(0.05)
campaign = [f'mail-{at}' for at in range(${CAMPAIGN})]
call('plain', '${plain}').delay()
call('stamped', '${plain}').stamp(campaign='spring').delay()
call('tomorrow', '${plain}', countdown=86400).delay()
chord([call('member', '${plain}'), call('live-member', '${plain}')])(call('body', '${plain}'))
call('debounced', '${keyed}', 'last').delay()
for queue in ('${limited}', '${keyed}'):
    for id in campaign: call(f'{queue}-{id}', queue).delay()
    # With the option, RabbitMQ would drop the message itself.
    call(f'{queue}-expired', queue, headers={'expires': '2020-01-01T00:00:00+00:00'}).delay()
    call(f'live-{queue}', queue).delay()
    app.control.revoke([f'{queue}-{id}' for id in campaign])
for id in ('plain', 'tomorrow', 'member'): app.AsyncResult(id).revoke()
app.control.revoke_by_stamped_headers({'campaign': 'spring'})
`;

/** The operator's broker, with the job that stores revokes. `observe` does what the other jobs would. */
async function openOperator(connection: TestConnection, queues: readonly string[]) {
  const settings = parseConnection(connection);
  if (!settings.ok) throw new Error(settings.error.message);
  const { keyPrefix: prefix } = settings.value;
  const books = { ...brokerOf(connection), runId: '', openSubscriber: () => redis.client() };
  const opened = await openOperatorBroker(settings.value, books);
  if (!opened.ok) throw new Error(opened.error.message);
  const { broker } = opened.value;
  const reflectors = { workerPools: { group: () => [] } };
  const bench = jobHarnessOf({ storeRevokes }, { nowMs: Date.now, reflectors });
  const ref = { namespace: 'test', name: 'arpeggio' };
  onTestFinished(async () => {
    bench.close(ref);
    bench.end();
    await broker.close();
  });
  const open = { ref, broker, brokerClient: books.client, settings: settings.value };
  bench.open(open);
  const observe = async () => {
    const reading = await broker.readDepths({ queues, podUids: [] });
    bench.read(ref, reading);
    return reading;
  };
  return { broker, keys: new BrokerKeys(prefix), observe };
}

test.each<readonly [string, string, Partial<LaunchOptions>]>([
  ['Celery', 'Redis', {}],
  ...inFullRun(['Celery', 'RabbitMQ', {}], ['TypeScript', 'Redis', {}]),
  ['TypeScript', 'RabbitMQ', {}],
  ...inFullRun(
    ...['Redis', 'RabbitMQ'].flatMap((broker) => attachedWorkers.map((each) => ['Celery', broker, each] as const)),
  ),
])(
  'a %s worker on %s does not run a task that was revoked earlier, nor count that task against the rate limit (case %#)',
  async (runtime, brokerName, launch) => {
    const connection = withBroker(redis.connection(), brokerName === 'Redis' ? undefined : rabbit.url);
    const { client: brokerClient } = brokerOf(connection);
    await brokerClient.flushall();
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-revokes-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    for (const name of ['open', 'runs', 'signals']) writeFileSync(join(folder, name), '');
    const linesOf = (name: string): string[] => readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1);
    const name = launch.pool ?? runtime;
    const queues = [`plain${name}`, `limited${name}`, `keyed${name}`] as const;
    const [, limited, keyed] = queues;
    const { broker, keys, observe } = await openOperator(connection, queues);
    for (const queue of queues) await broker.prepare?.({ queue });
    const unique = [{ task: 'last', keep: 'Last', debounce: '1h' }] as const;
    const rules = [
      [limited, trafficRulesOf({ rateLimit: '1/h' })],
      [keyed, trafficRulesOf({ perKey: { key: 'args[1]', rateLimit: '1/h' }, unique: [...unique] })],
    ] as const;
    await broker.records.setRules(new Map(rules));
    await observe();

    await runPython({ app, connection: redis.connection() }, client(connection, keys.revoked, queues));
    const parked = () => broker.maintainKeyQueues(keyed).then(() => brokerClient.hlen(`${keys.keyQueues(keyed)}texts`));
    await expect.poll(parked, within).toBe(CAMPAIGN + 3);
    await runPython(
      { app, connection: redis.connection() },
      `app.conf.broker_write_url = '${connection.broker}'\napp.control.revoke('debounced')`,
    );
    await expect.poll(() => brokerClient.zscore(keys.marked, 'debounced'), within).not.toBeNull();

    const env = { ARPEGGIO_TEST_GATES: folder };
    if (runtime === 'Celery') {
      const pod = await startLaunched({ app, connection, podUid: 'pod', queues, env, ...launch });
      onTestFinished(() => pod.stop(0));
    } else {
      const worker = await startWorker({ connection, tasks, queues: queues.join(','), concurrency: 1, env });
      onTestFinished(async () => {
        await worker.stop('SIGKILL');
      });
    }

    const mails = [limited, keyed].flatMap((queue) =>
      Array.from({ length: CAMPAIGN }, (_, at) => `${queue}-mail-${at}`),
    );
    const revoked = ['plain', 'stamped', 'tomorrow', 'member', 'debounced', ...mails];
    const expired = [`${limited}-expired`, `${keyed}-expired`];
    const live = [`live-${keyed}`, `live-${limited}`, 'live-member'];
    const without = async (ids: readonly string[], text: string): Promise<readonly string[]> => {
      const metas = await redis.resultKeys().mget(ids.map((id) => `celery-task-meta-${id}`));
      return ids.filter((_id, at) => metas[at]?.includes(text) !== true);
    };
    await expect.poll(() => without([...revoked, ...expired], 'TaskRevokedError'), within).toEqual([]);
    await expect.poll(() => without(live, 'SUCCESS'), within).toEqual([]);
    await expect.poll(() => without(['body'], 'ChordError'), within).toEqual([]);
    expect(linesOf('runs').toSorted()).toEqual(live);
    const signals = [
      ...revoked.map((id) => `${id} expired=False terminated=False`),
      ...expired.map((id) => `${id} expired=True terminated=False`),
    ];
    await expect
      .poll(() => linesOf('signals').toSorted(), within)
      .toEqual(runtime === 'Celery' ? signals.toSorted() : []);

    // The ids can be used again.
    const stored = () => observe().then(() => brokerClient.zrange(keys.revoked, '0', '-1'));
    await expect.poll(stored, within).toEqual(['until the operator listens', '\n["campaign","spring"]']);
    expect(await brokerClient.exists(keys.marked)).toBe(0);
  },
);
