// A TypeScript worker with one slot fetches and stores the values of a map's batches while another batch runs.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { letterStoreFixture } from '../../support/servers/letter-store.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const tasks = new URL('../worker/overlapping-tasks.ts', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const store = letterStoreFixture();
const patiently = { timeout: 20_000, interval: 10 };
const spec = {
  chain: [
    { map: { task: 'prepare', range: 5, binary: true } },
    { map: { task: 'infer', batch: 1, binary: true } },
    { task: 'letters' },
  ],
};

const brokers = ['Redis', ...inFullRun('RabbitMQ')];

describe.each(brokers)('a map with `batch` in a TypeScript pool with one slot, on %s', (broker) => {
  let workflows: CeleryWorkflows;
  let pod: WorkerProcess;
  let podUid: string;
  let pods = 0;

  const begun = async () => (await workflows.redis.lrange('begun', 0, -1)).join('');
  const inFlight = () => workflows.brokerKeys.hlen(new BrokerKeys('').unacked);
  const startPod = async (): Promise<void> => {
    const { connection } = workflows;
    podUid = `pod-${(pods += 1)}`;
    const env = { NOTES_URL: connection.results };
    pod = await startWorker({ connection, tasks, queues: 'q', concurrency: 1, podUid, env });
  };
  /** The batch 2 is held until the result of the batch before is stored, or it would keep its slot. */
  const startUntilOverlapping = async () => {
    await workflows.redis.mset('hold:2', 1, 'hold:3', 1);
    const run = await workflows.start(spec);
    await expect.poll(begun, patiently).toBe('012');
    await expect.poll(inFlight, patiently).toBe(1);
    await workflows.redis.del('hold:2');
    await expect.poll(() => store.requests, patiently).toContain('PUT C');
    await expect.poll(begun, patiently).toBe('0123');
    return run;
  };

  beforeAll(async () => {
    const connection = broker === 'Redis' ? redis.connection(0) : withBroker(redis.connection(1), rabbit.url);
    if (broker === 'RabbitMQ') {
      const transport = openAmqp({ address: rabbit.address, name: 'test' });
      await transport.prepare({ queue: 'q' }).finally(() => transport.close());
    }
    const payloadLimits = { ...defaultPayloadLimits, byReference: 'ForTasks' } as const;
    workflows = await CeleryWorkflows.open({ ...connection, ...store.keys() }, 'q', { payloadLimits });
    await startPod();
  });
  afterAll(async () => {
    await pod.stop('SIGKILL');
    workflows.close();
  });
  beforeEach(async ({ onTestFailed }) => {
    onTestFailed(() => console.log(store.requests.join(), pod.output().slice(-4_000)));
    await workflows.redis.del('begun', 'hold:2', 'hold:3');
  });

  test('runs the next batch during an upload, and finishes both when it drains', async () => {
    const run = await startUntilOverlapping();
    expect(await inFlight()).toBeGreaterThanOrEqual(2);
    const stopped = pod.stop('SIGTERM');
    await workflows.redis.del('hold:3');
    await expect.poll(() => store.requests, patiently).toContain('PUT D');
    const draining = pod;
    await startPod();
    expect(draining.child.exitCode).toBeNull();
    store.upload.resolve(200);
    expect(await stopped).toBe(0);
    expect((await run.ended).result).toBe('"ABCDE"');
    expect(await begun()).toBe('01234');
  });

  test('loses no batch if its pod is killed during the upload', async () => {
    const run = await startUntilOverlapping();
    await pod.stop('SIGKILL');
    store.upload.resolve(200);
    await workflows.redis.del('hold:3');
    await workflows.requeueFromFirstWorker(podUid);
    await startPod();
    expect((await run.ended).result).toBe('"ABCDE"');
    expect((await workflows.redis.lrange('begun', 0, -1)).toSorted().join('')).toBe('0122334');
  });
});
