import { expect, test } from 'vitest';
import { ConnectionBlocked, describeAmqpFailure, reachedAddresses } from '#io/brokers/rabbitmq/amqp/amqp-failure.ts';

const address = { tls: false, host: 'rabbit', port: 5672, vhost: 'shop' };

test.each([
  {
    error: new Error(
      `Operation failed: QueueDeclare; 404 (NOT-FOUND) with message "NOT_FOUND - home node 'rabbit@two' of durable queue 'jobs' in vhost 'shop' is down or inaccessible"`,
    ),
    reason: 'Unreachable',
    says: "the RabbitMQ at rabbit:5672 reports that the queue's node rabbit@two is down: restart that node",
  },
  {
    error: new ConnectionBlocked('low on disk'),
    reason: 'WritesRefused',
    says: 'its disk is almost full: free up disk space',
  },
  {
    error: new Error('Expected ConnectionOpenOk; got <ConnectionClose>'),
    reason: 'NotPermitted',
    says: 'it may be down',
  },
  { error: new Error('connect ETIMEDOUT'), reason: 'Unreachable', says: 'does not respond: restart it if it hangs' },
])('the AMQP error $error.message is explained as: $says', ({ error, reason, says }) => {
  const failure = describeAmqpFailure(address, error);
  expect(failure.reason).toBe(reason);
  expect(failure.message).toContain(says);
});

test.each([
  { tls: false, error: new Error('read ECONNRESET') },
  { tls: true, error: new Error('Heartbeat timeout') },
])(
  'a RabbitMQ connection error suggests checking TLS only if no connection to that server has ever worked: $error.message',
  ({ tls, error }) => {
    const server = { ...address, tls };
    expect(describeAmqpFailure(server, error).message).toContain('TLS');
    reachedAddresses.add(server);
    expect(describeAmqpFailure(server, error).message).not.toContain('TLS');
  },
);
