import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython } from '../../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

/** What Celery users bring along from elsewhere, and what happens to every worker: its connection breaks. */

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const pods: BoundProcess[] = [];
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 90_000, interval: 20 });

beforeEach(() => server.client().flushall());
afterEach(async () => {
  await Promise.all(pods.splice(0).map((pod) => pod.stop(0)));
});

/** Starts a pod whose app has these settings. */
async function start(settings: object, options: Partial<LaunchOptions> = {}): Promise<BoundProcess> {
  const env = { OWN_SETTINGS: JSON.stringify(settings) };
  const pod = await startLaunched({ app, connection: server.connection(), podUid: 'pod-a', env, ...options });
  pods.push(pod);
  return pod;
}

async function send(task: string, id: string, connection = server.connection()): Promise<void> {
  const argsText = JSON.stringify(task === 'wait' ? [id] : [1, 2]) as JsonText;
  const draft = { id, task, argsText, kwargsText: '{}' as JsonText, queue: 'celery', deliveryTag: `tag-${id}` };
  await brokerKeysOf(connection).lpush('celery', encodeTaskMessage(draft));
}

/** Resolves when the worker is connected again. */
async function breakConnections(): Promise<void> {
  const client = server.client();
  await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
  await client.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
  await until(async () => expect(await client.call('CLIENT', 'LIST', 'TYPE', 'pubsub')).not.toBe(''));
}

test('a running task survives a lost connection, although the app is set to cancel tasks on connection loss', async () => {
  const client = server.client();
  const pod = await start({ worker_cancel_long_running_tasks_on_connection_loss: true });
  await send('wait', 'one');
  await until(async () => expect(await client.lrange('begun', 0, -1)).toEqual(['one']));
  await breakConnections();
  await client.set('open', '1');
  await until(async () =>
    expect(await server.resultKeys().get('celery-task-meta-one'), pod.output()).toContain('SUCCESS'),
  );
});

test('a Celery worker started with `--without-heartbeat` still reports to the operator that it is alive', async () => {
  await start({}, { args: ['--without-heartbeat'] });
  await server.brokerKeys().del('arp:w:pod-a.1');
  await until(async () => expect(await server.brokerKeys().exists('arp:w:pod-a.1')).toBe(1));
});

test("the Redis key prefix in the connection Secret, even an empty one, overrides the app's `global_keyprefix`, and the worker logs this", async () => {
  const own = { global_keyprefix: 'mine:' };
  const connection = { ...server.connection(), keyPrefix: '', resultKeyPrefix: '' };
  const pod = await start({ broker_transport_options: own, result_backend_transport_options: own }, { connection });
  await send('add', 'one', connection);
  await until(async () => expect(await resultKeysOf(connection).get('celery-task-meta-one')).toContain('SUCCESS'));
  for (const keys of [brokerKeysOf(connection), resultKeysOf(connection)])
    expect(await keys.keys('mine:*')).toEqual([]);
  expect(pod.output()).toContain(
    "broker_transport_options sets global_keyprefix to 'mine:', but the worker uses the connection's prefix ''",
  );
});

/** The shortest time between the ends of two of ten tasks. The first one also waits for the worker to come back. */
const tenTasks = `
import time
app.conf.update(broker_read_url=None, broker_write_url=None)
app.send_task('add', [1, 2]).get(timeout=60)
ends = []
for each in [app.send_task('add', [1, n]) for n in range(10)]:
    each.get(timeout=60)
    ends.append(time.time())
print(min(later - earlier for earlier, later in zip(ends, ends[1:])))`;

test('after reconnecting to the broker, a Celery worker runs consecutive tasks without idling between them', async () => {
  const release = '5.6.3';
  const pod = await start({}, { release, pool: 'threads' });
  await breakConnections();
  // With a pause after each task it would be a second or more. A busy machine may delay some of them, not all.
  expect(
    Number(await runPython({ app, connection: server.connection(), release }, tenTasks)),
    pod.output(),
  ).toBeLessThan(0.9);
});
