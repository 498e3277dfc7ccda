import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { withBroker, withPort } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { attachedWorkers, startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { openTcpSwitch } from '../../support/network/tcp-switch.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture(() => ({ forOldCelery: true }));
const pods: BoundProcess[] = [];
let count = 0;
const rabbit = rabbitFixture();
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 90_000, interval: 50 });

beforeEach(() => server.client().flushall());
afterEach(async () => {
  await Promise.all(pods.splice(0).map((pod) => pod.stop(0)));
});

/** An operator's view of the books, and pods of Celery workers whose broker is RabbitMQ. */
function lab() {
  const queue = `celery${(count += 1)}`;
  const other = `${queue}-other`;
  const client = server.client();
  const amqpUrl = rabbit.url;
  const { prefix } = brokerOf(withBroker(server.connection(), amqpUrl));
  const keys = new BrokerKeys(prefix);
  const openSubscriber = () => server.client();
  const broker = operatorBrokerOnRedis({ client, db: 0, prefix, openSubscriber, cluster: 'here' });
  const start = async (podUid: string, options: Partial<LaunchOptions> = {}): Promise<BoundProcess> => {
    const pod = await startLaunched({
      app,
      connection: withBroker(server.connection(), amqpUrl),
      podUid,
      cluster: 'here',
      queues: [queue, other],
      ...options,
    });
    pods.push(pod);
    return pod;
  };
  const send = async (...calls: readonly (readonly [task: string, id: string, more?: string])[]): Promise<void> => {
    const source = calls.map(([task, id, more]) => {
      const args = task.startsWith('wait') ? `['${id}']` : '[]';
      return `app.send_task('${task}', ${args}, task_id='${id}', queue='${more ?? queue}')`;
    });
    const url = `app.conf.broker_write_url = '${amqpUrl}'`;
    await runPython({ app, connection: server.connection() }, [url, ...source].join('\n'));
  };
  const begun = (): Promise<string[]> => client.lrange('begun', 0, -1);
  const read = (...podUids: string[]) => broker.readDepths({ queues: [queue, other], podUids });
  return { keys, queue, other, client, broker, start, send, begun, read };
}

const kinds: readonly (readonly [CeleryRelease, LaunchOptions['pool']])[] = [
  ['5.7.0', 'prefork'],
  ['5.7.0', 'threads'],
  ...inFullRun(['5.4.0', 'prefork'], ['5.2.7', 'prefork'], ['5.2.7', 'threads']),
];

test.each(kinds)(
  'on RabbitMQ, a Celery %s pod with the %s pool holds only the messages that it is running',
  async (release, pool = 'prefork') => {
    const { client, keys, start, send, begun, read, other } = lab();
    const pod = await start('pod-a', { release, pool, concurrency: 2 });
    await send(['wait', 'one'], ['wait', 'two', other], ['wait', 'three']);
    await until(async () => expect(await begun(), pod.output()).toHaveLength(2));
    const { taken, leases } = await read('pod-a');
    expect(taken?.reduce((sum, { count }) => sum + count, 0)).toBe(2);
    expect(leases).toEqual([expect.objectContaining({ podUid: 'pod-a', slots: 2, busy: 2 })]);
    await client.set('open', '1');
    await until(async () => expect(await begun()).toHaveLength(3));
    await until(async () => expect((await read('pod-a')).taken).toEqual([]));
    await pod.stop(30_000);
    expect([pod.child.exitCode, await client.hlen(keys.unackedSets)]).toEqual([0, 0]);
  },
);

test.each<CeleryRelease>(['5.7.0', ...inFullRun('5.2.7')])(
  'on RabbitMQ, a Celery %s pod reports that its processes are still initialising',
  async (release) => {
    const { client, start, read } = lab();
    const starting = start('pod-a', { release, env: { SLOW_LOAD: '1' } });
    const isLoading = async () => (await read('pod-a')).leases.map((lease) => lease.isLoading === true);
    await until(async () => expect(await isLoading()).toEqual([true]));
    await client.set('open:model', '1');
    await starting;
    expect(await isLoading()).toEqual([false]);
  },
);

const workers: readonly Partial<LaunchOptions>[] = [{ attached: false }, ...inFullRun(...attachedWorkers)];

test.each([...workers, ...(isFullRun ? [] : [attachedWorkers[0]])])(
  "the task of a deleted pod runs in another pod, once the operator has requeued the pod's messages (case %#)",
  async (worker) => {
    const { queue, broker, start, send, begun, read } = lab();
    const pod = await start('pod-a', worker);
    await send(['wait', 'one']);
    await until(async () => expect(await begun()).toEqual(['one']));
    await start('pod-b', worker);
    await pod.stop(0);
    expect((await read('pod-a', 'pod-b')).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue, count: 1 }]);
    expect(await broker.records.heldIds('pod-a')).toEqual(['one']);
    const held = { text: (await broker.records.heldMessage('pod-a', 'one')) ?? '', isCut: false };
    expect(messageFactsOf(held, { maxCharacters: 99 })).toMatchObject({ task: 'wait', id: 'one', kwargs: '{}' });
    expect(await broker.records.heldMessage('pod-b', 'one')).toBeUndefined();
    expect(await broker.retire('pod-a', 'Stopped')).toBe(1);
    await until(async () => expect(await begun()).toEqual(['one', 'one']));
    expect((await read()).taken).toEqual([{ podUid: 'pod-b', incarnation: 1, queue, count: 1 }]);
  },
);

test.each(workers.slice(0, 2))(
  'a task that crashes its container is rerun alone and fails after three crashes, while the task that ran beside it succeeds (case %#)',
  async (worker) => {
    const { keys, queue, client, broker, start, send, begun } = lab();
    await send(['wait', 'good'], ['kill', 'bad']);
    for (let n = 1; (await server.resultKeys().get('celery-task-meta-bad')) === null; n += 1) {
      const fromMs = Date.now();
      const pod = await start('pod-a', { ...worker, concurrency: 2, env: { KILL_WHEN_BEGUN: '2' } });
      if (n === 1) await until(async () => expect(await begun()).toHaveLength(2));
      else await client.set('open', '1');
      await until(async () => {
        const isOver =
          pod.child.signalCode !== null || (await server.resultKeys().exists('celery-task-meta-bad')) === 1;
        expect(isOver, `start ${n}: ${pod.output()}`).toBe(true);
      });
      if (pod.child.signalCode !== null) {
        await broker.records.recordContainerEnds('pod-a', [{ fromMs, untilMs: Date.now(), cause: 'exit code 1' }]);
        await broker.retire('pod-a', 'Died', Number(await client.get(keys.incarnationCounter('pod-a'))));
      }
      expect(n).toBeLessThan(7);
    }
    expect(JSON.parse((await server.resultKeys().get('celery-task-meta-bad')) ?? '')).toMatchObject({
      result: { exc_type: 'PoisonMessage', exc_module: 'arpeggio' },
    });
    await until(async () => expect(await server.resultKeys().get('celery-task-meta-good')).toContain('SUCCESS'));
    expect((await begun()).filter((name) => name === 'kill')).toHaveLength(4);
    expect(JSON.parse((await client.lindex(keys.deadLetters(queue), 0)) ?? '')).toMatchObject({
      reason: 'Poison',
      message: expect.stringMatching(/^exit code 1: 3 workers died/) as unknown,
    });
  },
);

test('a worker that the operator selects for scale-down finishes its task, and takes no other until the operator cancels the scale-down', async () => {
  const { client, broker, start, send, begun, read } = lab();
  await start('pod-a', { concurrency: 2 });
  await send(['wait', 'one']);
  await until(async () => expect(await begun()).toEqual(['one']));
  await broker.records.cordon(['pod-a'], 60_000);
  await until(async () => expect((await read('pod-a')).cordoned.has('pod-a')).toBe(true));
  await send(['wait', 'two']);
  await client.set('open:one', '1');
  await until(async () => expect((await read('pod-a')).taken).toEqual([]));
  expect(await begun()).toEqual(['one']);
  await broker.records.uncordon(['pod-a']);
  await until(async () => expect(await begun()).toEqual(['one', 'two']));
});

test.each<readonly [CeleryRelease, LaunchOptions['pool']]>([['5.7.0', 'prefork'], ...inFullRun(['5.2.7', 'threads'])])(
  'on RabbitMQ, a busy Celery %s pod with the %s pool starts ordinary tasks without a Redis round trip before each one',
  async (release, pool = 'prefork') => {
    // First, because ioredis fails if another client's command arrives together with the reply to MONITOR.
    const quiet = server.client();
    await quiet.ping();
    const monitor = await quiet.monitor();
    const { client, keys, queue, other, broker, start, begun, read } = lab();
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    onTestFinished(() => monitor.disconnect());
    onTestFinished(() => transport.close());
    // The ids in the calls of `claim.lua`.
    const asked = new Set<string>();
    monitor.on('monitor', (_at, args: string[]) => {
      const id = /"id": "(\w+)".*"nowMs"/.exec(args[6] ?? '')?.[1];
      if (id !== undefined) asked.add(id);
    });
    const send = (id: string, to = queue, headers: Record<string, string> = {}) => {
      const argsText = `["${id}"]` as JsonText;
      const kwargsText = '{}' as JsonText;
      const draft = { id, task: 'wait', argsText, kwargsText, queue: to, deliveryTag: id };
      const text = encodeTaskMessage({ ...draft, headers: new Map(Object.entries(headers)) as Map<string, JsonText> });
      return transport.publish([{ queue: to, priority: 0, text }]);
    };
    const run: typeof send = async (id, ...more) => {
      const fates = await send(id, ...more);
      await until(async () =>
        expect(await server.resultKeys().exists(`celery-task-meta-${id}`), pods[0]?.output()).toBe(1),
      );
      return fates;
    };
    await client.set('open', '1');
    for (const each of [queue, other]) await transport.prepare({ queue: each });
    await start('pod-a', {
      release,
      pool,
      concurrency: 2,
      settings: { permitSeconds: 600, synchronousQueues: [other] },
    });
    for (const id of ['first', 'second', 'third']) await run(id);
    await run('synchronous', other);
    await run('sending', queue, { arpeggio_beat_copy: '"token"' });
    await run('last', other);
    await expect.poll(() => [...asked]).toEqual(['first', 'second', 'synchronous', 'sending', 'last']);

    // Without its report, a pod that may have an unrecorded task does not count as resting.
    await client.del('open');
    await send('long');
    await until(async () => expect((await read('pod-a')).taken).toMatchObject([{ queue, count: 1 }]));
    const worker = pods.at(-1)?.child;
    worker?.kill('SIGSTOP');
    await broker.records.cordon(['pod-a'], 600_000);
    await until(async () => expect(await client.del(keys.lease('pod-a.1'))).toBe(0));
    const { cordoned: resting } = await read('pod-a').finally(() => worker?.kill('SIGCONT'));
    expect([...resting.keys()]).toEqual([]);
    await until(async () => expect((await read('pod-a')).cordoned.has('pod-a')).toBe(true));
    expect([asked.has('long'), (await begun()).at(-1)]).toEqual([false, 'long']);
  },
);

// Celery before 5.7 forgets its running tasks when the connection breaks.
test.each<CeleryRelease>(['5.7.0', ...inFullRun('5.2.7')])(
  'a Celery %s task runs once although its RabbitMQ connection breaks while it is running',
  async (release) => {
    const { client, keys, queue, broker, start, send, begun, read } = lab();
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    await start('pod-a', { release });
    await send(['wait', 'one']);
    await until(async () => expect(await begun()).toEqual(['one']));
    await rabbit.closeConnections();
    await start('pod-b', { release, settings: { holdSeconds: 1 } });
    await client.set('open', '1');
    await until(async () => expect((await read()).taken).toEqual([]));
    await client.del('open');
    await broker.records.cordon(['pod-a'], 600_000);
    await until(async () => expect((await read('pod-a')).leases[0]?.isResting).toBe(true));
    await send(['wait', 'long']);
    await until(async () =>
      expect(await client.hkeys(keys.unackedSet('here:ml:cpu:pod-b.1').unacked)).toEqual(['long.0!']),
    );
    expect(await begun()).toEqual(['one', 'long']);
    // The worker acknowledges the message just after it has noted that in the books, so before its next report.
    await client.del(keys.lease('pod-b.1'));
    await until(async () => expect(await client.exists(keys.lease('pod-b.1'))).toBe(1));
    await pods.pop()?.stop(0);
    expect(await broker.retire('pod-b', 'Stopped')).toBe(1);
    expect(await republishPending({ transport, client, keys })).toBe(1);
    expect((await transport.waiting([queue])).get(queue)).toBe(1);
    await transport.close();
  },
);

test('a long task runs only once if its RabbitMQ connection breaks before the worker has moved its unacknowledged message to Redis', async () => {
  const { client, keys, start, send, begun, read } = lab();
  await start('pod-a', { concurrency: 2, settings: { holdSeconds: 6 } });
  await send(['wait', 'long']);
  await until(async () => expect(await begun()).toEqual(['long']));
  await rabbit.closeConnections();
  const held = (): Promise<string[]> => client.hkeys(keys.unackedSet('here:ml:cpu:pod-a.1').unacked);
  await until(async () => expect((await held()).join()).toContain('!'));
  await client.set('open:other', '1');
  await send(['wait', 'other']);
  await until(async () => expect(await held()).toEqual(['long.0!']));
  await client.set('open', '1');
  await until(async () => expect((await read('pod-a')).taken).toEqual([]));
  // The worker looks at the copy twice a second, so it has done so by its second next report.
  for (const next of ['last but one', 'last']) {
    await client.del(keys.lease('pod-a.1'));
    await send(['wait', next]);
    await until(async () => expect(await client.exists(keys.lease('pod-a.1'), `celery-task-meta-${next}`)).toBe(2));
  }
  expect(await begun()).toEqual(['long', 'other', 'last but one', 'last']);
});

test.each(['prefork', 'threads'] as const)(
  'a task that a Celery %s worker has received but not begun when its RabbitMQ connection breaks runs once',
  async (pool) => {
    const { client, start, send, begun, read } = lab();
    await client.set('open', '1');
    await start('pod-a', { pool, env: { CUT_AT_RECEIPT: '1' } });
    await start('pod-b', { pool });
    await send(['wait', 'one'], ['wait', 'two'], ['wait', 'three']);
    await until(async () => expect((await begun()).toSorted()).toEqual(['one', 'three', 'two']));
    await until(async () => expect((await read('pod-a', 'pod-b')).taken).toEqual([]));
    expect(await begun()).toHaveLength(3);
  },
);

test.each([
  ['5.7.0', 'still runs'],
  ['5.2.7', 'has ended'],
] as const)(
  'a Celery %s worker drops a task that it received just before disconnecting, if the redelivered copy %s in another worker',
  async (release, copy) => {
    const { client, queue, other, start, send, begun, read } = lab();
    const link = await openTcpSwitch(rabbit.address.port);
    onTestFinished(link.close);
    const connection = withBroker(server.connection(), withPort(rabbit.url, link.port));
    const options = { release, pool: 'threads', concurrency: 2 } as const;
    const untilIdle = () => until(async () => expect((await read('pod-a', 'pod-b')).taken).toEqual([]));
    await start('pod-a', { ...options, connection, env: { STALL_AT_RECEIPT: '1' } });
    await send(['wait', 'one']);
    await until(async () => expect(await client.exists('stalled')).toBe(1));
    link.pointAt(rabbit.address.port);
    await start('pod-b', { ...options, queues: [queue] });
    await until(async () => expect(await begun()).toEqual(['one']));
    if (copy === 'has ended') await client.set('open', '1').then(untilIdle);

    await client.set('go on', '1');
    // Only pod-a serves this queue, and takes from it when it has dealt with the first message.
    await send(['wait', 'two', other]);
    await until(async () => expect(await begun()).toContain('two'));
    await client.set('open', '1').then(untilIdle);
    expect(await begun()).toEqual(['one', 'two']);

    await send(['wait', 'one']);
    await until(async () => expect(await begun()).toEqual(['one', 'two', 'one']));
  },
);

test('a redelivered copy of a task does not run if it arrives while the original is finishing in a thread', async () => {
  const { client, start, send, begun, read } = lab();
  const pod = await start('pod-a', { pool: 'threads', concurrency: 2, env: { SLOW_END: '1' } });
  await send(['wait', 'one']);
  await until(async () => expect(await begun()).toEqual(['one']));
  let said = '';
  pod.child.stderr?.on('data', (text) => (said += String(text)));
  await rabbit.closeConnections();
  await expect.poll(() => said).toContain('Connected to amqp');
  await client.set('open', '1');
  await until(async () => expect((await read('pod-a')).taken).toEqual([]));
  await send(['wait', 'two']);
  await until(async () => expect(await begun()).toContain('two'));
  expect(await begun()).toEqual(['one', 'two']);
});

test('after a Redis fail-over, a pod corrects the list of its unacknowledged tasks in Redis, and a queue with `maxInFlight: 1` continues', async () => {
  const { client, keys, queue, broker, start, send, begun } = lab();
  const book = keys.unackedSet('here:ml:cpu:pod-a.1').unacked;
  await broker.records.setRules(new Map([[queue, { maxInFlight: 1 }]]));
  await start('pod-a', { pool: 'threads', concurrency: 2 });
  await send(['wait', 'one'], ['wait', 'two'], ['wait', 'three']);
  await until(async () => expect(await begun()).toEqual(['one']));
  const replica = client.multi().flushall();
  for (const key of await client.keys('*')) replica.restore(key, 0, await client.dumpBuffer(key));
  await client.set('open:one', '1');
  await until(async () => expect(await begun()).toHaveLength(2));
  const [, second = ''] = await begun();
  // The new master has heard neither that the first task has ended nor that the second has begun.
  await replica.rpush('begun', second).exec();
  await until(async () => expect(await client.hkeys(book)).toEqual([`${second}.0`]));
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  expect(await republishPending({ transport, client, keys }).finally(() => transport.close())).toBe(1);
  await client.set('open', '1');
  await until(async () => expect((await begun()).toSorted()).toEqual(['one', 'one', 'three', 'two']));
});

test('a message that a busy pod has prefetched goes to another pod after a while', async () => {
  const { start, send, begun } = lab();
  await start('pod-a', { settings: { prefetch: 4, hoardSeconds: 1 } });
  await send(['wait', 'one'], ['wait', 'two']);
  await until(async () => expect(await begun()).toEqual(['one']));
  await start('pod-b');
  await until(async () => expect(await begun()).toEqual(['one', 'two']));
});

test('a pod logs a warning at start-up that RabbitMQ deletes tasks that expire while queued, which then stay PENDING', async () => {
  const { queue, client, start, send, begun } = lab();
  const pod = await start('pod-a');
  await send(['wait', 'one']);
  await until(async () => expect(await begun()).toEqual(['one']));
  const source = [
    `app.conf.broker_write_url = '${rabbit.url}'`,
    `app.send_task('wait', ['late'], task_id='late', queue='${queue}', expires=0)`,
    `app.send_task('wait', ['next'], queue='${queue}')`,
  ];
  await runPython({ app, connection: server.connection() }, source.join('\n'));
  await client.set('open', '1');
  await until(async () => expect(await begun()).toEqual(['one', 'next']));
  expect(await server.resultKeys().get('celery-task-meta-late')).toBeNull();
  expect(pod.output()).toMatch(/RabbitMQ deletes a task that expires while it is queued.*PENDING[^]* ready\./);
});

test('a pod lists its unacknowledged tasks under the Redis key that the operator reads, whatever the name of the RabbitMQ virtual host', async () => {
  const { start } = lab();
  const name = encodeURIComponent('50 % *?');
  await rabbit.manage('PUT', `/vhosts/${name}`);
  await rabbit.manage('PUT', `/permissions/${name}/${rabbit.address.username}`, {
    configure: '.*',
    write: '.*',
    read: '.*',
  });
  // Resolves when the worker reports there.
  const pod = await start('pod-a', { connection: withBroker(server.connection(), rabbit.url.replace(/[^/]*$/, name)) });
  expect(await server.resultKeys().hlen('arp:amqp:50%20%25%20%2A%3F:arp:books')).toBe(1);
  await pod.stop(30_000);
  await rabbit.manage('DELETE', `/vhosts/${name}`);
});
