import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { TestConnection } from '../../support/connection.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';

/** A port that is reserved for this file, and on which nothing listens. */
const closedAddress = `127.0.0.1:${await freePort()}`;

let cluster: BorrowedCluster;
let server: RunningRedis;
let guarded: RunningRedis;
let operator: RunningOperator;
let namespace = '';
let count = 0;
let connection: TestConnection;

beforeAll(async () => {
  [cluster, server, guarded] = await Promise.all([
    borrowCluster(),
    startRedis(),
    startRedis({ password: 'open-sesame' }),
  ]);
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop(), guarded.stop()]);
});
beforeEach(async () => {
  count += 1;
  namespace = `queues-${String(count)}`;
  connection = server.connection(count);
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
  await cluster.api.expect('POST', '/api/v1/namespaces', body);
});
afterEach(async () => {
  await cluster.api.expect('DELETE', `/api/v1/namespaces/${namespace}`);
});

async function createQueue(name: string, spec: object = {}): Promise<void> {
  await create('taskqueues', 'TaskQueue', { name, spec });
}
async function create(plural: string, kind: string, { name, spec }: { name: string; spec: object }): Promise<void> {
  const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/${plural}`;
  await cluster.api.expect('POST', path, { apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec });
}
async function unservedOf(workflow: string): Promise<unknown> {
  return (await readObject(cluster.api, 'Workflow', namespace, workflow)).status?.['unservedQueue'];
}
async function putSecret(stringData: Record<string, string>, type = 'arpeggio.dev/connection'): Promise<void> {
  const path = `/api/v1/namespaces/${namespace}/secrets`;
  await cluster.api.expect('DELETE', `${path}/arpeggio`, undefined, [404]);
  const body = { apiVersion: 'v1', kind: 'Secret', type, metadata: { name: 'arpeggio' }, stringData };
  await cluster.api.expect('POST', path, body);
}
function queue(name: string): { kind: 'TaskQueue'; namespace: string; name: string } {
  return { kind: 'TaskQueue', namespace, name };
}

describe('a TaskQueue', () => {
  test('is ready once it has a connection Secret, and shows its number of waiting tasks', async () => {
    await putSecret({ ...connection, keyPrefix: 'p:', resultKeyPrefix: 'r:' });
    await createQueue('work', { queueName: 'celery' });
    const condition = await untilCondition(cluster.api, { ...queue('work'), reason: 'Ready' });
    expect(condition).toMatchObject({ status: 'True', observedGeneration: 1 });
    const redis = new Redis(connection.broker);
    await redis.lpush('p:celery', 'a', 'b');
    await redis.hset('p:unacked', 'arp:0b9b9b6e-0000-4000-8000-000000000000.1:celery:x', '[]');
    await redis.set('p:arp:w:0b9b9b6e-0000-4000-8000-000000000000.1', '{}');
    await until('status shows the depth', 60_000, async () => {
      const { status } = await readObject(cluster.api, 'TaskQueue', namespace, 'work');
      const { queueName, waiting, held, inFlight } = status ?? {};
      return JSON.stringify([queueName, waiting, held, inFlight]) === '["celery",2,0,1]';
    });
    redis.disconnect();
  });

  test('that is paused is reported in the status of each Workflow that waits for it, with the command that resumes the queue', async () => {
    await putSecret(connection);
    await createQueue('closed', { paused: true });
    await create('workerpools', 'WorkerPool', { name: 'all', spec: { queues: ['closed'], replicas: 1 } });
    await create('workflows', 'Workflow', { name: 'waits', spec: { task: 'x', queue: 'closed' } });
    const waits = { kind: 'Workflow', namespace, name: 'waits', type: 'Succeeded', reason: 'Running' } as const;
    await until('the workflow names the queue', 60_000, async () =>
      (await untilCondition(cluster.api, waits)).message.endsWith(
        `TaskQueue closed is paused. Try: kubectl arpeggio resume queue/closed -n ${namespace}`,
      ),
    );
  });

  test('reports that no WorkerPool serves it, as do the Workflows that wait for it, until such a pool is created', async () => {
    await putSecret(connection);
    await createQueue('lonely');
    await create('workflows', 'Workflow', { name: 'waits', spec: { task: 'x', queue: 'lonely' } });
    const condition = await untilCondition(cluster.api, {
      ...queue('lonely'),
      reason: 'NoWorkerPool',
      withinMs: 60_000,
    });
    expect(condition).toMatchObject({
      status: 'True',
      message: expect.stringMatching(/an external Celery worker may/) as string,
    });
    const waits = { kind: 'Workflow', namespace, name: 'waits', type: 'Succeeded', reason: 'Running' } as const;
    await until('the workflow says what it waits for', 60_000, async () =>
      (await untilCondition(cluster.api, waits)).message.endsWith(
        `waiting for a worker: no WorkerPool serves TaskQueue lonely: create a WorkerPool that lists the queue in spec.queues, or start a Celery worker for the queue. Try: kubectl arpeggio pools -n ${namespace}`,
      ),
    );
    expect(await unservedOf('waits')).toBe('lonely');
    await create('workerpools', 'WorkerPool', {
      name: 'late',
      spec: { queues: ['lonely'], image: 'none', replicas: 0 },
    });
    await untilCondition(cluster.api, { ...queue('lonely'), reason: 'Ready' });
    await until('the workflow no longer says so', 60_000, async () => (await unservedOf('waits')) === undefined);
  });

  test('writes no status while nothing changes', async () => {
    await putSecret(connection);
    await createQueue('still');
    await untilCondition(cluster.api, { ...queue('still'), reason: 'Ready' });
    const read = async () => readObject(cluster.api, 'TaskQueue', namespace, 'still');
    const shown = async () => (await read()).status ?? {};
    // Two readings tell them, which need not come at once.
    await expect.poll(shown).toMatchObject({ waiting: 0, held: 0, inFlight: 0 });
    const before = (await read()).metadata.resourceVersion;
    const redis = new Redis(connection.broker);
    const readings = async (): Promise<number> => {
      const [, calls = '0'] = /cmdstat_llen:calls=(\d+)/.exec(await redis.info('commandstats')) ?? [];
      return Number(calls);
    };
    const first = await readings();
    await expect.poll(readings).toBeGreaterThan(first + 48);
    redis.disconnect();
    expect((await read()).metadata.resourceVersion).toBe(before);
  });

  test('reports a missing Secret, and is ready soon after the Secret is created', async () => {
    await createQueue('missing');
    const condition = await untilCondition(cluster.api, { ...queue('missing'), reason: 'ConnectionNotFound' });
    expect(condition).toMatchObject({
      status: 'False',
      message: expect.stringContaining('no Secret arpeggio') as string,
    });
    expect((await readObject(cluster.api, 'TaskQueue', namespace, 'missing')).status).not.toHaveProperty('waiting');
    await putSecret(connection);
    await untilCondition(cluster.api, { ...queue('missing'), reason: 'Ready', withinMs: 60_000 });
  });

  test.each([
    { why: 'is of another type', type: 'Opaque', data: {}, reason: 'ConnectionInvalid', says: /type Opaque/ },
    {
      why: 'lacks a key',
      data: { broker: 'redis://127.0.0.1/0' },
      reason: 'ConnectionInvalid',
      says: /results is missing/,
    },
    {
      why: 'names a host that is not allowed',
      data: {
        broker: `redis://${closedAddress.replace('127.0.0.1', '127.0.0.2')}/0`,
        results: `redis://${closedAddress.replace('127.0.0.1', '127.0.0.2')}/0`,
      },
      reason: 'HostNotAllowed',
      says: /127\.0\.0\.2/,
    },
    {
      why: 'names a port where nobody listens',
      data: { broker: `redis://${closedAddress}/0`, results: `redis://${closedAddress}/0` },
      reason: 'BrokerUnreachable',
      says: `${closedAddress} refuses connections`,
    },
    {
      why: 'names a host for results that is not allowed',
      data: { broker: 'redis://localhost/0', results: 'redis://no-such.localhost/0' },
      reason: 'HostNotAllowed',
      says: /no-such\.localhost/,
    },
  ])(
    'reports a connection Secret that $why, and is ready soon after the Secret is fixed',
    async ({ data, reason, says, type }) => {
      await putSecret({ ...(data as Record<string, string>) }, type);
      await createQueue('wrong');
      const condition = await untilCondition(cluster.api, { ...queue('wrong'), reason });
      expect(condition.message).toMatch(says);
      await putSecret(connection);
      await untilCondition(cluster.api, { ...queue('wrong'), reason: 'Ready' });
    },
  );

  test('reports a wrong password without revealing it, and is ready soon after it is fixed', async () => {
    const wrong = guarded.url.replace('open-sesame', 'open-barley');
    await putSecret({ broker: wrong, results: wrong });
    await createQueue('guarded');
    const condition = await untilCondition(cluster.api, { ...queue('guarded'), reason: 'AuthenticationFailed' });
    expect(condition.message).not.toContain('barley');
    await putSecret(guarded.connection());
    await untilCondition(cluster.api, { ...queue('guarded'), reason: 'Ready' });
  });

  test('reports whether the broker or the result store is down', async () => {
    await putSecret({ ...connection, results: `redis://${closedAddress}/0` });
    await createQueue('half');
    await untilCondition(cluster.api, { ...queue('half'), reason: 'ResultsUnreachable' });
  });

  test('reports a server that is not Redis', async () => {
    const web: Server = createServer((_request, response) => response.end('hello'));
    await new Promise<void>((resolve) => web.listen(0, '127.0.0.1', resolve));
    const other = `redis://127.0.0.1:${String((web.address() as AddressInfo).port)}/0`;
    await putSecret({ broker: other, results: other });
    await createQueue('web');
    await untilCondition(cluster.api, { ...queue('web'), reason: 'UnsupportedServer' });
    web.close();
  });

  test('reports when its server goes down, and is ready soon after it is back', async () => {
    const own = await startRedis();
    await putSecret(own.connection());
    await createQueue('breaks');
    await untilCondition(cluster.api, { ...queue('breaks'), reason: 'Ready' });
    await own.kill();
    await untilCondition(cluster.api, { ...queue('breaks'), reason: 'BrokerUnreachable' });
    await until('the depth is shown as unknown', 60_000, async () => {
      return (await readObject(cluster.api, 'TaskQueue', namespace, 'breaks')).status?.['waiting'] === undefined;
    });
    await own.restart();
    await untilCondition(cluster.api, { ...queue('breaks'), reason: 'Ready' });
    await own.stop();
  });

  test('reports when its server refuses writes and when it recovers, as do its pool and its Workflows', async () => {
    const own = await startRedis();
    const redis = new Redis(own.url);
    onTestFinished(() => redis.disconnect());
    await putSecret(own.connection());
    await createQueue('full');
    await create('workerpools', 'WorkerPool', { name: 'full', spec: { queues: ['full'], image: 'none', replicas: 0 } });
    const begin = (name: string) => create('workflows', 'Workflow', { name, spec: { task: 'x', queue: 'full' } });
    await begin('early');
    const pool = { kind: 'WorkerPool', namespace, name: 'full' } as const;
    const flow = (name: string) => ({ kind: 'Workflow', namespace, name, type: 'Succeeded' }) as const;
    const areWell = async (): Promise<void> => {
      await untilCondition(cluster.api, { ...queue('full'), reason: 'Ready' });
      await untilCondition(cluster.api, { ...pool, reason: 'ScaledToZero' });
      await untilCondition(cluster.api, { ...flow('early'), reason: 'Running' });
    };
    await areWell();
    await redis.config('SET', 'maxmemory', '1');
    await untilCondition(cluster.api, { ...queue('full'), reason: 'WritesRefused' });
    await untilCondition(cluster.api, { ...pool, reason: 'ConnectionNotReady' });
    await begin('late');
    for (const name of ['early', 'late']) {
      const { message } = await untilCondition(cluster.api, { ...flow(name), reason: 'ConnectionNotReady' });
      expect(message).toMatch(/is full and rejects writes/);
    }
    await redis.config('SET', 'maxmemory', '0');
    await areWell();
    await untilCondition(cluster.api, { ...flow('late'), reason: 'Running' });
    redis.disconnect();
    await own.stop();
  });

  test('may not use a Redis database that another namespace already uses', async () => {
    const redis = brokerKeysOf(connection);
    await redis.set('arp:claim', 'someone-else');
    await putSecret(connection);
    await createQueue('second');
    const condition = await untilCondition(cluster.api, { ...queue('second'), reason: 'ConnectionTaken' });
    expect(condition.message).toMatch(/someone-else .*arp:claim/s);
    await redis.del('arp:claim');
    await untilCondition(cluster.api, { ...queue('second'), reason: 'Ready' });
    expect(await redis.get('arp:claim')).toBe(namespace);
  });

  test('may use a Redis database whose previous namespace was deleted', async () => {
    const redis = brokerKeysOf(connection);
    const short = await openTestNamespace(cluster.api, 'short-lived', connection);
    await short.create('TaskQueue', 'first', {});
    await untilCondition(cluster.api, { kind: 'TaskQueue', namespace: short.name, name: 'first', reason: 'Ready' });
    await cluster.api.expect('DELETE', `/api/v1/namespaces/${short.name}`);
    await until('the claim is free', 60_000, async () => (await redis.exists('arp:claim')) === 0);
    // A namespace that went while no operator looked.
    await redis.mset('arp:claim', 'unseen');
    await redis.hset('arp:claim:use', { uid: 'a-uid', at: Date.now() / 1_000 - 90_000 });
    await putSecret(connection);
    await createQueue('second');
    await untilCondition(cluster.api, { ...queue('second'), reason: 'Ready' });
    expect(await redis.get('arp:claim')).toBe(namespace);
  });

  test('conflicts with another TaskQueue that has the same route or name, until one of them changes', async () => {
    await putSecret(connection);
    await createQueue('one', { routes: ['train', 'x'] });
    await untilCondition(cluster.api, { ...queue('one'), reason: 'Ready' });
    await createQueue('two', { routes: ['train'] });
    await untilCondition(cluster.api, { ...queue('one'), reason: 'RouteConflict' });
    const condition = await untilCondition(cluster.api, { ...queue('two'), reason: 'RouteConflict' });
    expect(condition.message).toContain('TaskQueue one also has the route train');
    await createQueue('three', { queueName: 'one' });
    await untilCondition(cluster.api, { ...queue('three'), reason: 'QueueNameTaken' });
    await cluster.api.expect('DELETE', objectPath('TaskQueue', namespace, 'one'));
    await untilCondition(cluster.api, { ...queue('two'), reason: 'Ready' });
    await untilCondition(cluster.api, { ...queue('three'), reason: 'Ready' });
  });
});
