import { setTimeout as after } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { lossesOf } from '#core/celery/headers/redelivery.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { resendDeadLetter } from '#io/brokers/redis/dead-letters.ts';
import { DeathCauses } from '#io/brokers/redis/in-flight/death-causes.ts';
import { readEntries } from '#io/brokers/redis/waiting/list-contents.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { requeueLostMessages } from '#operator/maintenance/workers/requeue-lost-messages.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython } from '../../support/celery/celery.ts';
import { attachedWorkers, startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const pods: BoundProcess[] = [];
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 90_000, interval: 20 });

beforeEach(() => server.client().flushall());
afterEach(async () => {
  await Promise.all(pods.splice(0).map((pod) => pod.stop(0)));
});

/** An operator's broker, and pods of Celery workers beside it. */
function lab() {
  const client = server.client();
  const broker = operatorBrokerOnRedis({
    ...brokerOf(server.connection()),
    openSubscriber: () => server.client(),
    cluster: 'here',
  });
  const start = async (podUid: string, options: Partial<LaunchOptions> = {}): Promise<BoundProcess> => {
    const pod = await startLaunched({ app, connection: server.connection(), podUid, cluster: 'here', ...options });
    pods.push(pod);
    return pod;
  };
  const textOf = (task: string, id: string, more: Partial<TaskMessageDraft> = {}): string => {
    const argsText = JSON.stringify(task.startsWith('wait') ? [id] : []) as JsonText;
    const draft = { id, task, argsText, kwargsText: '{}' as JsonText, queue: 'celery', deliveryTag: `tag-${id}` };
    return encodeTaskMessage({ ...draft, ...more });
  };
  const send = async (task: string, id: string, more: Partial<TaskMessageDraft> = {}): Promise<void> => {
    await server.brokerKeys().lpush(more.queue ?? 'celery', textOf(task, id, more));
  };
  const begun = (): Promise<string[]> => client.lrange('begun', 0, -1);
  const read = (...podUids: string[]) => broker.readDepths({ queues: ['celery', 'other'], podUids });
  return { client, broker, start, textOf, send, begun, read };
}

const workers: readonly Partial<LaunchOptions>[] = [{ attached: false }, ...inFullRun(...attachedWorkers)];

test("a worker's unacknowledged messages are counted by queue, except for messages that wait for their eta", async () => {
  const { broker, start, send, begun, read } = lab();
  await broker.schedule.setEnabled('celery', false);
  await start('pod-a', { queues: ['celery', 'other'], concurrency: 2 });
  await send('wait', 'later', { eta: '2100-01-01T00:00:00+00:00' });
  await send('wait', 'one');
  await send('wait', 'two', { queue: 'other' });
  await until(async () => expect(await begun()).toHaveLength(2));
  const { taken, leases, waiting } = await read('pod-a');
  expect(new Set(taken?.map(({ queue, count }) => `${queue} ${count}`))).toEqual(new Set(['celery 1', 'other 1']));
  expect(leases).toEqual([expect.objectContaining({ podUid: 'pod-a', slots: 2, busy: 2 })]);
  expect(waiting.get('celery')).toBe(0);
});

test('the unacknowledged messages of a deleted pod return unchanged to the front of their queue', async () => {
  const { broker, start, textOf, begun, read } = lab();
  const pod = await start('pod-a');
  // No encoder of ours: numbers and spaces must stay as they are.
  const text = textOf('wait', 'one').replace('"retries":0', '"retries": 0, "long": 12345678901234567890, "none": []');
  await server.brokerKeys().lpush('celery', text);
  await until(async () => expect(await begun()).toEqual(['one']));
  await server.brokerKeys().lpush('celery', 'the next');
  await pod.stop(0);
  expect((await read('pod-a')).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 1 }]);
  expect(await broker.find('celery', new Set(['one']))).toEqual(new Set(['one']));
  expect(await broker.records.heldIds('pod-a')).toEqual(['one']);
  const held = { text: (await broker.records.heldMessage('pod-a', 'one')) ?? '', isCut: false };
  expect(messageFactsOf(held, { maxCharacters: 99 })).toMatchObject({ task: 'wait', id: 'one', kwargs: '{}' });
  expect(await broker.records.heldMessage('pod-b', 'one')).toBeUndefined();
  expect(await broker.retire('pod-a', 'Stopped')).toBe(1);
  const [next, first] = await server.brokerKeys().lrange('celery', 0, -1);
  expect(next).toBe('the next');
  expect(first).toContain('"long":12345678901234567890,"none":[]');
  expect(await server.brokerKeys().keys('*unacked*')).toEqual([]);
  expect(await server.brokerKeys().hlen('arp:books')).toBe(0);
});

test.each(workers)(
  'messages that a worker container left unacknowledged before its restart are reported as abandoned, and run again once requeued (case %#)',
  async (worker) => {
    const { broker, start, send, begun, read } = lab();
    const pod = await start('pod-a', worker);
    await send('wait', 'one');
    await until(async () => expect(await begun()).toEqual(['one']));
    await pod.stop(0);
    await start('pod-a', worker);
    const { taken = [] } = await read('pod-a');
    expect(taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 1, isOver: true }]);
    expect(await broker.retire('pod-a', 'Died', 1)).toBe(1);
    await until(async () => expect(await begun()).toEqual(['one', 'one']));
    expect((await read('pod-a')).taken).toEqual([{ podUid: 'pod-a', incarnation: 2, queue: 'celery', count: 1 }]);
  },
);

test("an operator that starts after a pod has vanished requeues that pod's unacknowledged messages", async () => {
  const { broker, start, send, begun, read } = lab();
  const pod = await start('pod-a');
  await send('wait', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  await pod.stop(0);
  // Or it would have to expire first.
  await server.brokerKeys().del('arp:w:pod-a.1');
  const ref = { namespace: 'ml', name: 'arpeggio' };
  const pods = { subscribe: () => () => undefined, group: () => [] };
  const bench = jobHarnessOf(
    { returnLostMessages: requeueLostMessages },
    { reflectors: { pods }, redisServers: new Map() },
  );
  bench.open({ ref, broker });
  await until(async () => {
    bench.read(ref, await read('pod-a'));
    await bench.clock.advance(1_000);
    expect(await server.brokerKeys().llen('celery')).toBe(1);
  });
  bench.end();
});

test("an operator does not count the unacknowledged messages of another cluster's workers that share its Redis", async () => {
  const { broker, start, send, begun, read } = lab();
  await start('pod-a', { cluster: 'there' });
  await send('wait', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  expect((await read()).taken).toEqual([]);
  expect(await broker.find('celery', new Set(['one']))).toEqual(new Set(['one']));
});

test('the unacknowledged messages of workers in a deleted namespace or a lost cluster are requeued after ten minutes of silence', async () => {
  const { broker, start, send, begun, read } = lab();
  const pod = await start('pod-a', { cluster: 'before' });
  await send('wait', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  await pod.stop(0);
  expect((await read()).taken).toEqual([]);
  const index = 'unacked_index:before:ml:cpu:pod-a.1';
  await server.brokerKeys().zincrby(index, -660, 'arp:reported');
  expect((await read()).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 1 }]);
  expect(await broker.retire('pod-a', 'Died')).toBe(1);
  expect(await server.brokerKeys().llen('celery')).toBe(1);
});

test('unacknowledged messages are still counted for a worker that holds very many', async () => {
  const { textOf, read } = lab();
  const name = 'here:ml:cpu:pod-a.1';
  const hold = async (tags: readonly string[], text: string): Promise<void> => {
    const entry = `[${text}, "", "celery"]`;
    await server.brokerKeys().hset(`unacked:${name}`, ...tags.flatMap((tag) => [tag, entry]));
    await server.brokerKeys().zadd(`unacked_index:${name}`, ...tags.flatMap((tag) => [1, tag]));
  };
  await server.brokerKeys().hset('arp:books', name, '{"queues": ["celery"]}');
  const later = textOf('wait', 'later', { eta: '2100-01-01T00:00:00+00:00' });
  for (const part of ['a', 'b', 'c'])
    await hold(
      [...Array(7_000).keys()].map((at) => `${part}${at}`),
      later,
    );
  expect((await read()).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 0 }]);
  await hold(['now'], textOf('wait', 'now'));
  await until(async () => expect((await read()).taken?.[0]?.count).toBe(1));
});

test.each(workers.slice(0, 2))(
  'a task that crashes its container is rerun alone and fails after three crashes, while the task that ran beside it succeeds (case %#)',
  async (worker) => {
    const { client, broker, start, send, begun } = lab();
    await send('wait', 'good');
    const errback =
      '{"task":"note","args":[],"kwargs":{},"options":{},"subtask_type":null,"immutable":false}' as JsonText;
    await send('kill', 'bad', { embed: { callbacks: [], errbacks: [errback], chain: [], chord: undefined } });
    for (let n = 1; (await server.resultKeys().get('celery-task-meta-bad')) === null; n += 1) {
      const fromMs = Date.now();
      const pod = await start('pod-a', { ...worker, concurrency: 2, env: { KILL_WHEN_BEGUN: '2' } });
      if (n === 1) await until(async () => expect(await begun()).toHaveLength(2));
      else await client.set('open', '1');
      await until(async () => {
        expect(
          pod.child.signalCode !== null || (await server.resultKeys().exists('celery-task-meta-bad')) === 1,
          `start ${n}: ${pod.output()}`,
        ).toBe(true);
      });
      if (pod.child.signalCode !== null) {
        const end = { fromMs, untilMs: Date.now(), cause: `exit code ${n}` };
        const location = brokerOf(server.connection());
        await new DeathCauses(location.client, new BrokerKeys(location.prefix)).recordEnds('pod-a', [end]);
        await broker.retire('pod-a', 'Died', Number(await server.brokerKeys().get('arp:i:pod-a')));
      }
      expect(n).toBeLessThan(7);
    }
    expect(JSON.parse((await server.resultKeys().get('celery-task-meta-bad')) ?? '')).toMatchObject({
      status: 'FAILURE',
      result: { exc_type: 'PoisonMessage', exc_module: 'arpeggio' },
    });
    await until(async () => expect(await server.resultKeys().get('celery-task-meta-good')).toContain('SUCCESS'));
    expect((await begun()).filter((name) => name === 'kill')).toHaveLength(4);
    await until(async () => expect(await client.lrange('errbacks', 0, -1)).toEqual(['bad PoisonMessage']));
    expect(JSON.parse((await server.brokerKeys().lindex('arp:dead:celery', 0)) ?? '')).toMatchObject({
      reason: 'Poison',
      // The first worker had another task too.
      message: expect.stringMatching(/^exit code 2, then exit code 3, then exit code 4: 3 workers died/) as unknown,
    });
  },
);

test('a dead-lettered task that is sent again runs, and its result replaces the stored failure', async () => {
  const { start, send } = lab();
  await send('add', 'sum', {
    argsText: '[1,2]' as JsonText,
    headers: new Map([
      ['arpeggio_deaths', '[0,3]' as JsonText],
      ['arpeggio_deliveries', '[0,3]' as JsonText],
    ]),
  });
  await start('pod-a');
  await until(async () => expect(await server.resultKeys().get('celery-task-meta-sum')).toContain('PoisonMessage'));
  const { client, prefix } = brokerOf(server.connection());
  const list = `${prefix}arp:dead:celery`;
  const [{ mark } = { mark: '' }] = await readEntries(client, list);
  await resendDeadLetter(client, { list, mark }, { list: `${prefix}celery`, wakeList: undefined });
  await until(async () => {
    expect(JSON.parse((await server.resultKeys().get('celery-task-meta-sum')) ?? '')).toMatchObject({
      status: 'SUCCESS',
      result: 3,
    });
  });
});

test('a task with `retry.escalateTo` (retry on another queue) fails after the first crash of its worker, and is not dead-lettered', async () => {
  const { broker, start, send } = lab();
  await send('kill', 'greedy', { headers: new Map([['arpeggio_most_deaths', '1' as JsonText]]) });
  const pod = await start('pod-a', { concurrency: 2 });
  await expect.poll(() => pod.child.signalCode, { timeout: 60_000 }).toBe('SIGKILL');
  await broker.retire('pod-a', 'Died', Number(await server.brokerKeys().get('arp:i:pod-a')));
  await start('pod-b', { concurrency: 2 });
  await until(async () =>
    expect(await server.resultKeys().get('celery-task-meta-greedy')).toContain('queue of retry.escalateTo'),
  );
  expect(await server.resultKeys().get('celery-task-meta-greedy')).toContain('cause unknown: a worker died');
  expect(await server.brokerKeys().llen('arp:dead:celery')).toBe(0);
});

test('a worker that the operator selects for scale-down finishes its task, and takes no other until the operator cancels the scale-down', async () => {
  const { client, broker, start, send, begun, read } = lab();
  await start('pod-a', { concurrency: 2 });
  await send('wait', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  await broker.records.cordon(['pod-a'], 60_000);
  await until(async () => expect((await read('pod-a')).cordoned.has('pod-a')).toBe(true));
  await send('wait', 'two');
  await client.set('open:one', '1');
  await until(async () => expect((await read('pod-a')).taken).toEqual([]));
  await after(1_500);
  expect(await begun()).toEqual(['one']);
  await broker.records.uncordon(['pod-a']);
  await until(async () => expect(await begun()).toEqual(['one', 'two']));
});

test('a task runs once although the connection to the broker breaks, and its message is gone afterwards', async () => {
  const { client, start, send, begun, read } = lab();
  await start('pod-a');
  await send('wait', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
  await client.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
  await send('wait', 'two');
  await after(3_000);
  await client.set('open', '1');
  await until(async () =>
    expect(await server.resultKeys().exists('celery-task-meta-one', 'celery-task-meta-two')).toBe(2),
  );
  await until(async () => expect((await read('pod-a')).taken).toEqual([]));
  expect([await begun(), await server.brokerKeys().llen('celery')]).toEqual([['one', 'two'], 0]);
});

test.each(workers)(
  'a worker that is asked to stop finishes its task, takes no other, and leaves nothing behind (case %#)',
  async (worker) => {
    const { client, broker, start, send, begun } = lab();
    await broker.schedule.setEnabled('celery', false);
    const pod = await start('pod-a', worker);
    await send('wait', 'later', { eta: '2100-01-01T00:00:00+00:00' });
    await send('wait', 'one');
    await until(async () => expect(await begun()).toEqual(['one']));
    const stopped = pod.stop(60_000);
    await send('wait', 'two');
    await after(500);
    await client.set('open', '1');
    await stopped;
    expect(pod.child.exitCode).toBe(0);
    expect(await begun()).toEqual(['one']);
    const left = (await server.brokerKeys().lrange('celery', 0, -1)).flatMap((text) => {
      const message = decodeTaskMessage(text);
      return message.ok ? [[message.value.id, lossesOf(message.value).wasInterrupted]] : [];
    });
    expect(new Map(left as [string, boolean][])).toEqual(
      new Map([
        ['two', false],
        ['later', false],
      ]),
    );
    expect(await server.brokerKeys().keys('*unacked*')).toEqual([]);
    expect(await server.brokerKeys().hlen('arp:books')).toBe(0);
  },
);

test('a worker exits, so that its container restarts, if it consumes nothing although messages are waiting', async () => {
  const { start, send } = lab();
  const pod = await start('pod-a', { env: { DEAF: '1' }, settings: { idleSeconds: 1 } });
  await send('wait', 'one');
  await expect.poll(() => pod.child.exitCode).toBe(75);
  expect(pod.output()).toContain('WorkerStalled: messages are waiting, but this worker has consumed none for 2 s');
  expect(pod.output()).toContain('consumed none for 1 s; closing its broker connections');
});

test('a requeued message of a topic exchange goes back to the queue that it came from', async () => {
  const { broker, start, begun, read } = lab();
  const options = { app, connection: server.connection() };
  const pod = await start('pod-a', { queues: ['images', 'videos'] });
  const source = "app.send_task('wait', ['one'], task_id='one', queue='videos', routing_key='video.long')";
  await runPython(options, `app.conf.broker_write_url = '${options.connection.broker}'\n${source}`);
  await until(async () => expect(await begun()).toEqual(['one']));
  expect((await read('pod-a')).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'videos', count: 1 }]);
  await pod.stop(0);
  await broker.retire('pod-a', 'Stopped');
  expect([await server.brokerKeys().llen('videos'), await server.brokerKeys().llen('images')]).toEqual([1, 0]);
});

test('a pod counts as busy while it runs a task whose message was acknowledged early', async () => {
  const { start, send, begun, read } = lab();
  await start('pod-a');
  await send('wait early', 'one');
  await until(async () => expect(await begun()).toEqual(['one']));
  await until(async () => expect(await server.brokerKeys().keys('unacked:*')).toEqual([]));
  const busy = { podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 1 };
  await until(async () => expect((await read('pod-a')).taken).toEqual([busy]));
});

test.each(workers)(
  'a worker does not run a task that was cancelled before the worker started (case %#)',
  async (worker) => {
    const { start, send, begun } = lab();
    await server.brokerKeys().zadd('arp:marked', Math.floor(Date.now() / 1_000), 'withdrawn');
    await start('pod-a', worker);
    await send('wait', 'withdrawn');
    await send('wait', 'one');
    await until(async () => expect(await server.resultKeys().get('celery-task-meta-withdrawn')).toContain('REVOKED'));
    await until(async () => expect(await begun()).toEqual(['one']));
  },
);

test('a requeued message whose sender named no exchange goes back to its queue', async () => {
  const { broker, textOf, read } = lab();
  const name = 'here:ml:cpu:pod-a.1';
  await server.brokerKeys().hset('arp:books', name, '{"queues":["celery"]}');
  await server.brokerKeys().hset(`unacked:${name}`, 'tag-one', `[${textOf('wait', 'one')}, null, "celery"]`);
  await server.brokerKeys().zadd(`unacked_index:${name}`, 1, 'tag-one');
  expect((await read('pod-a')).taken).toEqual([{ podUid: 'pod-a', incarnation: 1, queue: 'celery', count: 1 }]);
  expect([await broker.retire('pod-a'), await server.brokerKeys().llen('celery')]).toEqual([1, 1]);
});
