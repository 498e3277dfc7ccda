import { createServer, type AddressInfo, type Server } from 'node:net';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parseConnection, type Connection } from '#core/connection/connection.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { openConnection } from '#operator/connections/open-connection.ts';
import { callRedis } from '../../support/redis/call.ts';
import { masterName, startSentinelRedis, type SentinelRedis } from '../../support/redis/sentinel.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';

/** A port that is reserved for this file, and on which nothing listens. */
const closedAddress = `127.0.0.1:${await freePort()}`;

let watched: SentinelRedis;
const sentinelPassword = 'of-sentinels';
beforeAll(async () => {
  watched = await startSentinelRedis({ sentinelPassword });
});
afterAll(() => watched.stop());

interface Change {
  readonly url?: string;
  readonly keys?: Readonly<Record<string, string>>;
  readonly allowedHosts?: readonly string[];
}

function settingsOf({ url = watched.url(), keys = {}, allowedHosts = ['127.0.0.1'] }: Change = {}): Connection {
  const data = { broker: url, results: url, masterName, sentinelPassword, ...keys };
  const parsed = parseConnection(data, { allowedHosts });
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

/** What the TaskQueues of a connection are told; `Ready` when it can be used. */
async function toldOf(change: Change): Promise<string> {
  const ref = { namespace: 'ml', name: 'arpeggio' };
  const opened = await openConnection(ref, { settings: settingsOf(change), version: '1' }, () => false);
  if (!opened.ok) return `${opened.error.reason} ${opened.error.message}`;
  opened.value.brokerClient.disconnect();
  return 'Ready';
}

function openClient(db: number): Redis {
  const client = openRedis({ address: settingsOf({ url: watched.url(db) }).broker, name: 'test' });
  onTestFinished(() => client.disconnect());
  return client;
}

/** A server that takes connections and says nothing, as a host does whose processes hang. */
async function openSilent(): Promise<number> {
  const server: Server = createServer();
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

describe('a connection through Redis Sentinels', () => {
  test('becomes ready even if the first Sentinels are silent and the next is down', async () => {
    expect(await toldOf({})).toBe('Ready');
    const [last] = watched.sentinelPorts;
    const silent = await Promise.all(Array.from({ length: 8 }, openSilent));
    const url = [...silent, 1, last].map((port) => `sentinel://127.0.0.1:${port}`).join(';');
    const began = performance.now();
    expect(await toldOf({ url })).toBe('Ready');
    // One after the other, each silent one would cost two seconds for each client.
    expect(performance.now() - began).toBeLessThan(15_000);
  });

  test.each<{ what: string; change: () => Change; says: string }>([
    {
      what: 'another name',
      change: () => ({ keys: { masterName: 'main' } }),
      says: `UnsupportedServer broker: the Sentinels have no master named main: correct masterName; they monitor ${masterName}`,
    },
    {
      what: 'a wrong password of the Sentinels',
      change: () => ({ keys: { sentinelPassword: 'x' } }),
      says: 'refuses the user name or the password: correct sentinelUsername and sentinelPassword in the connection',
    },
    {
      what: 'a port at which nothing listens',
      change: () => ({ url: `sentinel://${closedAddress}` }),
      says: `BrokerUnreachable broker: no Sentinel returned the address of the master ${masterName}: the Sentinel at ${closedAddress} refuses`,
    },
    {
      what: 'TLS that the Sentinels do not speak',
      change: () => ({ keys: { sentinelTls: 'all' } }),
      says: 'does not respond, or does not use TLS (then correct the key sentinelTls)',
    },
    {
      what: "Sentinels that name a server on the operator's own machine",
      change: () => ({ allowedHosts: ['*', ...watched.sentinelPorts.map((port) => `127.0.0.1:${port}`)] }),
      says: `HostNotAllowed broker: the Sentinels report 127.0.0.1 as master ${masterName}, which this operator is not allowed to connect to`,
    },
  ])('that is misconfigured gets an error that explains the fix: $what', async ({ change, says }) => {
    expect(await toldOf(change())).toContain(says);
  });

  test('that names the Redis server itself gets an error that this is not a Sentinel', async () => {
    const url = `sentinel://127.0.0.1:${await watched.master()}`;
    expect(await toldOf({ url })).toContain(
      'is not a Sentinel: write redis:// for a Redis, or use the port of its Sentinel',
    );
  });
});

test('a Sentinel client disconnects from a Redis server that has become read-only, at the first refused write', async () => {
  const client = openClient(1);
  await client.set('key', 1);
  const server = `redis://127.0.0.1:${await watched.master()}`;
  await callRedis(server, 'REPLICAOF', '127.0.0.1', '1');
  await expect(client.incr('key')).rejects.toThrow('READONLY');
  await expect.poll(() => client.status).not.toBe('ready');
  await callRedis(server, 'REPLICAOF', 'NO', 'ONE');
  await expect.poll(() => client.incr('key').catch(() => undefined)).toBe(2);
});

test('a Sentinel client follows each failover, sends no command twice, and gets replies that match the stored data', async () => {
  const client = openClient(2);
  /** Each name whose command was answered, at the place that the answer gave. */
  const answered: string[] = [];
  const push = (name: string): Promise<boolean> =>
    client.rpush('list', name).then(
      (length) => {
        answered[length - 1] = name;
        return true;
      },
      () => false,
    );
  const onMaster = async (...words: [string, ...string[]]): Promise<unknown> =>
    callRedis(`redis://127.0.0.1:${await watched.master()}/2`, ...words);
  const expectStored = async (): Promise<void> => expect(await onMaster('LRANGE', 'list', '0', '-1')).toEqual(answered);

  expect(await push('before')).toBe(true);
  await watched.untilReplicated();
  const before = await watched.master();
  // A master that takes no more writes cannot die between its word to the client and that to the replica.
  await onMaster('CLIENT', 'PAUSE', '600000', 'WRITE');
  const cutOff = push('cut off');
  const changing = watched.killMaster();
  // If it were sent again, the next master would answer it.
  expect(await cutOff).toBe(false);
  // Commands that come in the meantime wait or fail.
  await Promise.all([changing, push('one'), push('two')]);
  expect(await watched.master()).not.toBe(before);
  await expect.poll(() => push('after the death')).toBe(true);
  await expectStored();

  await watched.restartKilled();
  await watched.untilReplicated();
  await watched.forceFailover();
  expect(await watched.master()).toBe(before);
  await expect.poll(() => client.status === 'ready' && client.stream.remotePort).toBe(before);
  await expect.poll(() => push('after the change')).toBe(true);
  await expectStored();
});

test('a Sentinel client that only subscribes switches away from a hanging master once another client has done so', async () => {
  const listener = openClient(3);
  const heard: string[] = [];
  listener.on('message', (_channel: string, text: string) => heard.push(text));
  listener.on('ready', () => void listener.subscribe('news').catch(() => undefined));
  await expect.poll(() => openClient(3).publish('news', 'before')).toBe(1);
  await watched.hangMaster();
  const other = openClient(3);
  await expect.poll(() => other.publish('news', 'after')).toBe(1);
  await expect.poll(() => heard).toEqual(['before', 'after']);
});
