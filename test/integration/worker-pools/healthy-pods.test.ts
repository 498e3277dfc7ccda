// Failures that are not the fault of a pod, with real workers and no operator. `broken-pods.test.ts` has those that are.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from 'arpeggio/client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { lastRelease } from '../../released/releases.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { runPod, type PoolOptions } from './broken-pod-lab.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000 };
let count = 0;

async function open(runtime: PoolOptions['runtime'], broker: 'Redis' | 'RabbitMQ', kind?: 'quorum' | 'keyed') {
  count += 1;
  const name = `healthy-${count}`;
  const connection = withBroker(redis.connection(count), broker === 'RabbitMQ' ? rabbit.url : undefined);
  const queues = [name, `${name}-other`];
  const declaration = { durable: true, arguments: { 'x-queue-type': kind === 'quorum' ? kind : 'classic' } };
  for (const queue of broker === 'RabbitMQ' ? queues : [])
    await rabbit.manage('PUT', `/queues/VHOST/${queue}`, declaration);
  const rules = encodeTrafficRules(trafficRulesOf({ perKey: { key: 'kwargs.tenant' } }) ?? {});
  if (kind === 'keyed') await brokerKeysOf(connection).hset(new BrokerKeys('').traffic, name, rules);
  const client = new Client(connection);
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-healthy-'));
  onTestFinished(async () => {
    await client.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const start = async (uid: string, more: { release?: string | undefined; ejection?: string } = {}) => {
    const options = { name, queues, connection, runtime, taskSeconds: 0, concurrency: 1 };
    const pod = await runPod({ name: uid, uid: `${name}-${uid}`, ...more }, join(folder, uid), options);
    onTestFinished(pod.stop);
    return pod;
  };
  const send = (task: string, ...args: (string | boolean | null)[]) =>
    client.task(task, { queue: name }).delay(...args);
  const sendTimes = (times: number, ...call: Parameters<typeof send>) =>
    Promise.all(Array.from({ length: times }, () => send(...call)));
  const sendToOtherQueue = (task: string) => client.task(task, { queue: `${name}-other` }).delay();
  const sendExpiring = (expires: number) => client.task('convert', { queue: name }).applyAsync([''], { expires });
  return { folder, start, send, sendExpiring, sendTimes, sendToOtherQueue };
}

/** Both pods have completed `convert`. The sibling runs it until `endLongTask` is called. */
async function openWithBusySibling(setup: Parameters<typeof open>, release?: string) {
  const pool = await open(...setup);
  const gate = join(pool.folder, 'gate');
  const sibling = await pool.start('sibling', { release });
  await (await pool.send('convert', '')).get();
  await pool.send('convert', gate);
  await expect.poll(() => existsSync(gate), patiently).toBe(true);
  const free = await pool.start('free');
  await (await pool.send('convert', '')).get();
  for (const pod of [sibling, free]) await expect.poll(() => pod.hasCompleted('convert'), patiently).toBe(true);
  return { ...pool, free, endLongTask: () => rmSync(gate) };
}

describe.each([
  ['prefork', 'Redis', undefined],
  ['TypeScript', 'RabbitMQ', undefined],
  ...inFullRun(
    ['prefork', 'RabbitMQ', lastRelease.commit],
    ['TypeScript', 'Redis', lastRelease.commit],
    ['threads', 'Redis', undefined],
    ['gevent', 'RabbitMQ', undefined],
    ['solo', 'Redis', undefined],
  ),
] as const)(
  'a healthy %s pod on %s beside a busy pod of the same pool (of the release: %s)',
  (runtime, broker, release) => {
    test('stops taking a task that has failed many times on bad input, but keeps taking other tasks', async () => {
      const { send, sendTimes, free, endLongTask } = await openWithBusySibling([runtime, broker], release);
      await sendTimes(5, 'convert', null);
      await (await send('convert', '')).get({ timeout: 30 });
      expect((await free.ejection())?.state).toBeUndefined();

      const bad = await sendTimes(30, 'convert', null);
      await expect.poll(free.ejection, patiently).toMatchObject({ state: 'Ejected' });
      await free.ejectUntil(Date.now() + 3_600_000);
      const good = await send('convert', '');
      await (await send('score')).get({ timeout: 30 });
      expect(await good.state).toBe('PENDING');
      expect(await free.ejection()).toMatchObject({ state: 'Ejected' });

      endLongTask();
      await good.get();
      for (const call of bad) await expect(call.get()).rejects.toThrow('not a video');
    });
  },
);

test.each(
  inFullRun(
    ['prefork', 'Redis', undefined],
    ['prefork', 'RabbitMQ', 'quorum'],
    ['prefork', 'RabbitMQ', 'keyed'],
    ['TypeScript', 'RabbitMQ', 'quorum'],
    ['TypeScript', 'Redis', 'keyed'],
  ),
)(
  'a healthy %s pod on %s (%s) that stopped taking a task after many bad inputs takes it again if no other pod completes it',
  async (runtime, broker, kind) => {
    const { send, sendTimes, sendToOtherQueue, free } = await openWithBusySibling([runtime, broker, kind]);
    const bad = await sendTimes(80, 'convert', null);
    await expect.poll(free.ejection, patiently).toMatchObject({ state: 'Ejected' });
    await free.ejectUntil(Date.now() + 3_600_000);
    await expect.poll(free.ejection, patiently).toHaveProperty('yieldsUntilMs');
    await (await sendToOtherQueue('score')).get({ timeout: 30 });
    expect(await free.ejection()).toMatchObject({ state: 'Ejected' });

    await (await send('convert', '')).get({ timeout: 100 });
    for (const call of bad) await expect(call.get()).rejects.toThrow('not a video');
    await expect.poll(free.ejection, patiently).toMatchObject({ state: 'Readmitted', count: 1 });
  },
  150_000,
);

test.each([
  ['TypeScript', 'Redis'],
  ...inFullRun(['prefork', 'RabbitMQ'], ['prefork', 'Redis'], ['TypeScript', 'RabbitMQ']),
] as const)(
  'a healthy %s pod on %s beside a busy pod runs a call behind many bad inputs before the call expires',
  async (runtime, broker) => {
    const { sendTimes, sendExpiring, free } = await openWithBusySibling([runtime, broker]);
    await (await sendExpiring(10)).get();
    await sendTimes(80, 'convert', null);
    await (await sendExpiring(30)).get({ timeout: 60 });
    expect(await free.ejection()).toMatchObject({ count: 1 });
  },
);

test.each([
  ['prefork', 'Redis'],
  ...inFullRun(['TypeScript', 'RabbitMQ'], ['prefork', 'RabbitMQ'], ['TypeScript', 'Redis']),
] as const)(
  "failures caused by an external API's rate limit take no %s pod on %s out of service",
  async (runtime, broker) => {
    const { start, sendTimes, folder } = await open(runtime, broker);
    const pods = await Promise.all([start('a'), start('b')]);
    for (const call of await sendTimes(50, 'mail', folder)) await call.get();
    for (const pod of pods) expect((await pod.ejection())?.state).toBeUndefined();
  },
);

test.each([['prefork', false], ...inFullRun(['prefork', true], ['threads', false], ['asyncio', false])] as const)(
  'a %s worker restarts after an error listed in `fatalErrors`, even if the error cannot be unpickled (task retried: %s)',
  async (runtime, retries) => {
    const { start, send } = await open(runtime, 'Redis');
    const pod = await start('a', { ejection: JSON.stringify({ fatalErrors: [{ type: 'DeviceFault' }] }) });
    await send('unpicklable', retries);
    await expect
      .poll(pod.ejection, { timeout: 20_000 })
      .toMatchObject({ reason: 'FatalError', errorType: 'DeviceFault' });
    await expect.poll(pod.exitCode, patiently).toBe(0);
  },
);
