import { describe, expect, test } from 'vitest';
import { parseConnection } from '#core/connection/connection.ts';
import { isSameServer, parseRedisAddress, formatRedisServer } from '#core/connection/redis-address.ts';

const url = 'sentinel://:s3cret@a:26380/2;sentinel://:s3cret@b:26379/2';
const hosts = [
  { host: 'a', port: 26_380 },
  { host: 'b', port: 26_379 },
];
const address = {
  tls: false,
  host: 'a',
  port: 26_380,
  db: 2,
  password: 's3cret',
  sentinels: { master: 'mymaster', hosts, tls: false },
};

describe('a list of Redis sentinel:// URLs', () => {
  test.each([
    { why: 'as Celery has them', text: url },
    { why: 'with account and database in the first alone', text: 'sentinel://:s3cret@a:26380/2;sentinel://b' },
    { why: 'with blanks and a semicolon at the end', text: ` ${url.replace(';', ' ; ')};\n` },
  ])('is accepted when written $why', ({ text }) => {
    expect(parseRedisAddress(text, { master: 'mymaster' })).toEqual({ ok: true, value: address });
  });

  test.each([
    { text: 'sentinel://a:26379,b:26379', says: 'has a comma between its hosts; write sentinel://a:26379/0;sentinel' },
    { text: 'sentinel://a:26379;b:26379', says: 'has a part that does not begin with sentinel://' },
    { text: 'sentinel://a/0;sentinel://b/1', says: 'has URLs with different credentials or databases' },
    { text: 'sentinel://:x@a/0;sentinel://:y@b/0', says: 'so use the same ones as in the first URL' },
    { text: 'sentinel://a;sentinel://:y@b', says: 'so use the same ones as in the first URL' },
    { text: 'sentinel://;', says: 'names no host; write sentinel://host:26379/0' },
    { text: 'sentinel://a?master_name=x', says: 'has options after ? or #' },
    { text: 'redis+sentinel://a/mymaster/0', says: 'write sentinel://host:26379/0 as in Celery' },
  ])('is rejected with an explanation if it is malformed: $text', ({ text, says }) => {
    const parsed = parseRedisAddress(text, { master: 'mymaster' });
    expect(parsed.ok ? 'taken' : parsed.error).toContain(says);
  });
});

describe('a connection Secret that uses Redis Sentinel', () => {
  const data = { broker: url, results: url, masterName: 'mymaster' };

  test('may set separate credentials for the Sentinels, TLS, and a different master for results', () => {
    const account = { sentinelUsername: 'u', sentinelPassword: 'p' };
    const parsed = parseConnection({ ...data, ...account, sentinelTls: 'all', resultMasterName: 'other\n' });
    const sentinels = { master: 'mymaster', hosts, tls: true, username: 'u', password: 'p' };
    expect(parsed.ok && parsed.value.operatorBroker).toEqual({ ...address, tls: true, sentinels });
    expect(parsed.ok && parsed.value.operatorResults.sentinels?.master).toBe('other');
    expect(parsed.ok && isSameServer(parsed.value.broker, parsed.value.results)).toBe(false);
    expect(parsed.ok && formatRedisServer(parsed.value.broker)).toBe('mymaster (Sentinel a:26380)');
    const plain = parseConnection({ ...data, sentinelTls: 'servers' });
    expect(plain.ok && [plain.value.broker.tls, plain.value.broker.sentinels?.tls]).toEqual([true, false]);
  });

  test.each([
    {
      given: { masterName: undefined },
      says: 'key broker has sentinel:// URLs, which require a master name; add the key',
    },
    { given: { masterName: 'my master' }, says: 'key masterName is not a valid Sentinel master name' },
    { given: { sentinelPassword: 'p\n' }, says: 'key sentinelPassword is empty or has a line feed' },
    { given: { sentinelTls: 'true' }, says: 'key sentinelTls must be "all" or "servers"' },
    { given: { broker: 'redis://a', results: 'redis://a' }, says: 'key masterName applies only to sentinel:// URLs' },
    {
      given: { broker: 'sentinel://a;sentinel://c' },
      says: 'key broker names the host c, which this operator is not allowed',
    },
  ])('is rejected if a setting is invalid, and the error says what to fix: $says', ({ given, says }) => {
    const parsed = parseConnection({ ...data, ...given }, { allowedHosts: ['a', 'b'] });
    expect(parsed.ok ? 'taken' : parsed.error.message).toContain(says);
    expect(JSON.stringify(parsed)).not.toContain('s3cret');
  });

  test('requires an IP address check before connecting to a Sentinel host that `allowedHosts` permits only through a wildcard', () => {
    const allowedHosts = ['a', '*'];
    const parsed = parseConnection(data, { allowedHosts });
    const [a, b] = hosts;
    expect(parsed.ok && parsed.value.broker).toEqual({
      ...address,
      sentinels: { ...address.sentinels, hosts: [a, { ...b, isGuarded: true }], allowedHosts },
    });
  });
});
