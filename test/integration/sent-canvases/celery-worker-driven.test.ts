// Runs the canvases of `arpeggio_celery` on a Celery pool while no operator runs. The test stores the rule that the
// operator would have left, and reads the claims from the records.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { plainConnection, withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython, type CeleryOptions } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { NEWEST_PYTHON, OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = fileURLToPath(new URL('../celery/driven.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
const rule: DirectRule = {
  version: 1,
  taskQueue: 'workflows',
  prefix: '',
  indexPrefix: 'arp:test:',
  uidTag: '0123abcd',
  queues: { celery: { app: 'driven' } },
};

const redis = redisFixture();
const rabbit = rabbitFixture();

describe.each([
  { broker: 'Redis', db: 0, release: '5.7.0', pythonVersion: NEWEST_PYTHON },
  ...inFullRun({ broker: 'RabbitMQ', db: 1, release: '5.2.7', pythonVersion: OLDEST_PYTHON }),
] as const)(
  'canvases whose workers send each next task themselves, while no operator runs ($broker, Celery $release)',
  (row) => {
    const { broker, db, release, pythonVersion } = row;
    let worker: BoundProcess;
    const servers = (): CeleryOptions => ({
      app,
      release,
      pythonVersion,
      // The test writes the operator's rule itself, and edits raw keys.
      connection: withBroker(plainConnection(redis.url(db)), broker === 'Redis' ? undefined : rabbit.url),
    });

    async function python(source: string): Promise<unknown> {
      const start = 'from driven import *\narpeggio_celery.install(app, fallback=False)';
      return JSON.parse(await runPython({ ...servers(), env }, `${start}\n${source}`)) as unknown;
    }

    function brokerKeys(): BrokerKeys {
      const vhost = decodeURIComponent(new URL(rabbit.url).pathname.slice(1)) || '/';
      return new BrokerKeys(broker === 'Redis' ? '' : inFlightKeyPrefix('', { vhost }));
    }

    beforeAll(async () => {
      const keys = brokerKeys();
      const client = redis.client({ db });
      await client.hset(keys.traffic, 'workflows', '0 0 0 0 1');
      await client.hset(keys.directRule('workflows'), 'rule', JSON.stringify(rule));
      await client.sadd(`${rule.indexPrefix}direct`, 'workflows');
      worker = await startLaunched({ ...servers(), podUid: 'pod' });
      await python(
        "show(app.connection().default_channel.queue_declare('workflows', durable=True, auto_delete=False))",
      );
    });
    afterAll(() => worker.stop());

    test("chains, simple chords and callbacks finish, and each task's success is recorded for the operator", async () => {
      const shown = await python(`
results = [each() for each in (
    invert.s(2) | invert.s() | echo.s(),
    chord([echo.s(1), echo.s(2)], echo.s()) | echo.s(),
    echo.s(4) | group(invert.s(), echo.s()) | echo.s() | group(echo.s(), echo.si(0)),
    group(echo.s(1), echo.s(2)),
)]
results.append((echo.s(3) | echo.s()).apply_async(link=[note.s('called'), note.s('called')], arpeggio={'title': 'Größe'}))
values = [each.get(timeout=100) for each in results]
drain()
show([values, notes.lrange('called', 0, -1), sorted({claim for each in results for claim in claims_of(each)})])`);
      expect(shown).toEqual([[2, [1, 2], [[0.25, 4], 0], [1, 2], 3], ['[3]', '[3]'], ['Succeeded']]);
    });

    test("a failure gives the later task ids a final state and calls the errbacks once, also in a chord's header", async () => {
      const shown = await python(`
failed = (invert.s(0) | echo.s()).on_error(note.s('of chain'))()
joined = (echo.s(0) | chord([invert.s(), echo.s()], echo.s().on_error(note.s('of chord'))))()
until(lambda: failed.ready() and joined.ready())
drain()
errors = [type(each.result).__name__ for each in (failed, joined)]
show([claims_of(failed), claims_of(joined), errors[0], notes.llen('of chain'), notes.llen('of chord')])`);
      expect(shown).toEqual([['Failed', null], ['Succeeded', 'Failed', 'Succeeded', null], 'ZeroDivisionError', 1, 1]);
    });

    test('however a task ends, its outcome is recorded for the operator, and the next task is sent only after a success', async () => {
      const shown = await python(`
from datetime import datetime, timezone
firsts = {how: act.s(how) for how in ('retry', 'replace', 'copy', 'unstorable', 'change', 'clear', 'replace by group', 'ignore', 'reject', 'die')}
firsts['time limit'] = act.s('sleep').set(time_limit=0.5)
firsts['expired'] = echo.s(1).set(expires=datetime(2020, 1, 1, tzinfo=timezone.utc))
firsts['late'] = app.signature('late', (1,))
firsts['unknown'] = app.signature('unknown')
results = {how: (first | echo.s())() for how, first in firsts.items()}
results['add'] = chord([act.s('add')], echo.s())()
until(lambda: all(claims_of(each)[0] for each in results.values()))
until(lambda: all(results[how].parent.ready() for how in ('replace by group', 'add', 'time limit', 'unstorable')))
until(lambda: results['die'].parent.state == 'RETRY')
drain()
stored = lambda result: app.backend.get_task_meta(result.id)
reports = [stored(results['clear'].parent)['arpeggio_cleared'], stored(results['add'].parent[0])['arpeggio_added']]
show([{how: [*claims_of(each), each.state] for how, each in results.items()}, reports])`);
      const goesOn = ['Succeeded', 'Succeeded', 'SUCCESS'];
      const fails = ['Failed', null, 'FAILURE'];
      const stops = ['Stopped', null, 'PENDING'];
      const all = (names: readonly string[], end: unknown) => Object.fromEntries(names.map((name) => [name, end]));
      expect(shown).toEqual([
        {
          ...all(['retry', 'replace', 'copy', 'late'], goesOn),
          ...all(['time limit', 'unstorable'], fails),
          ...all(
            ['change', 'clear', 'replace by group', 'ignore', 'reject', 'die', 'expired', 'unknown', 'add'],
            stops,
          ),
        },
        ['chain', ['added']],
      ]);
    });

    test('a worker does not send the next task once the operator has taken control of the canvas', async () => {
      const shown = await python(`
def ends(key, change, error=False):
    result = (held.s(key, error) | echo.s()).on_error(note.s(key))()
    notes.blpop(f'{key}:began', 100)
    uid = json.loads(record_of(result)['meta'])['uid']
    change('arp:canvas:' + uid[:13].replace('-', ''))
    notes.rpush(f'{key}:open', 1)
    drain()
    return [result.parent.state, len(result.parent.children), result.state, notes.llen(key)]
take_over = lambda record: notes.hset(record, 'owner', 'Operator')
show([ends('a', take_over), ends('b', take_over, error=True)[::2], notes.llen('b'), ends('c', notes.delete), ends('edits', take_over)[0]])`);
      expect(shown).toEqual([
        ['SUCCESS', 1, 'PENDING', 0],
        ['FAILURE', 'PENDING'],
        0,
        ['SUCCESS', 1, 'SUCCESS', 0],
        'FAILURE',
      ]);
    });

    test('a PROGRESS state that one task stores under the id of a later task is not overwritten when the later task starts', async () => {
      const shown = await python(`
job = str(uuid4())
shown = (progress.si(job) | state_of.si().set(task_id=job))()
hooks = (bind_order.s(42) | hooked.s())()
show([shown.get(timeout=100), hooks.get(timeout=100), claims_of(hooks)])`);
      expect(shown).toEqual(['PROGRESS', [42, 1], ['Succeeded', 'Succeeded']]);
    });

    test("the operator's own copies of task results are kept for longer than the app's short `result_expires`", async () => {
      const shown = await python(`
result = (echo.s(1) | echo.s())()
result.get(timeout=100)
drain()
run = json.loads(record_of(result)['meta'])['uid'][:13]
copies = notes.keys(f'celery-task-meta-{run}*')
show([sum(notes.ttl(key) > 3600 for key in copies), 0 < notes.ttl(f'celery-task-meta-{result.id}') <= 3600])`);
      expect(shown).toEqual([2, true]);
    });

    test("a client sends its canvas to the operator's queue instead when sending directly to workers is turned off", async () => {
      const shown = await python(`
from unittest.mock import patch
records, waiting = lambda: notes.hlen('${rule.indexPrefix}records'), app.connection().SimpleQueue('workflows').qsize
before = records()
with patch('kombu.Producer.publish', side_effect=OSError), app.producer_or_acquire() as producer:
    try:
        (echo.s(1) | echo.s()).apply_async(producer=producer)
    except Exception:
        found = [records() - before]
notes.srem('${rule.indexPrefix}direct', 'workflows')
(echo.s(1) | echo.s())()
until(waiting)
show([*found, records() - before, waiting()])`);
      expect(shown).toEqual([0, 0, 1]);
    });

    test('without `workflowAfter`, a canvas bypasses the operator as soon as earlier runs wait for their Workflows, and is promised one too', async () => {
      const client = redis.client({ db });
      await client.hset(brokerKeys().directRule('workflows'), 'rule', JSON.stringify({ ...rule, onlyOverQuota: true }));
      await client.del(`${rule.indexPrefix}direct`);
      await client.sadd(`${rule.indexPrefix}direct`, 'over-quota:workflows');
      const shown = await python(`
waiting, owed = app.connection().SimpleQueue('workflows').qsize, '${rule.indexPrefix}owed:workflows'
before = waiting()
(echo.s(1) | echo.s())()
until(lambda: waiting() > before)
notes.zadd(owed, {'earlier': 0})
show([(echo.s(2) | echo.s())().get(timeout=60), notes.zcard(owed), waiting() - before])`);
      expect(shown).toEqual([2, 2, 1]);
    });
  },
);
