import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { RedisKeyQueues } from '#io/brokers/keyed-queues/redis-key-queues.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { runPython } from '../../support/celery/celery.ts';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';
import { brokerOf } from '../../support/redis/clients.ts';

const here = new URL('../worker/', import.meta.url).pathname;
const slowly = { timeout: 60_000 };
let harness: WorkerHarness;
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'arpeggio-keys-'));
  for (const name of ['runs', 'open']) open(name);
  harness = await WorkerHarness.open(`${here}keyed-tasks.ts`);
});
afterAll(async () => {
  await harness.close();
  rmSync(folder, { recursive: true, force: true });
});

const open = (name: string): void => writeFileSync(join(folder, name), '');
const work = (podUid: string, queues: string) =>
  harness.addWorker({ podUid, queues, concurrency: 8, env: { ARPEGGIO_TEST_GATES: folder } });

/** The ids with this start whose tasks were called, in that order. */
function runsOf(start: string): string {
  const ids = readFileSync(join(folder, 'runs'), 'utf8').split('\n');
  return ids.filter((id) => id.startsWith(start)).join(' ');
}

const prelude = `
import json
from celery import chord
def call(task, id, *args, **options):
    return app.signature(task, args, **options).set(task_id=id)
`;
const python = (source: string): Promise<string> =>
  runPython({ app: `${here}client.py`, connection: harness.connection }, `${prelude}${source}`);

test('a one-task-per-key limit holds across two workers, and the task of a killed worker reruns before the next task with its key', async () => {
  const rules = trafficRulesOf({ perKey: { key: 'args[1]', maxInFlight: 1 } });
  await harness.broker.setRules(new Map([['mutex', rules]]));
  const doomed = await work('doomed', 'mutex');
  await python(`
call('first', 'a1', 'mutex', 'a', queue='mutex').delay()
call('first', 'a2', 'open', 'a', queue='mutex').delay()`);
  await expect.poll(() => runsOf('a'), slowly).toBe('a1');
  const other = await work('other', 'mutex');
  await harness.meta(await harness.send('first', ['open', 'b'], { queue: 'mutex' }));
  await harness.until(async () => ((await harness.brokerKeys.hlen('unacked')) === 1 ? true : undefined), 'its release');
  await doomed.stop('SIGKILL');
  await harness.broker.retire('doomed');
  await expect.poll(() => runsOf('a'), slowly).toBe('a1 a1');
  open('mutex');
  await harness.meta('a2');
  expect(runsOf('a')).toBe('a1 a1 a2');
  await other.stop('SIGKILL');
}, 180_000);

describe('equal calls from a Celery client to a queue with deduplication', () => {
  const unique = [
    ...['first', 'doomed', 'retried', 'declined'].map((task) => ({ task })),
    { task: 'last', key: 'args[0]', keep: 'Last' as const },
  ];
  const setRules = (paused: boolean): Promise<void> =>
    harness.broker.setRules(
      new Map([['celery', trafficRulesOf({ paused, unique, deadLetters: { keepFailed: true } })]]),
    );
  /** What the server was asked to do, in that order. */
  const commands: string[] = [];
  let monitor: Redis;
  let seen: Readonly<Record<string, unknown>>;

  async function commandsBeforeResult(id: string, status: string): Promise<readonly string[]> {
    const isResult = (each: string): boolean => each.includes(`"${status}"`) && each.includes(`"task_id": "${id}"`);
    await expect.poll(() => commands.some(isResult), slowly).toBe(true);
    return commands.slice(0, commands.findIndex(isResult));
  }

  beforeAll(async () => {
    const { client, prefix } = brokerOf(harness.connection);
    const lines = new RedisKeyQueues({ client, prefix, lists: new QueueLists({ client, prefix }) });
    monitor = await client.monitor();
    monitor.on('monitor', (_time, args: string[]) => commands.push(args.join(' ')));
    await setRules(true);
    await work('pod', 'celery');
    await harness.untilWorkersReply(1);
    await python(`
call('first', 'shared-1', 'open', ignore_result=True).delay()
call('first', 'shared-2', 'open').delay()
call('first', 'shared-revoked', 'open').delay()
(call('first', 'shared-3', 'open') | call('echo', 'chain')).delay()
chord([call('first', 'shared-4', 'open'), call('first', 'shared-5', 'open')], call('echo', 'chord')).delay()
call('doomed', 'doomed-1', 'open').delay()
call('doomed', 'doomed-2', 'open').on_error(call('echo', 'errback', 'called', immutable=True)).delay()
call('first', 'expired-1', 'open', 'expired', expires=-5).delay()
call('first', 'expired-2', 'open', 'expired').delay()
for id in ['1', '2']:
    call('first', 'revoked-' + id, 'open', 'revoked').delay()
    call('retried', 'retried-' + id, 'open').delay()
    call('declined', 'declined-' + id, 'open').delay()
call('last', 'update-1', 'update', 1).delay()
app.control.revoke(['revoked-1', 'shared-revoked'])
# The worker answers in order, so it has heard the revocation when it has answered this.
assert app.control.ping(limit=1, timeout=50)`);
    await setRules(false);
    await harness.until(() => Promise.resolve(runsOf('update') || undefined), 'the first update');
    for (const version of [2, 3]) await harness.send('last', ['update', version], { id: `update-${version}` });
    await harness.until(async () => (await lines.find('celery', ['update-2', 'update-3']))[1], 'the parked updates');
    open('update');
    const ids = `shared-2 shared-revoked chain chord doomed-2 errback expired-1 expired-2 revoked-1 revoked-2 retried-2 update-1 update-2`;
    await Promise.all([...ids.split(' ').map((id) => harness.meta(id)), harness.meta('declined-2', /DECLINED/)]);
    await harness.untilNothingHeld();
    const text = await python(`
results = [app.AsyncResult(id) for id in '${ids} declined-2'.split()]
print(json.dumps({each.id: [each.state, each.result] for each in results}, default=repr))`);
    seen = JSON.parse(text) as typeof seen;
  }, 240_000);
  afterAll(() => monitor.disconnect());

  test('run once, and each caller, chain and chord gets the result, even if the call that runs has `ignore_result`', () => {
    expect(runsOf('shared')).toBe('shared-1');
    expect(seen).toMatchObject({
      'shared-2': ['SUCCESS', ['open']],
      'shared-revoked': ['REVOKED', expect.anything()],
      chain: ['SUCCESS', ['open']],
      chord: ['SUCCESS', [['open'], ['open']]],
    });
  });

  test('fail together, each with its own errbacks, and leave one dead letter', async () => {
    expect(runsOf('doomed')).toBe('doomed-1');
    expect(seen).toMatchObject({ 'doomed-2': ['FAILURE', "RangeError('open')"], errback: ['SUCCESS', 'called'] });
    await expect
      .poll(() => harness.brokerKeys.lrange('arp:dead:celery', 0, -1), slowly)
      .toEqual([expect.stringContaining('doomed-1')]);
  });

  test('all keep waiting when the call that runs retries with a countdown', () => {
    expect([runsOf('retried'), seen['retried-2']]).toEqual(['retried-1', ['SUCCESS', ['open']]]);
  });

  test('all see the state that the running call set before it raised Ignore', () => {
    expect([runsOf('declined'), seen['declined-2']]).toEqual(['declined-1', ['DECLINED', { by: 'open' }]]);
  });

  test('cause a second execution if they arrive while the first is running, so that no update is lost', () => {
    expect(runsOf('update')).toBe('update-1 update-3');
    expect(seen).toMatchObject({ 'update-1': ['SUCCESS', ['update', 1]], 'update-2': ['SUCCESS', ['update', 3]] });
  });

  test.each(['expired', 'revoked'])('still run when the call that they were merged into is %s', (how) => {
    expect(runsOf(how)).toBe(`${how}-2`);
    expect(seen).toMatchObject({
      [`${how}-1`]: ['REVOKED', expect.anything()],
      [`${how}-2`]: ['SUCCESS', ['open', how]],
    });
  });

  test.each([
    ['update-1', 'Ended', 'SUCCESS'],
    ['doomed-1', 'Ended', 'FAILURE'],
    ['expired-1', 'Gone', 'REVOKED'],
  ])(
    'have their shared outcome recorded in Redis before any client can read it (call %s, recorded as %s, state %s)',
    async (id, how, status) => {
      const before = await commandsBeforeResult(id, status);
      expect(before.filter((each) => each.includes(` ${id} ${how} `))).not.toEqual([]);
    },
  );

  // A stored revoke removes the survivor in Redis, so no worker has to report it.
  test('have a duplicate queued as a replacement before a revoked call is shown as REVOKED', async () => {
    const before = await commandsBeforeResult('revoked-1', 'REVOKED');
    expect(before).toContainEqual(expect.stringMatching(/^ZADD \S+\$line\$ \d+ revoked-2$/));
  });
});
