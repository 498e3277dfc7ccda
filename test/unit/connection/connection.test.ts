import { describe, expect, test } from 'vitest';
import { isAllowedHost } from '#core/connection/allowed-hosts.ts';
import { parseConnection } from '#core/connection/connection.ts';
import { parseRedisAddress } from '#core/connection/redis-address.ts';

const url = 'redis://user:s3cret@redis.prod:6380/2';

describe('a Redis URL', () => {
  const plain = { tls: false, host: 'redis', port: 6379, db: 0 };
  test.each([
    { why: 'the minimal form', text: 'redis://redis', want: plain },
    {
      why: 'all parts at once',
      text: url,
      want: { tls: false, host: 'redis.prod', port: 6380, db: 2, username: 'user', password: 's3cret' },
    },
    { why: 'a password alone', text: 'redis://:p@redis/', want: { ...plain, password: 'p' } },
    { why: 'TLS', text: 'rediss://redis:6379/0', want: { ...plain, tls: true } },
    { why: 'special characters as %xx', text: 'redis://:a%40b%2Fc%25@redis', want: { ...plain, password: 'a@b/c%' } },
    { why: 'an IPv6 address', text: 'redis://[2001:db8::1]:6379', want: { ...plain, host: '2001:db8::1' } },
    { why: 'the line feed that echo leaves', text: 'redis://redis\n', want: plain },
    {
      why: 'what Celery demands for TLS',
      text: 'rediss://redis/0?ssl_cert_reqs=required',
      want: { ...plain, tls: true },
    },
    { why: 'its other spelling', text: 'rediss://redis?ssl_cert_reqs=CERT_REQUIRED', want: { ...plain, tls: true } },
    { why: 'two slashes at the end', text: 'redis://redis:6379//', want: plain },
    { why: 'a slash after the database', text: 'redis://redis/3/', want: { ...plain, db: 3 } },
    { why: 'capitals in the host', text: 'redis://Redis', want: plain },
  ])('is parsed into its parts: $why', ({ text, want }) => {
    expect(parseRedisAddress(text)).toEqual({ ok: true, value: want });
  });

  test.each([
    { text: 'redis.prod:6379', says: 'is not a URL; write redis://host:6379/0' },
    { text: 'http://redis', says: 'has the scheme http; write redis://, or rediss:// for TLS' },
    { text: 'amqp://rabbit', says: 'is a RabbitMQ URL, but must be a Redis URL' },
    { text: 'redis+socket:///tmp/redis.sock', says: 'is a Unix socket, which pods cannot reach' },
    { text: 'redis:///0', says: 'names no host' },
    { text: 'redis://a,b,c:6379/x', says: 'has a path that is not a database number from 0 to 1023' },
    { text: 'redis://redis/1024', says: 'has a path that is not a database number' },
    { text: 'redis://redis/0/1', says: 'has a path that is not a database number' },
    {
      text: 'rediss://redis/0?ssl_cert_reqs=none',
      says: 'disables verification of the server; remove it, and put the',
    },
    {
      text: 'rediss://redis/0?ssl_cert_reqs=required&ssl_check_hostname=false',
      says: 'disables verification of the server',
    },
    { text: 'rediss://redis/0?ssl_ca_certs=/ca.pem', says: 'in the key ca.crt' },
    { text: 'rediss://redis/0?ssl_certfile=/me.pem', says: 'has an unsupported ssl_ option' },
    { text: 'redis://redis/0?ssl_cert_reqs=required', says: 'its scheme does not use TLS; write rediss://' },
    { text: 'rediss://redis/0?db=3', says: 'has unsupported options after ? or #' },
    { text: 'redis://redis#x', says: 'has unsupported options after ? or #' },
    { text: 'redis://:100%@redis', says: 'write a percent sign as %25' },
    { text: 'redis://:a/b@redis', says: 'is not a URL' },
    { text: 'redis://redis:0', says: 'names port 0' },
    { text: 'redis://redis:70000', says: 'is not a URL' },
  ])('is rejected with an explanation if it is invalid or unsupported: $text', ({ text, says }) => {
    const parsed = parseRedisAddress(text);
    expect(parsed.ok ? 'taken' : parsed.error).toContain(says);
  });
});

describe('the Secret that configures the broker and result backend', () => {
  const address = { tls: false, host: 'redis.prod', port: 6380, db: 2, username: 'user', password: 's3cret' };

  test('needs only the broker URL and the result backend URL', () => {
    expect(parseConnection({ broker: url, results: url })).toEqual({
      ok: true,
      value: {
        broker: address,
        results: address,
        operatorBroker: address,
        operatorResults: address,
        keyPrefix: '',
        resultKeyPrefix: '',
      },
    });
  });

  test('may give the operator its own account, and set prefixes for Redis keys', () => {
    const ca = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';
    const parsed = parseConnection({
      broker: url,
      results: url,
      operatorResults: 'redis://:strong@r',
      keyPrefix: 'a:',
      resultKeyPrefix: 'b:',
      'ca.crt': ca,
    });
    expect(parsed).toMatchObject({
      ok: true,
      value: {
        operatorBroker: address,
        operatorResults: { host: 'r', password: 'strong' },
        keyPrefix: 'a:',
        resultKeyPrefix: 'b:',
        ca,
      },
    });
  });

  test.each([
    { data: { prioritySteps: '0,1,2' }, lists: { steps: [0, 1, 2] } },
    { data: { prioritySteps: '[0, 5, 9]\n', prioritySeparator: ':' }, lists: { steps: [0, 5, 9], separator: ':' } },
    { data: { prioritySeparator: ':' }, lists: { separator: ':' } },
  ])('may set the Redis priority steps and separator that its Celery apps use: $data', ({ data, lists }) => {
    const parsed = parseConnection({ broker: url, results: url, ...data });
    expect(parsed.ok && parsed.value.priorityLists).toEqual(lists);
  });

  test.each([
    ...['', '1,2', '0,3,3', '0,10', 'list(range(10))'].map((prioritySteps) => ({
      why: `steps that are "${prioritySteps}"`,
      data: { broker: url, results: url, prioritySteps },
      says: 'key prioritySteps must be a list of ascending numbers from 0 to 9 that begins with 0, such as 0,3,6,9',
    })),
    {
      why: 'a separator with a line feed',
      data: { broker: url, results: url, prioritySeparator: ':\n' },
      says: 'key prioritySeparator is empty, has a line feed',
    },
    { why: 'no broker', data: { results: url }, says: 'key broker is missing' },
    { why: 'no results', data: { broker: url }, says: 'key results is missing; repeat the URL of broker' },
    {
      why: 'a misspelt key',
      data: { broker: url, results: url, keyprefix: 'a' },
      says: 'key keyprefix is not a valid key of a connection Secret; the valid keys are broker, results',
    },
    { why: 'a bad URL', data: { broker: url, results: 'redis://r?x=1' }, says: 'key results has unsupported options' },
    {
      why: 'a prefix with a line feed',
      data: { broker: url, results: url, keyPrefix: 'a\n' },
      says: 'key keyPrefix contains whitespace, a line feed',
    },
    {
      why: 'a prefix that is a pattern',
      data: { broker: url, results: url, resultKeyPrefix: 'a*' },
      says: 'key resultKeyPrefix contains whitespace',
    },
    {
      why: 'an invalid certificate',
      data: { broker: url, results: url, 'ca.crt': 'x' },
      says: 'key ca.crt is not a PEM certificate',
    },
    {
      why: 'a host that is not allowed',
      data: { broker: url, results: 'redis://other' },
      says: 'key results names the host other, which this operator is not allowed to connect to',
    },
  ])('is rejected if it is invalid, without revealing a password: $why', ({ data, says }) => {
    const parsed = parseConnection(data, { allowedHosts: ['redis.prod', 'r'] });
    expect(parsed.ok ? 'taken' : parsed.error.message).toContain(says);
    expect(JSON.stringify(parsed)).not.toContain('s3cret');
  });
});

describe('a connection Secret with RabbitMQ as the broker', () => {
  const broker = 'amqps://user:s3cret@rabbit.prod/team';
  const redis = { tls: false, host: 'redis.prod', port: 6380, db: 2, username: 'user', password: 's3cret' };
  const amqp = { tls: true, host: 'rabbit.prod', port: 5671, vhost: 'team', username: 'user', password: 's3cret' };

  test("uses the result backend's Redis to track which messages workers hold", () => {
    expect(parseConnection({ broker, results: url, resultKeyPrefix: 'a:' })).toEqual({
      ok: true,
      value: {
        amqp,
        operatorAmqp: amqp,
        broker: redis,
        results: redis,
        operatorBroker: redis,
        operatorResults: redis,
        keyPrefix: 'a:arp:amqp:team:',
        resultKeyPrefix: 'a:',
      },
    });
  });

  test('may give the operator its own accounts', () => {
    const own = { operatorBroker: 'amqps://strong@rabbit.prod/team', operatorResults: 'redis://strong@redis.prod' };
    expect(parseConnection({ broker, results: url, ...own })).toMatchObject({
      ok: true,
      value: { amqp, operatorAmqp: { username: 'strong' }, broker: redis, operatorBroker: { username: 'strong' } },
    });
  });

  test('makes the operator refuse special addresses such as loopback when allowed hosts are configured', () => {
    const parsed = parseConnection({ broker, results: url }, { allowedHosts: ['*.prod'] });
    expect(parsed).toMatchObject({ ok: true, value: { amqp: { isGuarded: true }, broker: { isGuarded: true } } });
  });

  test("may name RabbitMQ's management API", () => {
    const parsed = (management: string): unknown => parseConnection({ broker, results: url, management });
    const address = { tls: false, host: 'rabbit.prod', port: 15672, path: '' };
    expect(parsed('http://rabbit.prod:15672/')).toMatchObject({ ok: true, value: { management: address } });
    expect(parsed('https://ann:s3%40@rabbit.prod/api-of/mq')).toMatchObject({
      ok: true,
      value: { management: { tls: true, port: 443, path: '/api-of/mq', username: 'ann', password: 's3@' } },
    });
    const guarded = parseConnection(
      { broker, results: url, management: 'http://rabbit.prod:15672' },
      { allowedHosts: ['*'] },
    );
    expect(guarded).toMatchObject({ ok: true, value: { management: { isGuarded: true } } });
  });

  test.each([
    {
      data: { broker, results: url, management: 'http://other:15672' },
      says: 'key management names the host other, which this operator is not allowed to connect to',
    },
    {
      data: { broker, results: url, management: 'rabbit:15672' },
      says: 'key management is not a valid management API URL',
    },
    { data: { broker, results: url, management: 'http://r/?s3cret' }, says: 'key management has options' },
    { data: { broker: url, results: url, management: 'http://r' }, says: 'key management applies only to RabbitMQ' },
    { data: { broker }, says: 'key results is missing; RabbitMQ cannot store results, so give a Redis URL' },
    { data: { broker, results: broker }, says: 'key results is a RabbitMQ URL, but RabbitMQ cannot store results' },
    {
      data: { broker: url, results: broker },
      says: 'key results is a RabbitMQ URL, but RabbitMQ cannot store results',
    },
    { data: { broker, results: 'redis://r?x=1' }, says: 'key results has unsupported options' },
    { data: { broker, results: url, keyPrefix: 'a' }, says: 'key keyPrefix applies only to a Redis broker' },
    { data: { broker, results: url, prioritySteps: '0,3' }, says: 'key prioritySteps applies only to a Redis broker' },
    { data: { broker, results: url, operatorBroker: url }, says: 'key operatorBroker has the scheme redis' },
    { data: { broker: url, results: url, operatorBroker: broker }, says: 'key operatorBroker is a RabbitMQ URL, but' },
    {
      data: { broker, results: url, operatorBroker: 'amqp://rabbit.prod' },
      says: 'key operatorBroker has a different virtual host than the key broker',
    },
    {
      data: { broker: 'amqp://other', results: url },
      says: 'key broker names the host other, which this operator is not allowed',
    },
  ])('is rejected if it is invalid, without revealing a password: $data', ({ data, says }) => {
    const parsed = parseConnection(data, { allowedHosts: ['redis.prod', 'rabbit.prod', 'r'] });
    expect(parsed.ok ? 'taken' : parsed.error.message).toContain(says);
    expect(JSON.stringify(parsed)).not.toContain('s3cret');
  });
});

describe('in the list of hosts that the operator may connect to', () => {
  test.each([
    { pattern: 'redis.prod', host: 'redis.prod', allowed: true },
    { pattern: 'redis.prod', host: 'xredis.prod', allowed: false },
    { pattern: 'redis.prod:6379', host: 'redis.prod', allowed: true },
    { pattern: 'redis.prod:6380', host: 'redis.prod', allowed: false },
    { pattern: '*.prod', host: 'redis.prod', allowed: true },
    { pattern: '*.prod', host: 'prod', allowed: false },
    { pattern: '*.prod', host: 'evilprod', allowed: false },
    { pattern: '*', host: 'redis.prod', allowed: true },
    { pattern: '*', host: '10.0.0.1', allowed: true },
    { pattern: '*', host: 'localhost', allowed: false },
    { pattern: '*', host: '127.0.0.1', allowed: false },
    { pattern: '*', host: '169.254.169.254', allowed: false },
    { pattern: '*', host: '::1', allowed: false },
    { pattern: '*', host: 'fe80::1', allowed: false },
    { pattern: '*', host: '::ffff:7f00:1', allowed: false },
    { pattern: '127.0.0.1', host: '127.0.0.1', allowed: true },
    { pattern: '[2001:db8::1]:6379', host: '2001:db8::1', allowed: true },
  ])(
    'a pattern allows only the hosts that match it: $pattern for $host gives $allowed',
    ({ pattern, host, allowed }) => {
      expect(isAllowedHost({ host, port: 6379 }, [pattern])).toBe(allowed);
    },
  );

  test('an empty list allows nothing', () => {
    expect(isAllowedHost({ host: 'redis', port: 6379 }, [])).toBe(false);
  });

  test('`*` does not allow loopback, however the address is spelled', () => {
    for (const host of [
      '2130706433',
      '0x7f.1',
      '127.1',
      '0',
      '0177.0.0.1',
      'localhost.',
      'LOCALHOST',
      '[::ffff:127.0.0.1]',
      '[0:0:0:0:0:0:0:1]',
    ]) {
      const parsed = parseConnection(
        { broker: `redis://${host}`, results: `redis://${host}` },
        { allowedHosts: ['*'] },
      );
      expect(parsed.ok, host).toBe(false);
    }
  });
});
