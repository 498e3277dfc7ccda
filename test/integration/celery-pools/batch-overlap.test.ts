// A prefork worker with one slot fetches and stores the values of a map's batches while another batch runs. The value
// store is a fake, which can delay and refuse an upload.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { letterStoreFixture } from '../../support/servers/letter-store.ts';

const app = new URL('../celery/overlapping.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 20_000, interval: 10 };
const spec = {
  chain: [{ map: { task: 'prepare', range: 5 } }, { map: { task: 'infer', batch: 1 } }, { task: 'letters' }],
};

const store = letterStoreFixture();

describe.each(['Redis', 'RabbitMQ'])('a map with `batch` in a Celery pool with one slot, on %s', (broker) => {
  let workflows: CeleryWorkflows;
  let pod: BoundProcess;
  let podUid: string;
  let pods = 0;

  const begun = async () => (await workflows.redis.lrange('begun', 0, -1)).join('');
  const record = () => new BrokerKeys('').unackedSet(`:ml:cpu:${podUid}.1`);
  // A task that has not begun has a time in the far future.
  const waiting = () => workflows.brokerKeys.zcount(record().unackedIndex, Date.now() / 1_000 + 1e8, '+inf');
  const startPod = async (): Promise<void> => {
    podUid = `pod-${(pods += 1)}`;
    pod = await startLaunched({ app, requirements: withGreenPools, connection: workflows.connection, podUid });
  };
  const startUntilUploading = async () => {
    const run = await workflows.start(spec);
    await expect.poll(() => store.requests, patiently).toContain('PUT C');
    await expect.poll(begun, patiently).toMatch(/^0123/);
    return run;
  };

  beforeAll(async () => {
    const connection = broker === 'Redis' ? redis.connection(0) : withBroker(redis.connection(1), rabbit.url);
    if (broker === 'RabbitMQ') {
      const transport = openAmqp({ address: rabbit.address, name: 'test' });
      await transport.prepare({ queue: 'celery' }).finally(() => transport.close());
    }
    const payloadLimits = { ...defaultPayloadLimits, byReference: 'ForTasks' } as const;
    workflows = await CeleryWorkflows.open({ ...connection, ...store.keys() }, 'celery', { payloadLimits });
    await startPod();
  });
  afterAll(async () => {
    await pod.stop(0);
    workflows.close();
  });
  beforeEach(async ({ onTestFailed }) => {
    onTestFailed(() => console.log(store.requests.join(), pod.output().slice(-4_000)));
    await workflows.redis.del('begun', 'hold:2', 'hold:3');
  });

  test('fetches the values of the next batch during a call, and gives that batch back if the call takes long', async () => {
    store.upload.resolve(200);
    await workflows.redis.set('hold:2', 1);
    const run = await workflows.start(spec);
    await expect.poll(() => store.requests, patiently).toContain('GET d');
    expect(await waiting()).toBe(1);
    await expect.poll(waiting, patiently).toBe(0);
    expect(await begun()).toBe('012');
    await workflows.redis.del('hold:2');
    expect((await run.ended).result).toBe('"ABCDE"');
    expect(await begun()).toHaveLength(5);
    expect(store.requests.filter((each) => each === 'GET c')).toHaveLength(1);
  });

  test('runs the next batches during an upload, whose failure fails only its own batch', async () => {
    const run = await startUntilUploading();
    store.upload.resolve(403);
    const { result, states } = await run.ended;
    expect(result).toMatch(/ValueNotStored.*the result cannot be stored/);
    expect(states.slice(-5, -1)).toEqual(['Succeeded', 'Succeeded', 'Failed', 'Succeeded']);
    await expect.poll(() => workflows.brokerKeys.hlen(record().unacked), patiently).toBe(0);
  });

  test('stops an upload and a call when the run is cancelled, and goes on with other runs', async () => {
    await workflows.redis.set('hold:3', 1);
    const run = await startUntilUploading();
    run.configure({ cancel: true });
    expect((await run.ended).state).toBe('Cancelled');
    await expect.poll(() => workflows.brokerKeys.hlen(record().unacked), patiently).toBe(0);
    expect(await begun()).toBe('0123');
    store.upload.resolve(200);
    await workflows.redis.del('hold:3');
    expect((await workflows.run(spec)).result).toBe('"ABCDE"');
  });

  test('finishes an upload before it stops, and runs no batch twice', async () => {
    const run = await startUntilUploading();
    const stopped = pod.stop(30_000);
    await expect.poll(() => pod.output(), patiently).toContain('Warm shutdown');
    const draining = pod;
    await startPod();
    expect(draining.child.exitCode).toBeNull();
    store.upload.resolve(200);
    await stopped;
    expect((await run.ended).result).toBe('"ABCDE"');
    expect(await begun()).toHaveLength(5);
  });

  test('runs a batch again if its pod is killed during the upload', async () => {
    const run = await startUntilUploading();
    await pod.stop(0);
    store.upload.resolve(200);
    await workflows.requeueFromFirstWorker(podUid);
    await startPod();
    expect((await run.ended).result).toBe('"ABCDE"');
    expect(await begun()).toMatch(/^012.*2/);
  });
});
