// Workers of 0.10.0 hold the calls of a failing release. `released-format-10.test.ts` has those that were held before the
// upgrade. Remove in 0.12.0.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { FailedCalls } from '#io/brokers/failing-releases/failed-calls.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { lastRelease } from '../../released/releases.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { runPod } from '../worker-pools/broken-pod-lab.ts';

const server = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000 };

test.each([
  { name: 'python', runtime: 'prefork', broker: 'RabbitMQ' },
  { name: 'node', runtime: 'TypeScript', broker: 'Redis' },
] as const)(
  'a $runtime worker of 0.10.0 on $broker runs the calls that it has held, and holds no more, once the new operator leads',
  async ({ name, runtime, broker }) => {
    const connection = withBroker(server.connection(), broker === 'RabbitMQ' ? rabbit.url : undefined);
    const keys = brokerKeysOf(connection);
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-held-'));
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    onTestFinished(() => transport.close().then(() => rmSync(folder, { recursive: true })));
    await transport.prepare({ queue: name });
    const send = async (...ids: string[]): Promise<void> => {
      const call = { task: 'score', queue: name, argsText: stringifyJson([]), kwargsText: stringifyJson({}) };
      const texts = ids.map((id) => encodeTaskMessage({ ...call, id: `${name}-${id}`, deliveryTag: id }));
      if (broker === 'Redis') await keys.lpush(name, ...texts);
      else await transport.publish(texts.map((text) => ({ queue: name, priority: 0, text })));
    };
    const resultsOf = (...ids: string[]) =>
      resultKeysOf(connection).mget(ids.map((id) => `celery-task-meta-${name}-${id}`));
    const success: unknown = expect.stringContaining('SUCCESS');

    // As the operator of 0.10.0 leaves a failing release whose dead letters have reached `maxKept`.
    const release = { release: 'B', isJudged: true, otherPods: {}, running: ['B'] };
    const record = { ...release, failingTasks: ['score'], namesOnlySome: false, maxKept: { [name]: 1 } };
    const trial = { release: 'B', queue: name, task: 'score', failures: 5, bytes: 0, isFailing: true };
    const fields = { pool: JSON.stringify(record), [`B:${name}:score`]: JSON.stringify(trial) };
    await keys.hset(`arp:failing:${name}:${name}`, fields);
    await keys.lpush(`arp:dead:${name}`, '{}');
    const options = { name, connection, runtime, taskSeconds: 0, concurrency: 1 };
    const pod = await runPod({ name, uid: name, release: lastRelease.commit }, join(folder, 'fault'), options);
    onTestFinished(() => pod.stop());
    await send('a', 'b', 'c');
    await expect.poll(() => keys.zcard(`arp:eta:due:${name}`), patiently).toBe(3);

    // The calls fail, so the worker asks before each whether to hold it.
    pod.break();
    const { client, prefix } = brokerOf(connection);
    await new FailedCalls(client, prefix, `${name}:${name}`).review({ ...record, workingTasks: [] });
    await expect.poll(pod.failures, patiently).toBe(3);
    pod.repair();
    await send('d', 'e');
    await expect.poll(() => resultsOf('d', 'e'), patiently).toEqual([success, success]);
    expect(await keys.keys(`arp:failing:${name}:${name}:held:*`)).toEqual([]);
  },
);
