import { Resolver } from 'node:dns/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { mayShareIn } from '#operator/connections/connection-claims.ts';
import type { ConnectionState } from '#operator/connections/connection-state.ts';
import { openConnection } from '#operator/connections/open-connection.ts';
import { RecordedClaims } from '#operator/connections/recorded-claims.ts';
import { claimQueue } from '#operator/controllers/task-queue/task-queue.ts';
import { queueGroups } from '#operator/observed/object-groups.ts';
import { withAccount, withDatabase } from '../../support/connection.ts';
import { startDnsServer } from '../../support/network/dns-server.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { callRedis } from '../../support/redis/call.ts';
import { masterName, startSentinelRedis } from '../../support/redis/sentinel.ts';

let redis: RunningRedis;
const queues = new Map<string, TaskQueue>();
const index = { group: (key: string) => [...queues.values()].filter((queue) => queueGroups(queue).includes(key)) };

beforeAll(async () => {
  redis = await startRedis();
});
afterAll(() => redis.stop());
beforeEach(async () => {
  queues.clear();
  await callRedis(redis.url, 'FLUSHALL');
});

function putQueue(namespace: string, name: string, status: object = {}): TaskQueue {
  const queue = { metadata: { namespace, name }, spec: { connection: 'arpeggio' }, status } as TaskQueue;
  queues.set(`${namespace}/${name}`, queue);
  return queue;
}

/** A namespace with one prefix for the broker and the results, in one database, where prefixes can overlap. */
function team(namespace: string, prefix: string, url = redis.url) {
  const ref = { namespace, name: 'arpeggio' };
  const keys = { broker: url, results: url, keyPrefix: prefix, resultKeyPrefix: prefix };
  const rules = { namespace, allowedHosts: ['127.0.0.1', 'localhost', '*.{namespace}.svc'] };
  const parsed = parseConnection(url.startsWith('sentinel') ? { ...keys, masterName } : keys, rules);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const cluster = { isGone: () => Promise.resolve(true), recorded: new RecordedClaims(ref, index) };
  let state: ConnectionState = { state: 'Opening' };
  const connect = async (): Promise<string> => {
    const secret = { settings: parsed.value, version: '1' };
    const opened = await openConnection(ref, secret, mayShareIn([['first', 'partner']]), cluster);
    state = opened.ok ? { state: 'Ready', connection: opened.value } : { state: 'Failed', failure: opened.error };
    if (opened.ok) onTestFinished(() => opened.value.brokerClient.disconnect());
    return opened.ok ? 'Ready' : opened.error.reason;
  };
  const use = async (name: string): Promise<string> => {
    const queue = queues.get(`${namespace}/${name}`) ?? putQueue(namespace, name);
    if (state.state === 'Opening') await connect();
    if (state.state === 'Ready') await state.connection.queueClaims?.review();
    putQueue(namespace, name, { claim: await claimQueue(queue, { connections: { get: () => state } as never }) });
    if (state.state === 'Ready') return state.connection.queueClaims?.problemOf(name)?.reason ?? 'Ready';
    expect(state).toMatchObject({ failure: { reason: 'ConnectionTaken' } });
    return 'connection refused';
  };
  return { connect, use };
}

test.each([
  ['shop-eu-', 'mail', 'shop-', 'eu-mail', 'ConnectionTaken'],
  ['shop-eu-', 'mail', 'shop-', 'eu-sms', 'ConnectionTaken'],
  ['shop:', 'mail', '', 'shop:arp:dead:mail', 'ConnectionTaken'],
  ['shop:', 'mail', 'shop:arp:dead:', 'mail', 'ConnectionTaken'],
  ['shop-', 'eu-mail', 'shop-eu-', 'sms', 'connection refused'],
  ['shop', 'mail', 'shop_', 'sms', 'connection refused'],
  ['shop-eu-', 'mail', 'shop-', 'mail', 'Ready'],
  ['', 'mail', 'shop:', 'mail', 'Ready'],
  ['', 'shop', 'shop', 'mail', 'Ready'],
])(
  'a second team is refused only if its Redis keys could overlap the first team\'s (first: prefix "%s", queue %s; second: prefix "%s", queue %s; outcome: %s)',
  async (...row) => {
    const [prefix, name, laterPrefix, laterName, verdict] = row;
    const first = team('first', prefix);
    await first.use(name);
    expect(await team('later', laterPrefix).use(laterName)).toBe(verdict);
    expect(await first.use(name)).toBe('Ready');
  },
);

describe("a queue whose Redis keys fall under another team's longer key prefix", () => {
  test('is accepted if the namespaces are listed in `sharedConnections`, or if it uses another Redis database', async () => {
    await team('first', 'shop-eu-').use('mail');
    expect(await team('partner', 'shop-').use('eu-mail')).toBe('Ready');
    expect(await team('later', 'shop-', withDatabase(redis.url, 3)).use('eu-mail')).toBe('Ready');
  });

  test('is refused while another Arpeggio installation owns that prefix, and accepted once the prefix is abandoned', async () => {
    await callRedis(redis.url, 'SET', 'shop-eu-arp:claim', 'elsewhere');
    const later = team('later', 'shop-');
    expect(await later.use('eu-mail')).toBe('ConnectionTaken');
    await callRedis(redis.url, 'HSET', 'shop-eu-arp:claim:use', 'uid', 'a-uid', 'at', '1');
    expect(await later.use('eu-mail')).toBe('Ready');
  });

  test("keeps working if it was created first, and the other team's connection is refused instead", async () => {
    await callRedis(redis.url, 'ACL', 'SETUSER', 'eu', 'on', '>pw', '~shop-eu-*', '+@all');
    await team('first', 'shop-').use('eu-mail');
    expect(await team('later', 'shop-eu-', withAccount(redis.url, 'eu:pw')).use('mail')).toBe('connection refused');
  });

  test("is refused if the other team's prefix was accepted at the same moment", async () => {
    const short = team('short', 'shop-');
    const long = team('long', 'shop-eu-');
    putQueue('short', 'eu-mail');
    await short.connect();
    await long.connect();
    expect(await short.use('eu-mail')).toBe('Ready');
    await long.use('mail');
    expect([await short.use('eu-mail'), await long.use('mail')]).toEqual(['ConnectionTaken', 'Ready']);
  });

  test("gets only a warning if it already worked before the operator's upgrade, while new queues are refused", async () => {
    const conditions = [{ type: 'Ready', status: 'True', reason: 'Ready' }];
    for (const queueName of ['eu-mail', 'eu-sms']) putQueue('short', queueName, { queueName, conditions });
    putQueue('long', 'mail', { queueName: 'mail', conditions });
    const short = team('short', 'shop-');
    const long = team('long', 'shop-eu-');
    await short.use('eu-mail');
    await short.use('eu-sms');
    expect([await long.use('mail'), await short.use('eu-mail')]).toEqual(['KeysOverlap', 'KeysOverlap']);
    expect([await long.use('sms'), await short.use('eu-fax')]).toEqual(['ConnectionTaken', 'ConnectionTaken']);
  });
});

test('two namespaces may each have their own Redis Sentinels under the same short host name', async () => {
  const dns = await startDnsServer(() => undefined);
  const servers = vi.spyOn(Resolver.prototype, 'getServers').mockReturnValue([dns.address]);
  onTestFinished(() => {
    servers.mockRestore();
    dns.close();
  });
  for (const namespace of ['first', 'later']) {
    const own = await startSentinelRedis({ sentinels: 1 });
    onTestFinished(() => own.stop());
    expect(await team(namespace, '', `sentinel://redis:26379/0;${own.url(0)}`).use('mail')).toBe('Ready');
  }
}, 60_000);

test('a namespace still owns its Redis key prefix after Redis restarts empty, whichever host name another namespace uses for the server', async () => {
  const owner = team('first', 'shop-');
  const alias = team('alias', 'shop-', redis.url.replace('127.0.0.1', 'localhost'));
  await owner.use('mail');
  expect(await alias.use('mail')).toBe('connection refused');
  await redis.kill();
  await redis.restart();
  expect(await callRedis(redis.url, 'DBSIZE')).toBe(0);
  expect(await team('copy', 'shop-').use('mail')).toBe('connection refused');
  expect(await team('shorter', '').use('shop-mail')).toBe('ConnectionTaken');
  expect(await alias.connect()).toBe('ConnectionTaken');
  expect(await owner.connect()).toBe('Ready');
});

test('a namespace still owns its Redis key prefix after two empty restarts between the attempts of another', async () => {
  const owner = team('first', 'shop-');
  const alias = team('alias', 'shop-', redis.url.replace('127.0.0.1', 'localhost'));
  await owner.use('mail');
  expect(await alias.use('mail')).toBe('connection refused');
  await redis.kill();
  await redis.restart();
  await owner.connect();
  await owner.use('mail');
  await redis.kill();
  await redis.restart();
  expect(await alias.connect()).toBe('ConnectionTaken');
});
