// Counts the round trips to Redis with which a Celery worker ends a step of a worker-driven run, and compares what it
// writes with a worker of the last release. No operator runs: the test stores the rule that it would have left.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { releasedLauncher } from '../../released/released-launcher.ts';
import { lastRelease } from '../../released/releases.ts';
import { runPython, withGreenPools, type CeleryOptions } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = fileURLToPath(new URL('../celery/counted_steps.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
const rule: DirectRule = {
  version: 1,
  taskQueue: 'workflows',
  prefix: '',
  indexPrefix: 'arp:test:',
  uidTag: '0123abcd',
  queues: { celery: { app: 'counted' }, released: { app: 'counted' }, parked: { app: 'counted' } },
};

const redis = redisFixture();

describe.each([
  { pool: 'prefork', db: 0, celery: { release: '5.7.0' } },
  ...inFullRun(
    { pool: 'threads', db: 2, celery: { release: '5.2.7', pythonVersion: OLDEST_PYTHON } } as const,
    { pool: 'solo', db: 4, celery: { release: '5.4.0' } } as const,
    { pool: 'gevent', db: 6, celery: { requirements: withGreenPools } } as const,
    { pool: 'eventlet', db: 10, celery: { requirements: withGreenPools } } as const,
    { pool: 'asyncio', db: 8, celery: { requirements: withGreenPools } } as const,
  ),
] as const)(
  'in a chain whose workers send each next task themselves, finishing a task ($pool pool)',
  ({ pool, db, celery }) => {
    const workers: BoundProcess[] = [];
    // The app reads raw keys, so they have no prefix.
    const servers = (): CeleryOptions => ({
      app,
      ...celery,
      connection: { broker: redis.url(db), results: redis.url(db + 1) },
    });

    async function python(source: string): Promise<unknown> {
      const start = 'from driven import *\nfrom counted_steps import *\narpeggio_celery.install(app, fallback=False)';
      return JSON.parse(await runPython({ ...servers(), env }, `${start}\n${source}`)) as unknown;
    }

    beforeAll(async () => {
      const keys = new BrokerKeys('');
      const broker = redis.client({ db });
      await broker.hset(keys.traffic, 'workflows', '0 0 0 0 1');
      await broker.hset(keys.directRule('workflows'), 'rule', JSON.stringify(rule));
      await redis.client({ db: db + 1 }).sadd(`${rule.indexPrefix}direct`, 'workflows');
      const released = { podUid: 'released', queues: ['released'], launcher: releasedLauncher(lastRelease.commit) };
      workers.push(await startLaunched({ ...servers(), podUid: 'pod', pool }));
      workers.push(await startLaunched({ ...servers(), ...released }));
      // Opens the connections, and loads the scripts.
      await python("show(trips_of('', (counted.s(1, '') | counted.s('') | hooked.s())()))");
    });
    afterAll(() => Promise.all(workers.map((each) => each.stop())));

    test('takes one round trip to Redis, also with a callback, a countdown or the state STARTED', async () => {
      const shown = await python(`
show([
    trips_of('chain', (counted.s({'a': 1}, 'chain') | counted.s('chain') | counted.s('chain'))()),
    trips_of('callback', (counted.s(1, 'callback').set(link=echo.s()) | echo.s())()),
    trips_of('countdown', (counted.s(1, 'countdown') | echo.s().set(countdown=0.1))()),
    trips_of('started', (tracked.s(1, 'started') | echo.s())()),
])`);
      expect(shown).toEqual([[1, 1, 1], [1], [1], [1]]);
    });

    test('takes extra round trips to Redis if the task has a hook, is followed by a group or returns a large value', async () => {
      const shown = await python(`
trips = [
    trips_of('hook', (counted.s(1, 'hook') | hooked.s())()),
    trips_of('group', (counted.s(1, 'group') | group(echo.s(), echo.s()))()),
    trips_of('large', (counted.s(1, 'large') | echo.si(1))()),
]
redact.delay(True).get(timeout=100)
redacted = (echo.s(1) | echo.s())().get(timeout=100)
redact.delay(False).get(timeout=100)
show([[each >= 3 for [each] in trips], redacted])`);
      expect(shown).toEqual([[true, true, true], '*']);
    });

    test("sends the next task exactly once if Redis's reply is lost", async () => {
      const shown = await python(`
trips_of('lost reply', (counted.s(1, 'lost reply') | note.s('after'))())
result = (echo.s('taken') | held.s() | note.s('taken'))()
notes.blpop('taken:began', 100)
notes.hset(record_key_of(json.loads(record_of(result)['meta'])['uid']), 'owner', 'Operator')
notes.rpush('taken:open', 1)
drain()
stored = app.backend.get_task_meta(result.parent.id)
show([notes.llen('after'), notes.llen('taken'), claims_of(result), stored['status'], 'arpeggio_cleared' in stored])`);
      expect(shown).toEqual([1, 0, ['Succeeded', null, null], 'SUCCESS', false]);
    });

    test("sends the next task exactly once even if Redis both drops its reply and loses the chain's state", async () => {
      const shown = await python(`
keys = ['lost reply and record', 'lost reply without record']
for key in keys:
    trips_of(key, (counted.s(1, key) | note.s(key))())
show([notes.llen(key) for key in keys])`);
      expect(shown).toEqual([1, 1]);
    });

    test("still counts as a success if a soft time limit interrupts the wait for Redis's reply", async () => {
      const shown = await python(`
result = (counted.s(1, 'time limit').on_error(note.s('errback')) | note.s('limited'))()
trips_of('time limit', result)
show([result.parent.state, claims_of(result).count('Succeeded'), notes.llen('limited'), notes.llen('errback')])`);
      expect(shown).toEqual(['SUCCESS', 2, 1, 0]);
    });

    test(`writes the same data to Redis as Arpeggio ${lastRelease.version} does, so that workers of both versions can share a chain`, async () => {
      const shown = await python(`
shared = chain(invert.s(2), *(invert.s().set(queue=queue) for queue in ('released', 'celery', 'released')))()
show([shared.get(timeout=100), claims_of(shared), written_by('celery'), written_by('released')])`);
      const [value, claims, written, ofRelease] = shown as unknown[];
      expect([value, claims]).toEqual([2, ['Succeeded', 'Succeeded', 'Succeeded', 'Succeeded']]);
      expect(written).toEqual(ofRelease);
    });
  },
);
