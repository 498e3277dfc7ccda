import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { forRelease, runPython, withGreenPools } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { brokerKeysOf, brokerOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/keyed.py', import.meta.url).pathname;
const server = redisFixture();
const keys = new BrokerKeys('');
const volume = mkdtempSync(join(tmpdir(), 'arpeggio-unique-'));
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 90_000, interval: 20 });
afterAll(() => rmSync(volume, { recursive: true, force: true }));

const keyed = trafficRulesOf({
  perKey: { key: 'kwargs.tenant', maxInFlight: 1 },
  unique: [{ task: 'first' }, { task: 'rare' }, { task: 'last', key: 'args[0]', keep: 'Last' }],
});
const rules = new Map([
  ['celery', { ...keyed, keptFailures: 100 }],
  ['turns', trafficRulesOf({ perKey: { key: 'kwargs.tenant' } })],
]);

const survivor = 'canvas-survivor';
/** By the function in `celery/keyed_calls.py`, what its callers see. */
const rows = {
  mutex: [0, 'mutex-2'],
  early_mutex: [0, 'early-2'],
  turns: [0, 'quiet', true],
  send_task: ['sent-survivor', 1, ['before_start', 'on_success', 'task_success']],
  call_after_result: 8,
  update_during_run: [[1, 4, 4, 4], 2],
  canvases: [survivor, [survivor, 'other', survivor], [survivor, survivor], 1],
  failure: ['NoStock', true, 'NoStock', ['before_start', 'on_failure', 'task_failure']],
  ignored_result: [['before_start', 'on_success', 'task_success'], 1],
  rate_limit: [true, true, true],
  own_headers: [],
  typed_value: [true, true, 1],
  retry: ['1', '1', 2],
  own_end: ["'by hand'", "'by hand'", 1],
  replaced: ["'replaced'", "'replaced'", 1],
  newest_replaced: ['replaced', 'replaced', 2],
  requeued: 'awaited',
  rejected: ['Reject', 1],
  revoked_while_waiting: ['REVOKED', 3, 3, 'REVOKED'],
  terminated: [true, 'REVOKED'],
  time_limit: ['TimeLimitExceeded', 'TimeLimitExceeded'],
  lost_process: ['WorkerLostError', 'WorkerLostError', 1],
  pickled: ['{1, 2}', '{1, 2}', 1],
};
type Row = keyof typeof rows;

interface Kind {
  readonly name: string;
  /** More keys of the connection Secret. */
  readonly keys?: Readonly<Record<string, string>>;
  readonly options: Partial<LaunchOptions> & { readonly concurrency: number };
  readonly pods: readonly string[];
  readonly rows: readonly Row[];
}

const allBut = (...left: readonly Row[]): Row[] => (Object.keys(rows) as Row[]).filter((row) => !left.includes(row));
const pickles = { result_serializer: 'pickle', accept_content: ['json', 'pickle'], worker_pool_start_method: 'spawn' };
const prefork: Kind = {
  name: 'two prefetching workers',
  options: { concurrency: 2, settings: { prefetch: 4 } },
  keys: { values: 'volume://large' },
  pods: ['pod-a', 'pod-b'],
  rows: allBut('pickled'),
};
const kinds: readonly Kind[] = [
  prefork,
  {
    name: 'Celery 5.2 with threads',
    options: { release: '5.2.7', pool: 'threads', concurrency: 3 },
    pods: ['pod-a'],
    rows: allBut('pickled', 'terminated', 'time_limit', 'lost_process'),
  },
  {
    name: 'gevent with early acks',
    options: { requirements: withGreenPools, pool: 'gevent', concurrency: 3, settings: { acks: 'Early' } },
    pods: ['pod-a'],
    rows: ['mutex', 'turns', 'send_task', 'update_during_run', 'failure', 'retry', 'terminated', 'time_limit'],
  },
  {
    name: 'spawned processes with pickle',
    options: { concurrency: 2, env: { OWN_SETTINGS: JSON.stringify(pickles) } },
    pods: ['pod-a'],
    rows: ['send_task', 'pickled', 'own_headers', 'lost_process'],
  },
  {
    name: 'two of Celery 5.4 with solo',
    options: { release: '5.4.0', pool: 'solo', concurrency: 1 },
    pods: ['pod-a', 'pod-b'],
    rows: ['early_mutex', 'turns', 'send_task', 'failure'],
  },
];

describe.each(kinds)('per-key limits and deduplication of equal task calls, with Celery workers ($name)', (kind) => {
  const db = kinds.indexOf(kind);
  const pods = new Map<string, BoundProcess>();
  let client: Redis;
  let seen: Record<string, unknown>;
  const connection = () => forRelease(kind.options.release, { ...server.connection(db), ...kind.keys });
  const options = () => ({ app, connection: connection(), ...kind.options });
  const python = async (source: string): Promise<unknown> =>
    JSON.parse(await runPython(options(), `from keyed_calls import *\n${source}`));
  const openBroker = () => operatorBrokerOnRedis({ ...brokerOf(connection()), openSubscriber: () => server.client() });

  beforeAll(async () => {
    client = server.client({ db });
    await openBroker().records.setRules(rules);
    await client.set('slots', kind.pods.length * kind.options.concurrency);
    const env = { ARPEGGIO_VALUES_PATH: volume, ...kind.options.env };
    await Promise.all(
      kind.pods.map(async (podUid) =>
        pods.set(podUid, await startLaunched({ ...options(), env, podUid, queues: [...rules.keys()] })),
      ),
    );
    seen = (await python(`play(${JSON.stringify(kind.rows)})`)) as typeof seen;
  }, 400_000);
  afterAll(() => Promise.all([...pods.values()].map((pod) => pod.stop(0))));

  test.each(kind.rows)('callers of equal tasks each get the correct task state and result (scenario: %s)', (row) => {
    expect(seen[row]).toEqual(rows[row]);
  });

  if (kind.options.pool === 'threads')
    test('a message that a stopping worker requeues is again the first in line among the messages with its key', async () => {
      const send = (id: string): string => `rare.apply_async(['${id}'], {'tenant': 't'}, task_id='${id}')`;
      await python(`${send('one')}; parked(${send('two')}); print(0)`);
      await pods.get('pod-a')?.stop(90_000);
      await openBroker().maintainKeyQueues('celery');
      expect(await brokerKeysOf(connection()).zrange(`${keys.keyQueues('celery')}line$=t`, '0', '-1')).toEqual([
        'one',
        'two',
      ]);
    });

  if (kind !== prefork) return;

  test('the task history links a duplicate call to the call that ran in its place', async () => {
    await until(async () => {
      const notes = (await resultKeysOf(connection()).lrange(attemptEventListKey, 0, -1)).flatMap(
        (text) => (JSON.parse(text) as AttemptEventBatch).notes,
      );
      const ends = notes.filter(({ attempt }) => attempt !== 'Begun');
      expect(ends.find(({ id }) => id === 'sent-merged')).toMatchObject({ mergedInto: 'sent-survivor' });
      expect(ends.find(({ id }) => id === 'failure-merged')).toMatchObject({ error: "NoStock('no tea')" });
    });
    await until(async () =>
      expect((await brokerKeysOf(connection()).lrange(keys.deadLetters('celery'), 0, -1)).join()).toContain('NoStock'),
    );
    expect((await brokerKeysOf(connection()).lrange(keys.deadLetters('celery'), 0, -1)).join()).not.toContain(
      'failure-merged',
    );
  });

  test('equal calls from two Workflows and a client run once, and all three get the large result', async () => {
    const workflows = await CeleryWorkflows.open(connection(), 'celery', { valuesAbove: 64 * 1024 });
    try {
      const spec = { chain: [{ task: 'first', args: ['large', 'large'] }, { task: 'size' }] };
      const one = workflows.run(spec);
      await until(async () => expect(await client.llen('ran:large')).toBe(1));
      const other = workflows.run(spec);
      await until(async () =>
        expect(await brokerKeysOf(connection()).hlen(`${keys.keyQueues('celery')}texts`)).toBe(1),
      );
      const plain = python("r = parked(first.delay('large', 'large')); open_gate('large'); print(len(value(r)))");
      expect([await plain, (await one).result, (await other).result]).toEqual([200_000, '200000', '200000']);
      expect(await client.llen('ran:large')).toBe(1);
    } finally {
      workflows.close();
    }
  });

  test("when the worker of a deduplicated task is killed, all callers get the outcome of the task's next execution", async () => {
    const ended = python("both = pair('killed'); notes.set('merged', 1); print(len({value(each) for each in both}))");
    await until(async () => expect(await client.exists('merged')).toBe(1));
    const podUid = (await client.get('worker:killed'))?.replace('celery@', '') ?? '';
    await pods.get(podUid)?.stop(0);
    await client.set('open:killed', 1);
    await openBroker().retire(podUid, 'Stopped');
    expect([await ended, await client.llen('ran:killed')]).toEqual([1, 2]);
  });
});
