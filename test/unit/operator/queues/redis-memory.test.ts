import { describe, expect, test } from 'vitest';
import { nextClientsState, type ClientsReading, type ClientsState } from '#core/connection/redis-clients.ts';
import { nextMemoryState, type MemoryReading, type MemoryState } from '#core/connection/redis-memory.ts';
import { setRedisGauges } from '#core/reports/telemetry/redis-gauges.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import type { Verdict } from '#operator/conditions/condition-list.ts';
import { judgeRedisMemory } from '#operator/conditions/redis-memory-available.ts';
import { ConnectionFindings } from '#operator/connections/connection-findings.ts';
import { watchRedisMemory } from '#operator/maintenance/watch-redis-memory.ts';
import { attentionItemsOf } from '../../../../dashboard/page/rows/attention.ts';
import { queueRow } from '../../../../dashboard/server/rows/queue-row.ts';
import { jobHarnessOf } from '../../../support/fixtures/job-harness.ts';
import { condition, queue, ready } from '../../../support/fixtures/why-objects.ts';

const MIB = 1024 ** 2;
type Reading = number | Partial<MemoryReading>;

/** A number is the used MiB of a server with a limit of 100 MiB. */
function readingOf(reading: Reading): MemoryReading {
  const fields = typeof reading === 'number' ? { usedBytes: reading * MIB } : reading;
  return { usedBytes: 90 * MIB, limitBytes: 100 * MIB, evicts: false, oomErrors: 0, ...fields };
}

/** The readings are ten seconds apart. */
function stateAfter(...readings: readonly Reading[]): MemoryState {
  let state: MemoryState | undefined;
  for (const [index, reading] of readings.entries()) state = nextMemoryState(state, readingOf(reading), index * 10_000);
  return state!;
}

const series = (count: number, valueAt: (index: number) => number) =>
  Array.from({ length: count }, (_, i) => valueAt(i));
const refused = { oomErrors: 3 };

test.each<[string, readonly Reading[], string]>([
  ['below 80 %', [79.9], 'MemoryAvailable'],
  ['at 80 %', [80], 'RedisNearlyFull'],
  ['just below 80 % again', [80, 78.5], 'RedisNearlyFull'],
  ['below 78 % again', [80, 77.9], 'MemoryAvailable'],
  ['at its limit', [100], 'RedisFull'],
  ['below its limit, after refusing a client', [99, refused, refused], 'RedisFull'],
  ['30 s after the last refusal', [99, refused, refused, refused, refused], 'RedisNearlyFull'],
  ['with refusals from before the first reading', [refused], 'RedisNearlyFull'],
  ['with a raised limit after a refusal', [99, { ...refused, limitBytes: 200 * MIB }], 'MemoryAvailable'],
  ['that evicts at its limit', [{ usedBytes: 100 * MIB, evicts: true }], 'RedisNearlyFull'],
  ['without a limit', [{ limitBytes: 0 }], 'NoMemoryLimit'],
  ['that hides its limit', [{ limitBytes: undefined }], 'MemoryLimitUnknown'],
  ['that hides its limit and refuses', [{ limitBytes: undefined }, { ...refused, limitBytes: undefined }], 'RedisFull'],
])(
  'the status condition on Redis memory warns from 80 % of maxmemory, and reports a full Redis: usage %s',
  (_why, readings, reason) => {
    expect(stateAfter(...readings).reason).toBe(reason);
  },
);

test.each<[string, readonly Reading[], number | undefined]>([
  ['is unknown at first', [80, 81], undefined],
  ['follows steady growth', [78, 79, 80], 200],
  ['follows a burst after a quiet time', [...series(80, () => 20), ...series(6, (i) => 30 + 10 * i)], 20],
  ['follows slow growth', series(91, (i) => 89 + i / 90), 9_000],
  ['ignores noise', series(90, (i) => 85 + (i % 2) * 0.05), Infinity],
  ['has no end while a backlog drains', [...series(60, (i) => 30 + i), ...series(7, (i) => 89 - i)], Infinity],
])('the operator estimates the time until Redis is full: the estimate %s', (_why, readings, seconds) => {
  const { secondsUntilFull } = stateAfter(...readings);
  expect(secondsUntilFull && Math.round(secondsUntilFull)).toBe(seconds);
});

describe('the status message about a nearly full Redis', () => {
  const servers = [
    { server: 'broker:6379', state: stateAfter(10) },
    { server: 'results:6379', state: stateAfter(78, 79, 80) },
  ];
  const letters = { server: 'results:6379', what: 'dead letters', bytes: 50 * MIB, remedy: 'drop them' };

  test('names the fuller server, the time left, what uses its memory and the remedy', () => {
    const others = [
      { ...letters, server: 'broker:6379' },
      { ...letters, what: 'logs', bytes: 100 },
    ];
    expect(judgeRedisMemory(servers, [letters, ...others])).toMatchObject({
      status: 'False',
      message:
        'the Redis at results:6379 uses 80 % of its maxmemory of 100 MiB, and at the current growth rate it will be full in about 3 minutes. It uses about 50 MiB for dead letters, 30 MiB for results and other data. Raise maxmemory, or drop them',
    });
  });

  test('blames stored results and other applications if nothing else explains the memory usage', () => {
    expect(judgeRedisMemory(servers, []).message).toMatch(
      /minutes\. Raise maxmemory, or store fewer results.*other applications/,
    );
  });
});

test.each<[string, boolean, Partial<ClientsReading>[]]>([
  ['at its limit', true, [{ connected: 100 }]],
  ['that hides its limit and has refused one', true, [{ limit: undefined }, { limit: undefined, rejected: 6 }]],
  ['with refusals from before the first reading', false, [{}, {}]],
  ['30 s after a refusal', true, [{ rejected: 0 }, {}, {}, {}, {}]],
  ['40 s after a refusal', false, [{ rejected: 0 }, {}, {}, {}, {}, {}]],
  ['whose limit was raised', false, [{ connected: 100 }, { limit: 200, rejected: 9 }]],
])(
  'the operator detects that Redis has recently refused clients because of `maxclients`: for a Redis %s, the result is %s',
  (_which, refuses, readings) => {
    let state: ClientsState | undefined;
    for (const [index, reading] of readings.entries())
      state = nextClientsState(state, { limit: 100, connected: 90, rejected: 5, ...reading }, index * 10_000);
    expect(state?.refusedAtMs !== undefined).toBe(refuses);
  },
);

test('the metrics show every measurement of Redis memory usage, but the status condition on Redis memory changes at most once a minute', async () => {
  const ref = { namespace: 'ml', name: 'arpeggio' };
  const redisMemory = new ConnectionFindings<never>();
  const redisMemoryVerdicts = new ConnectionFindings<Verdict>();
  const client = (usedMiB: number) => ({ usedMiB, memory: () => Promise.resolve(null) });
  const brokerClient = client(81);
  const results = client(10);
  const clients = { limit: 100, connected: 1, rejected: 0 };
  const redisServers = new ConnectionFindings();
  const ports = { readMemory: ({ usedMiB }: typeof results) => Promise.resolve({ ...readingOf(usedMiB), clients }) };
  const bench = jobHarnessOf({ watchRedisMemory }, { ports, redisMemory, redisMemoryVerdicts, redisServers });
  const [operatorBroker, operatorResults] = ['broker', 'results'].map((host) => ({ host, port: 1 }));
  const settings = { operatorBroker, operatorResults };
  const connection = { ref, settings, brokerClient, results, brokerRunId: 'a', resultsRunId: 'b' };
  let changes = 0;
  redisMemoryVerdicts.subscribe(() => (changes += 1));
  const statuses: unknown[] = [];
  redisServers.subscribe(() => statuses.push(redisServers.get(ref)));
  bench.open(connection);
  await bench.clock.advance(0);
  for (let poll = 0; poll < 30; poll += 1) {
    brokerClient.usedMiB += 0.5;
    await bench.clock.advance(10_000);
  }
  // The first message, the first estimate, and one for each further minute.
  expect(changes).toBe(6);
  expect(statuses).toMatchObject([
    [
      { id: 'a', roles: ['Broker'], maxClients: 100 },
      { id: 'b', roles: ['Results'] },
    ],
  ]);
  const gauges: string[] = [];
  setRedisGauges(
    [queue('mail', {})],
    (of) => redisMemory.get(of),
    (name, labels, value) =>
      gauges.push(`${name} ${String(Object.values(labels).at(-1))} ${value && Math.round(value)}`),
  );
  expect(gauges).toEqual([
    'arpeggio_connection_writes_refused arpeggio 0',
    `arpeggio_redis_memory_used_bytes broker:1 ${96 * MIB}`,
    `arpeggio_redis_memory_limit_bytes broker:1 ${100 * MIB}`,
    'arpeggio_redis_memory_full_in_seconds broker:1 80',
    `arpeggio_redis_memory_used_bytes results:1 ${10 * MIB}`,
    `arpeggio_redis_memory_limit_bytes results:1 ${100 * MIB}`,
  ]);
  bench.end();
});

describe('several TaskQueues that share one Redis', () => {
  const queuesWith = (reason: string, readiness = ready) => {
    const conditions = [readiness, condition('RedisMemoryAvailable', 'False', reason, 'dead letters take it')];
    return ['one', 'two'].map((name) => queue(name, { conditions }));
  };
  const sentence = 'connection arpeggio: dead letters take it';

  test('produce a single warning when that Redis is nearly full, in `kubectl arpeggio doctor` and in the dashboard', () => {
    const queues = queuesWith('RedisNearlyFull');
    expect(findTroubles({ queues })).toMatchObject([{ level: 'Warning', why: { sentence } }]);
    const lists = { queues: queues.map(queueRow) } as unknown as Parameters<typeof attentionItemsOf>[0];
    expect(attentionItemsOf(lists, 0)).toMatchObject([{ why: { sentence }, sufferers: [{ name: 'two' }] }]);
  });

  test('produce a single `kubectl arpeggio doctor` finding when that Redis is full, which says what uses the memory', () => {
    const queues = queuesWith('RedisFull', condition('Ready', 'False', 'WritesRefused', 'it is full'));
    expect(findTroubles({ queues })).toMatchObject([{ why: { sentence, cause: 'RedisFull' } }]);
  });

  test("set the metric for refused writes when that Redis is full, even if the operator's own test write still succeeds", () => {
    const values: unknown[] = [];
    setRedisGauges(
      queuesWith('RedisFull'),
      () => undefined,
      (_name, _labels, value) => values.push(value),
    );
    expect(values).toEqual([1]);
  });
});
