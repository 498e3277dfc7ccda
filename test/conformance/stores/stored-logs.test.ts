import { ReplyError } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import { encodeTaskId } from '#core/base/task-id.ts';
import { rangeOfRun, rangesOfStep } from '#core/tasks/logs/id-ranges.ts';
import { logLimits, type StoredLog } from '#core/tasks/logs/stored-log.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const mebibyte = 1024 * 1024;
let clockMs = 1_000;

function logOf(id: string, more: Partial<StoredLog> = {}): StoredLog {
  clockMs += 1;
  const times = { beganAtMs: clockMs, savedAtMs: clockMs };
  return {
    id,
    task: 'mail',
    retries: 0,
    pod: 'p',
    pool: 'cpu',
    state: 'Failed',
    isCut: false,
    text: 'x',
    ...times,
    ...more,
  };
}

const idsIn = async (logs: TaskLogStore, ...asked: Parameters<TaskLogStore['read']>): Promise<string[]> =>
  (await logs.read(...asked)).map(({ id }) => id);

async function flood(logs: TaskLogStore, count: number): Promise<void> {
  const text = 'x'.repeat(logLimits.attemptBytes);
  for (let at = 0; at < count; at += 50)
    await logs.write(Array.from({ length: 50 }, (_, each) => logOf(`flood-${at + each}`, { text })));
}

async function bytesOf(namespace: string): Promise<number> {
  return (await redis.client().hvals(`arp:logs:${namespace}:texts`)).join('').length;
}

test("a flood of logs from one task stays within the size limit for stored logs, and evicts only that task's oldest logs", async () => {
  const logs = new TaskLogStore(redis.client(), '', 'flood');
  await logs.write([logOf('rare', { task: 'bill' })]);
  await flood(logs, 1_200);
  expect(await bytesOf('flood')).toBeLessThan(logLimits.namespaceBytes);
  expect(await bytesOf('flood')).toBeGreaterThan(logLimits.namespaceBytes * 0.9);
  const asked = ['rare', 'flood-0', 'flood-1199'].flatMap(rangesOfStep);
  expect(await idsIn(logs, asked, 9)).toEqual(['flood-1199', 'rare']);
  expect(await idsIn(new TaskLogStore(redis.client(), '', 'other'), undefined, 9)).toEqual([]);
});

test('the logs of successes never displace that of a failure, and the task with the most of them loses its oldest', async () => {
  const logs = new TaskLogStore(redis.client(), '', 'successes');
  const text = 'x'.repeat(logLimits.attemptBytes);
  await flood(logs, 900);
  await logs.write([logOf('rare', { task: 'evaluate', state: 'Succeeded', text })]);
  for (let at = 0; at < 200; at += 1)
    await logs.write([logOf(`train-${at}`, { task: 'train', state: 'Succeeded', text })]);
  const asked = ['flood-0', 'rare', 'train-0', 'train-199'].flatMap(rangesOfStep);
  expect(await idsIn(logs, asked, 9)).toEqual(['train-199', 'rare', 'flood-0']);
});

test('stored task logs use at most a twentieth of a small Redis, and no logs are stored in a Redis that is nearly full', async () => {
  const client = redis.client();
  onTestFinished(async () => {
    await client.config('SET', 'maxmemory', 0);
  });
  const logs = new TaskLogStore(client, '', 'small');
  await client.config('SET', 'maxmemory', 60 * mebibyte);
  await flood(logs, 250);
  expect(await bytesOf('small')).toBeLessThan(3 * mebibyte);
  const used = Number(/used_memory:(\d+)/.exec(await client.info('memory'))?.[1]);
  await client.config('SET', 'maxmemory', Math.round(used * 1.05));
  expect(await logs.write([logOf('late')])).toBe(false);
  expect(await idsIn(logs, rangesOfStep('late'), 9)).toEqual([]);
});

test('the size limit for stored task logs holds on a Redis whose Lua scripts may not call INFO', async () => {
  const client = redis.client();
  onTestFinished(async () => {
    await client.config('SET', 'maxmemory', 0);
  });
  await client.config('SET', 'maxmemory', 60 * mebibyte);
  // The script runs under an account without INFO, and the plain command under one with it.
  await client.call('ACL', 'SETUSER', 'scripts', 'on', '>scripts', '~*', '+@all', '-info');
  const limited = redis.client({ account: 'scripts:scripts' });
  await flood(new TaskLogStore(limited, '', 'untold'), 250);
  expect(await bytesOf('untold')).toBeLessThan(1_500_000);
  expect(await bytesOf('untold')).toBeGreaterThan(1_300_000);

  await flood(new TaskLogStore(Object.assign(limited, { info: () => client.info('memory') }), '', 'told'), 250);
  expect(await bytesOf('told')).toBeLessThan(3 * mebibyte);
  expect(await bytesOf('told')).toBeGreaterThan(2.5 * mebibyte);
});

test("a transient error of Redis's INFO command fails a write of task logs, but deletes no stored logs", async () => {
  const client = redis.client();
  await flood(new TaskLogStore(client, '', 'busy'), 150);
  const failingWith = (reply: string): TaskLogStore => {
    const info = () => Promise.reject(new (ReplyError as ErrorConstructor)(reply));
    return new TaskLogStore(Object.assign(client, { info }), '', 'busy');
  };
  await expect(failingWith('BUSY Redis is busy running a script').write([logOf('a')])).rejects.toThrow('BUSY');
  expect(await bytesOf('busy')).toBeGreaterThan(2 * mebibyte);
  expect(await failingWith("ERR unknown command 'info'").write([logOf('a')])).toBe(true);
  expect(await bytesOf('busy')).toBeLessThan(2 * mebibyte);
});

test('the stored logs of a step include all its retries, and the stored logs of a run include all its steps', async () => {
  const logs = new TaskLogStore(redis.client(), '', 'steps');
  const base = { run48: '0123456789ab', round: 0, step: 1, member: 3, attempt: 0, kind: 'Message' } as const;
  const ids = [{}, { attempt: 1 }, { round: 1 }, { member: 4 }, { step: 2 }, { run48: '0123456789ac' }].map((more) =>
    encodeTaskId({ ...base, ...more }),
  );
  await logs.write([...ids, 'a', 'a b', 'a\nc'].map((id) => logOf(id)));
  expect(await idsIn(logs, rangesOfStep(ids[2] ?? ''), 9)).toEqual(ids.slice(0, 3).toReversed());
  expect(await idsIn(logs, [rangeOfRun(base.run48)], 9)).toEqual(ids.slice(0, 5).toReversed());
  for (const id of ['a', 'a b', 'a\nc']) expect(await idsIn(logs, rangesOfStep(id), 9)).toEqual([id]);
});

test('old task logs are deleted, and the log store starts again empty if one of its Redis keys is lost', async () => {
  const client = redis.client();
  const logs = new TaskLogStore(client, '', 'old');
  await logs.write([logOf('old')]);
  const [entry = ''] = await client.zrange('arp:logs:old:ages', '0', '0');
  await client.zincrby('arp:logs:old:ages', -logLimits.ageMs, entry);
  await logs.write([logOf('new')]);
  expect(await client.hlen('arp:logs:old:texts')).toBe(2);
  expect(await client.pttl('arp:logs:old:texts')).toBeGreaterThan(logLimits.ageMs / 2);
  await client.del('arp:logs:old:index');
  await logs.write([logOf('newer')]);
  expect(await idsIn(logs, undefined, 9)).toEqual(['newer']);
});
