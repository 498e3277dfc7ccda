import { afterAll, beforeAll, describe, test, vi, type ExpectStatic } from 'vitest';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { operatorBrokerOnRabbit } from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { call, type Rules } from '../../conformance/keyed-queues/keyed-queues-lab.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython, withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { openTcpSwitch, type TcpSwitch } from '../../support/network/tcp-switch.ts';

// No operator parks here, so the workers do.
const app = new URL('../celery/keys_on_rabbit.py', import.meta.url).pathname;
const server = redisFixture(() => ({ forOldCelery: true }));
const rabbit = rabbitFixture();
const pods: BoundProcess[] = [];
const switches: TcpSwitch[] = [];
const patience = { timeout: 90_000, interval: 50 };
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, patience);
const expires = '2020-01-01T00:00:00+00:00';
const mutex = { perKey: { key: 'kwargs.tenant', maxInFlight: 1 } } as const;
let client: ReturnType<typeof server.client>;
let transport: AmqpTransport;
let keys: BrokerKeys;
let operator: ReturnType<typeof operatorBrokerOnRabbit>;

beforeAll(() => {
  const { prefix } = brokerOf(withBroker(server.connection(), rabbit.url));
  client = server.client();
  keys = new BrokerKeys(prefix);
  transport = openAmqp({ address: rabbit.address, name: 'test' });
  const openSubscriber = () => server.client();
  const books = operatorBrokerOnRedis({ client, db: 0, prefix, openSubscriber, cluster: 'here' });
  operator = operatorBrokerOnRabbit({ transport, redisBroker: books, client, prefix });
});

afterAll(async () => {
  await Promise.all(pods.map((pod) => pod.stop(0)));
  for (const each of switches) each.close();
  await operator.close();
});

/** A worker with one slot for the queue and for `<queue>-plain`, whose connections can be cut. */
async function start(podUid: string, queue: string, options: Partial<LaunchOptions> = {}) {
  const broker = new URL(rabbit.url);
  const results = new URL(server.url());
  const cuts: (() => void)[] = [];
  for (const url of [broker, results]) {
    const port = Number(url.port);
    const between = await openTcpSwitch(port);
    switches.push(between);
    cuts.push(() => between.pointAt(port));
    url.port = String(between.port);
  }
  const pod = await startLaunched({
    app,
    podUid,
    connection: { ...withBroker(server.connection(), broker.href), results: results.href },
    cluster: 'here',
    queues: [queue, `${queue}-plain`],
    args: ['--without-mingle'],
    env: { NOTES_URL: server.connection().results },
    ...options,
  });
  pods.push(pod);
  await vi.waitUntil(async () => (await transport.count([queue, `${queue}-plain`])).size === 2, patience);
  return { pod, cuts, book: keys.unackedSet(`here:ml:cpu:${podUid}.1`).unacked };
}

function textOf(row: string, name: string, more: object = {}, headers: object = {}): string {
  const kwargs = JSON.stringify({ tenant: name[0], ...more });
  const text = call(`${row}:${name}`, JSON.stringify([row, name]), kwargs, headers);
  return text.replace('"properties":{', '$&"delivery_tag":"","delivery_info":{"exchange":"","routing_key":null},');
}

/** The queue of a message, and its headers. */
type Way = { readonly to?: string } & Readonly<Record<string, unknown>>;

/** One row of a test. The id of a task is `<row>:<name>`. */
function rowOn(queue: string, title: string, expect: ExpectStatic) {
  const row = `${queue}-${title}`;
  const send = async (names: string, more: object = {}, way: Way = {}): Promise<void> => {
    const { to = queue, ...headers } = way;
    const messages = names
      .split(' ')
      .map((name) => ({ queue: to, priority: 0, text: textOf(row, name, more, headers) }));
    expect(new Set(await transport.publish(messages))).toEqual(new Set(['Taken']));
  };
  const begun = (): Promise<string[]> => client.lrange(row, 0, -1);
  const stored = async (name: string) =>
    JSON.parse((await server.resultKeys().get(`celery-task-meta-${row}:${name}`)) ?? '{}') as object;
  return {
    row,
    send,
    begun,
    gate: { gate: `${row}:gate` },
    open: () => client.set(`${row}:gate`, '1'),
    haveBegun: (names: string) => until(async () => expect((await begun()).join(' ')).toBe(names)),
    returns: (name: string, result: unknown) => until(async () => expect(await stored(name)).toMatchObject({ result })),
    endsAs: (name: string, status: string) => until(async () => expect(await stored(name)).toMatchObject({ status })),
    areParked: (count: number) =>
      until(async () => expect(await client.hlen(`${keys.keyQueues(queue)}texts`)).toBe(count)),
  };
}

const setRules = (queue: string, rules: Rules) =>
  client.hset(keys.traffic, queue, encodeTrafficRules(trafficRulesOf(rules) ?? {}));
const numbered = (start: string, count: number): string =>
  Array.from({ length: count }, (_, at) => `${start}${at}`).join(' ');

const kinds: readonly (readonly [string, Partial<LaunchOptions>])[] = [
  ['prefork', { release: '5.4.0' }],
  ['threads', { release: '5.2.7', pool: 'threads' }],
  ['gevent', { requirements: withGreenPools, pool: 'gevent' }],
  ['solo', { release: '5.6.3', pool: 'solo' }],
  ['early', { pool: 'threads', settings: { acks: 'Early' } }],
];

describe.concurrent('a Celery worker on a RabbitMQ queue with per-key limits or deduplication', () => {
  test.for(kinds)(
    "takes tasks from the keys round-robin, and keeps each key's order and concurrency limit, even when connections break (%s)",
    async ([queue, kind], { expect }) => {
      await setRules(queue, { ...mutex, paused: true });
      const { pod, cuts, book } = await start(`pod-${queue}`, queue, kind);
      const turns = rowOn(queue, 'turns', expect);
      await turns.send('a1 a2 a3 b1 b2 c1');
      await turns.areParked(6);
      await setRules(queue, mutex);
      await turns.haveBegun('a1 b1 c1 a2 b2 a3');
      expect(await client.hget('received', `${turns.row}:a1`)).toBe('1');

      // Neither kind of queue waits for the end of a backlog in the other, which would take twenty seconds.
      const plain = `${queue}-plain`;
      for (const [loud, quiet] of [[queue, plain] as const, [plain, queue] as const]) {
        const fair = rowOn(queue, `after-${loud}`, expect);
        await fair.send(numbered('a', 16), { ...fair.gate, seconds: 1.3 }, { to: loud });
        await until(async () => expect(await fair.begun()).toContain('a1'));
        await fair.send('quiet', {}, { to: quiet });
        await until(async () => expect(await fair.begun()).toContain('quiet'));
        await fair.open();
        await until(async () => expect(await fair.begun()).toHaveLength(17));
        expect((await fair.begun()).at(-1)).not.toBe('quiet');
      }

      const broken = rowOn(queue, 'broken', expect);
      await broken.send('a1', broken.gate);
      await broken.haveBegun('a1');
      for (const cut of cuts) cut();
      await broken.send('a2 a3');
      if (queue !== 'solo') await broken.areParked(2);
      await broken.open();
      await broken.haveBegun('a1 a2 a3');
      await until(async () => expect(await client.hlen(book)).toBe(0));
      await pod.stop(60_000);
      expect([pod.child.exitCode, await broken.begun()], pod.output()).toEqual([0, ['a1', 'a2', 'a3']]);
    },
  );

  test('runs one task per key at a time together with a second worker, even when one is killed and the other shuts down', async ({
    expect,
  }) => {
    await setRules('two', mutex);
    const first = await start('pod-first', 'two');
    const killed = rowOn('two', 'killed', expect);
    await killed.send('a1', killed.gate);
    await killed.haveBegun('a1');
    await killed.send('a2 a3');
    await killed.areParked(2);
    const second = await start('pod-second', 'two');
    await first.pod.stop(0);
    await killed.send('b1');
    await killed.haveBegun('a1 b1');
    await killed.open();
    expect(await operator.retire('pod-first', 'Died')).toBe(1);
    await killed.haveBegun('a1 b1 a1 a2 a3');

    const warm = rowOn('two', 'warm', expect);
    await warm.send('a1 a2', {}, { task: 'rated' });
    await warm.haveBegun('a1');
    await until(async () => expect(await client.hexists('received', `${warm.row}:a2`)).toBe(1));
    await warm.send('b1 b2', warm.gate);
    await warm.haveBegun('a1 b1');
    await warm.areParked(1);
    await until(async () => expect(await client.hlen(second.book)).toBe(2));
    const stopped = second.pod.stop(90_000);
    await until(async () =>
      expect(await client.lrange(keys.list('two'), 0, -1)).toEqual([expect.stringContaining(':a2')]),
    );
    await warm.open();
    await stopped;
    await warm.returns('b1', 'b1');
    expect([second.pod.child.exitCode, await client.hlen(second.book), await warm.begun()]).toEqual([
      0,
      0,
      ['a1', 'b1'],
    ]);
  });

  describe('with the newest Celery', { concurrent: false }, () => {
    const rules: Rules = { ...mutex, unique: [{ task: 'reindex', key: 'args[0]', keep: 'Last' }] };
    const python = (source: string) =>
      runPython({ app, connection: withBroker(server.connection(), rabbit.url) }, source);
    let book = '';
    let cuts: readonly (() => void)[] = [];
    let pod: BoundProcess;
    beforeAll(async () => {
      await setRules('main', rules);
      ({ book, cuts, pod } = await start('pod-main', 'main', { concurrency: 2 }));
    });

    test('returns a retried task to the same queue, and finishes a chord whose header tasks are deduplicated', async ({
      expect,
    }) => {
      const { row, begun, areParked } = rowOn('main', 'canvas', expect);
      await setRules('main', { ...rules, paused: true });
      const printed = python(`
from celery import chord
way = dict(exchange='media', routing_key='main.eu', priority=3, reply_to='me', compression='gzip')
retried = app.send_task('retries', ['${row}', 'r'], {'tenant': 'r'}, queue='main', **way)
members = [app.signature('reindex', ['${row}-chord', name], {'tenant': 'c'}, queue='main') for name in 'xyz']
print(chord(members)(app.signature('collect', queue='main')).get(), retried.get())`);
      await areParked(4);
      await setRules('main', rules);
      expect(await printed).toBe("['z', 'z', 'z'] r");
      expect([await begun(), await client.lrange(`${row}-chord`, 0, -1)]).toEqual([
        ['r main.eu 3 me', expect.stringMatching(/^r main\S* 3 me$/)],
        ['z'],
      ]);
    });

    test("runs a task again for equal calls that arrive while it is running, and gives all those callers the second run's result", async ({
      expect,
    }) => {
      const { send, gate, open, haveBegun, areParked, returns } = rowOn('main', 'update', expect);
      await send('a', gate, { task: 'reindex' });
      await haveBegun('a');
      await send(numbered('a', 200), {}, { task: 'reindex' });
      await areParked(200);
      await open();
      await Promise.all([returns('a', 'a'), returns('a0', 'a199'), returns('a198', 'a199')]);
      await areParked(0);
      await haveBegun('a a199');
    });

    test('runs an older duplicate of a call when the newer duplicates have expired or were revoked', async ({
      expect,
    }) => {
      const gone = rowOn('main', 'gone', expect);
      const poison = rowOn('main', 'poison', expect);
      const task = 'reindex';
      await setRules('main', { ...rules, paused: true });
      await gone.send('a1 a2 a3', {}, { task });
      await gone.send('a4', {}, { task, expires });
      await poison.send('b1', {}, { task });
      await poison.send('b2', {}, { task, arpeggio_deaths: [0, 3] });
      await gone.areParked(6);
      await python(
        `assert app.control.revoke('${gone.row}:a3', destination=['celery@pod-main'], reply=True, timeout=90)`,
      );
      await setRules('main', rules);
      await Promise.all([gone.returns('a1', 'a2'), gone.endsAs('a3', 'REVOKED'), gone.endsAs('a4', 'REVOKED')]);
      for (const name of ['b1', 'b2']) await poison.returns(name, { exc_type: 'PoisonMessage' });
      expect([await gone.begun(), await poison.begun()]).toEqual([['a2'], []]);
      await until(async () => expect(await client.lpop(keys.deadLetters('main'))).toContain(`${poison.row}:b2`));
    });

    test('keeps serving another queue while an early-acknowledged task runs, but starts no second task with the same key', async ({
      expect,
    }) => {
      const { send, gate, open, haveBegun, endsAs } = rowOn('main', 'early', expect);
      await send('a1 a2', gate, { task: 'early' });
      await haveBegun('a1');
      await send('late', {}, { to: 'main-plain', expires });
      await endsAs('late', 'REVOKED');
      await send('plain', {}, { to: 'main-plain' });
      await haveBegun('a1 plain');
      await open();
      await haveBegun('a1 plain a2');
      await until(async () => expect(await client.hlen(book)).toBe(0));
    });

    test('puts a requeued message behind the others with its key, and dead-letters a malformed message', async ({
      expect,
    }) => {
      const { send, haveBegun, areParked } = rowOn('main', 'requeue', expect);
      await setRules('main', { ...rules, paused: true });
      await transport.publish([{ queue: 'main', priority: 0, text: call('unreadable', '[') }]);
      await send('a1 a2', {}, { task: 'rejects once' });
      await areParked(3);
      await setRules('main', rules);
      await haveBegun('a1 a2 a1');
      await until(async () => expect(await client.lindex(keys.deadLetters('main'), 0)).toContain('MalformedBody'));
      await until(async () => expect(await client.hlen(book)).toBe(0));
    });

    test('records a running task as unacknowledged again after Redis has lost that record', async ({ expect }) => {
      const { row, send, gate, open, haveBegun, returns } = rowOn('main', 'lost', expect);
      await send('a1', gate);
      await haveBegun('a1');
      const held = await client.hkeys(book);
      await client.del(book, ...(await client.keys(`*arp:call:${row}:*`)));
      await until(async () => expect(await client.hkeys(book)).toEqual(held));
      await open();
      await returns('a1', 'a1');
      await until(async () => expect(await client.hlen(book)).toBe(0));
    });

    test("still runs a task that it fetched from a per-key queue in Redis when Redis's reply is lost", async ({
      expect,
    }) => {
      const { row, haveBegun } = rowOn('main', 'unheard', expect);
      await client.hset(book, 'arp:pod-main.1:main:0', `[${textOf(row, 'a1')}, "", "main"]`);
      cuts[1]?.();
      await haveBegun('a1');
    });

    test('takes no message while selected for scale-down, and after resuming skips a task that was cancelled in the meantime', async ({
      expect,
    }) => {
      const { row, send, haveBegun, areParked } = rowOn('main', 'rest', expect);
      await operator.records.cordon(['pod-main'], 600_000);
      await send('a1 a2');
      await areParked(2);
      const read = () => operator.readDepths({ queues: [], podUids: ['pod-main'] });
      await until(async () => expect((await read()).cordoned.has('pod-main')).toBe(true));
      await client.zadd(keys.marked, Date.now() + 600_000, `${row}:a1`);
      await operator.records.uncordon(['pod-main']);
      await haveBegun('a2');
    });

    test("stops consuming from RabbitMQ while the operator is moving the queue's messages to Redis, and resumes afterwards", async ({
      expect,
    }) => {
      const listeners = async () => (await transport.count(['main'])).get('main')?.listeners;
      await client.set(`${keys.keyQueues('main')}parker`, '');
      await until(async () => expect(await listeners()).toBe(0));
      await client.del(`${keys.keyQueues('main')}parker`);
      await until(async () => expect(await listeners()).toBe(1));
    });

    test('loses, duplicates and reorders no message when a per-key limit is added and removed under load', async ({
      expect,
    }) => {
      const { row, send, gate, open, begun, areParked } = rowOn('main-plain', 'rule', expect);
      await send('x', gate, { to: 'main' });
      await send('y', gate);
      await until(async () => expect(await begun()).toHaveLength(2));
      await send('a1 a2 a3');
      await setRules('main-plain', mutex);
      await send('a4 a5');
      await areParked(5);
      await open();
      await until(async () => expect((await begun()).slice(2).join(' ')).toBe('a1 a2 a3 a4 a5'));

      await send('b1', { gate: `${row}:second` });
      await send('b2 b3');
      await until(async () => expect(await begun()).toContain('b1'));
      await areParked(2);
      await client.hdel(keys.traffic, 'main-plain');
      await send('b4');
      await until(async () => {
        await operator.maintainKeyQueues('main-plain');
        expect((await begun()).slice(7).toSorted().join(' ')).toBe('b1 b2 b3 b4');
      });
      await client.set(`${row}:second`, '1');
    });

    test('takes no more messages from the queue once it is told to stop consuming it', async ({ expect }) => {
      const { send, gate, open, begun, haveBegun, areParked } = rowOn('main', 'left', expect);
      await send('a1 a2', gate);
      await haveBegun('a1');
      await areParked(1);
      await python(
        `assert app.control.cancel_consumer('main', destination=['celery@pod-main'], reply=True, timeout=90)`,
      );
      await open();
      await until(async () => expect(await client.hlen(book)).toBe(0));
      await send('plain', {}, { to: 'main-plain' });
      await until(async () => expect(await begun()).toContain('plain'));
      expect(await begun()).toEqual(['a1', 'plain']);
    });

    test('puts a task that a cold shutdown interrupts first in line among the tasks with its key', async ({
      expect,
    }) => {
      const { row, send, gate, haveBegun, areParked } = rowOn('main-plain', 'cold', expect);
      await setRules('main-plain', mutex);
      await send('a1', gate);
      await haveBegun('a1');
      await send('a2'); // By the time that it is parked, the main process has heard of the first one's start.
      await areParked(1);
      pod.child.kill('SIGQUIT');
      await vi.waitUntil(() => pod.child.exitCode !== null, patience);
      await operator.retire('pod-main', 'Stopped');
      await until(async () => {
        await operator.maintainKeyQueues('main-plain');
        expect(await client.zrange(`${keys.keyQueues('main-plain')}line$=a`, '0', '-1')).toEqual([
          `${row}:a1`,
          `${row}:a2`,
        ]);
      });
      expect(await server.resultKeys().exists(`celery-task-meta-${row}:a1`)).toBe(0);
    });
  });
});
