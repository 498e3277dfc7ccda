import { describe, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { decideReplicas } from '#core/pools/scaling/decide-replicas.ts';
import { defined } from '#core/base/defined.ts';
import { scalingSpecOf } from '#operator/controllers/worker-pool/pool-demand.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { withUnresponsivePods } from '#operator/controllers/worker-pool/pool-unresponsive.ts';
import { UnresponsivePods } from '#operator/observed/workers/unresponsive-pods.ts';

interface Moment {
  readonly lease?: object;
  readonly held?: number;
  readonly waiting?: number;
  readonly isReady?: boolean;
  readonly refusal?: object;
  readonly refusesClients?: boolean;
  readonly podStatus?: object;
}

/** A pool with one pod of four slots. The function observes it at a second. */
function watchPool(tasksPerSlot = 1) {
  const autoscaling = { minReplicas: 0, maxReplicas: 9, scaleDownDelay: '1m', tasksPerSlot };
  const pool = { spec: { concurrency: 4, autoscaling } } as WorkerPool;
  const parsed = parseConnection({ broker: 'amqp://rabbit', results: 'redis://redis' });
  const connection = { settings: parsed.ok && parsed.value };
  const tracker = new UnresponsivePods();
  return (second: number, moment: Moment = {}) => {
    const { lease, held = 0, waiting = 0, isReady = true, refusal, refusesClients, podStatus: status } = moment;
    const observed = {
      connection: { state: 'Ready', connection, refusal },
      pods: [{ name: 'a' }],
      workers: [{ uid: 'u', held, isReady, object: { metadata: { name: 'a' }, spec: { nodeName: 'n' }, status } }],
      leases: lease === undefined ? [] : [{ podUid: 'u', ...lease }],
      demand: { waiting, held: 0, inFlight: held },
    } as unknown as PoolObservation;
    const redisServers = { get: () => [{ refusesClients }] } as never;
    const seen = withUnresponsivePods(observed, { pool, tracker, redisServers, nowMs: second * 1_000 });
    const inputs = { replicas: 1, ...defined({ demand: seen.demand, closedSlots: seen.closedSlots }) };
    return {
      message: seen.unresponsive?.report.message,
      replicas: decideReplicas(scalingSpecOf(pool), inputs, [], 0).replicas,
    };
  };
}

const online = { lease: {} };

describe('a pod whose worker has stopped renewing its lease in Redis', () => {
  test('is reported as unresponsive after 12 s, in a message that names the Redis and RabbitMQ servers that the worker cannot reach', () => {
    const at = watchPool();
    at(0, online);
    expect([at(1, { held: 1 }).message, at(12, { held: 1 }).message]).toEqual([undefined, undefined]);
    expect(at(13, { held: 1 }).message).toMatch(
      /^the worker in pod a on node n has not reported to the Redis at redis:6379 since .* or from the RabbitMQ at rabbit:5672, or a task blocks its process. The pod keeps its 1 task/,
    );
    expect(at(14, online).message).toBeUndefined();
  });

  test.each([
    { held: 1, waiting: 0, tasksPerSlot: 1, replicas: 1 },
    { held: 1, waiting: 1, tasksPerSlot: 1, replicas: 2 },
    { held: 0, waiting: 1, tasksPerSlot: 1, replicas: 2 },
    { held: 4, waiting: 4, tasksPerSlot: 1, replicas: 2 },
    { held: 1, waiting: 1, tasksPerSlot: 10, replicas: 2 },
  ])('does not count as capacity when the pool scales: %j', ({ tasksPerSlot, replicas, ...load }) => {
    const at = watchPool(tasksPerSlot);
    at(0, online);
    at(1, load);
    expect(at(13, load).replicas).toBe(replicas);
  });

  test.each([{ refusal: {} }, { refusesClients: true }])(
    'is not replaced by an extra pod during a Redis fault or for 40 s afterwards: %j',
    (fault) => {
      const at = watchPool();
      at(0, online);
      for (const second of [1, 100]) expect(at(second, { ...fault, waiting: 1 })).toEqual({ replicas: 1 });
      for (const second of [101, 140]) expect(at(second, { waiting: 1 })).toEqual({ replicas: 1 });
      expect(at(141, { waiting: 1 }).replicas).toBe(2);
    },
  );

  test.each([
    { is: 'restarts', moment: { isReady: false }, isReported: false },
    { is: 'is on a lost node', moment: { held: 1, podStatus: { phase: 'Unknown' } }, isReported: false },
    { is: 'is blocked by a task before it is ready', moment: { isReady: false, held: 1 }, isReported: true },
  ])(
    'is reported as unresponsive only if nothing else explains it (a pod that $is is reported: $isReported)',
    ({ moment, isReported }) => {
      const at = watchPool();
      at(0, online);
      at(1, moment);
      expect(at(100, moment).message !== undefined).toBe(isReported);
    },
  );
});

test('a pod whose worker has never come online does not count as unresponsive, so no extra pod is added in its place', () => {
  const at = watchPool();
  for (const second of [0, 100]) expect(at(second, { waiting: 1 })).toEqual({ replicas: 1 });
});

test('a worker that reports having no connection to RabbitMQ counts as unresponsive', () => {
  const at = watchPool();
  at(0, online);
  at(1, { lease: { lacksBroker: true } });
  expect(at(13, { lease: { lacksBroker: true } }).message).toContain(
    'has had no connection to the RabbitMQ at rabbit:5672',
  );
});

test.each([{ lacksBroker: true }, { lacksResults: true }])(
  'a ready pod whose worker already reports a lost connection when the operator starts counts as unresponsive after 40 s: %j',
  (lease) => {
    const at = watchPool();
    expect([at(0, { lease }).message, at(39, { lease }).message]).toEqual([undefined, undefined]);
    expect(at(40, { lease }).message).toContain('has had no connection to');
  },
);
