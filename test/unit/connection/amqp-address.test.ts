import { describe, expect, test } from 'vitest';
import { parseAmqpAddress } from '#core/connection/amqp-address.ts';

describe('a RabbitMQ URL', () => {
  const plain = { tls: false, host: 'rabbit', port: 5672, vhost: '/' };
  test.each([
    { why: 'the minimal form', text: 'amqp://rabbit', want: plain },
    { why: 'a path that is only a slash, as in Celery', text: 'amqp://rabbit:5672/', want: plain },
    { why: "Celery's own spelling of the default virtual host", text: 'amqp://rabbit:5672//', want: plain },
    { why: "RabbitMQ's own spelling of it", text: 'amqp://rabbit:5672/%2F', want: plain },
    {
      why: 'all parts at once',
      text: 'amqps://user:s3cret%40@Rabbit.prod:5673/team%2Fa?heartbeat=30',
      want: {
        tls: true,
        host: 'rabbit.prod',
        port: 5673,
        vhost: 'team/a',
        username: 'user',
        password: 's3cret@',
        heartbeat: 30,
      },
    },
    { why: 'TLS on its own port', text: 'amqps://rabbit/a', want: { ...plain, tls: true, port: 5671, vhost: 'a' } },
    { why: 'the name of a client as scheme', text: 'pyamqp://rabbit//', want: plain },
    { why: 'a check of the server', text: 'amqps://rabbit:5672?ssl_cert_reqs=required', want: { ...plain, tls: true } },
    { why: 'the line feed that echo leaves', text: 'amqp://rabbit\n', want: plain },
    { why: 'an IPv6 address', text: 'amqp://[2001:db8::1]', want: { ...plain, host: '2001:db8::1' } },
    {
      why: 'a semicolon in a password',
      text: 'amqp://u:a;b,c@rabbit',
      want: { ...plain, username: 'u', password: 'a;b,c' },
    },
  ])('is parsed into its parts: $why', ({ text, want }) => {
    expect(parseAmqpAddress(text)).toEqual({ ok: true, value: want });
  });

  test.each([
    { text: 'rabbit:5672', says: 'is not a URL; write amqp://user:password@host:5672/vhost' },
    { text: 'sqs://rabbit', says: 'has the scheme sqs; write amqp://, or amqps:// for TLS' },
    { text: 'amqps://rabbit?ssl_cert_reqs=CERT_NONE', says: 'disables verification of the server' },
    { text: 'amqp://a;amqp://b', says: 'lists several servers' },
    { text: 'amqp://u:s3cret@a:5672;amqp://u:s3cret@b:5672', says: 'lists several servers' },
    { text: 'amqp://a,b', says: 'lists several servers' },
    { text: 'amqp:///vhost', says: 'names no host' },
    { text: 'amqp://rabbit?connection_timeout=5', says: 'only heartbeat=SECONDS is supported' },
    { text: 'amqp://rabbit?heartbeat=0', says: 'an invalid heartbeat; use a number of seconds from 2 to 600' },
    { text: 'amqp://rabbit/100%', says: 'virtual host that is too long or has invalid percent-encoding' },
    { text: 'amqp://u:100%@rabbit', says: 'write a percent sign as %25' },
    { text: 'amqp://u:a/b@rabbit', says: 'is not a URL' },
    { text: 'amqp://rabbit:0', says: 'names port 0' },
  ])('is rejected with an explanation if it is invalid or unsupported: $text', ({ text, says }) => {
    const parsed = parseAmqpAddress(text);
    expect(parsed.ok ? 'taken' : parsed.error).toContain(says);
    expect(JSON.stringify(parsed)).not.toContain('s3cret');
  });
});
