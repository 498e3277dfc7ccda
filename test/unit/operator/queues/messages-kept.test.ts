import { expect, test } from 'vitest';
import { factsOf } from '#io/brokers/rabbitmq/declarations/queue-settings.ts';
import { judgeMessagesKept } from '#operator/conditions/messages-kept.ts';

const mq = { connection: 'mq', brokerName: 'RabbitMQ' };
const quorum = { 'x-queue-type': 'quorum' };

test.each([
  { args: quorum, policy: {}, reason: 'Kept', says: 'queue jobs retains its messages until a worker consumes them' },
  { args: { 'x-max-length': 3, 'x-overflow': 'reject-publish' }, policy: {}, reason: 'Kept', says: 'retains' },
  { args: { 'x-max-length': 3 }, policy: { overflow: 'reject-publish' }, reason: 'Kept', says: 'retains' },
  {
    args: { 'x-max-length': 3 },
    policy: {},
    reason: 'OldestDropped',
    says: "drops its oldest messages when more than 3 are waiting, and their tasks never run (the queue's argument x-max-length): set overflow to reject-publish in the policy lim",
  },
  {
    args: { 'x-overflow': 'drop-head' },
    policy: { 'max-length-bytes': 9 },
    reason: 'OldestDropped',
    says: '(max-length-bytes of policy lim): delete the queue when it is empty',
  },
  {
    args: {},
    policy: { 'message-ttl': 60_000 },
    reason: 'MessagesExpire',
    says: 'drops messages that wait for more than 60000 ms, and their tasks never run (message-ttl of policy lim): remove the setting from that policy',
  },
  {
    args: { 'x-expires': 5 },
    policy: {},
    reason: 'QueueExpires',
    says: 'is deleted with its messages when no worker has consumed from it for 5 ms',
  },
  {
    args: quorum,
    policy: { 'delivery-limit': 3 },
    reason: 'LowDeliveryLimit',
    says: '(delivery-limit of policy lim): raise the limit in that policy to 10 or more',
  },
  { args: quorum, policy: { 'delivery-limit': 10 }, reason: 'Kept', says: 'retains' },
  { args: { ...quorum, 'x-delivery-limit': -1 }, policy: {}, reason: 'Kept', says: 'retains' },
  { args: {}, policy: { 'delivery-limit': 3 }, reason: 'Kept', says: 'retains' },
])(
  'a TaskQueue reports whether RabbitMQ may drop its messages: the arguments $args and the policy $policy give $reason',
  ({ args, policy, reason, says }) => {
    const facts = factsOf({ arguments: args, policySettings: policy, policy: 'lim' });
    const verdict = judgeMessagesKept('jobs', { state: 'Known', facts }, mq);
    expect([verdict.reason, verdict.status]).toEqual([reason, reason === 'Kept' ? 'True' : 'False']);
    expect(verdict.message).toContain(says);
  },
);

test('a queue with auto_delete is reported to lose its messages when its last worker leaves', () => {
  const facts = factsOf({ arguments: {}, policySettings: {}, isAutoDeleted: true });
  const verdict = judgeMessagesKept('jobs', { state: 'Known', facts }, mq);
  expect([verdict.reason, verdict.message]).toEqual(['QueueExpires', expect.stringContaining('remove auto_delete')]);
});

test('a TaskQueue that cannot check whether RabbitMQ drops its messages reports Unknown, and says what prevents the check', () => {
  expect(judgeMessagesKept('jobs', { state: 'NotAsked' }, mq)).toMatchObject({
    status: 'Unknown',
    message:
      'cannot check whether RabbitMQ drops messages from queue jobs: set the URL of its management API in the management key of the connection Secret mq',
  });
  const away = judgeMessagesKept('jobs', { state: 'Unavailable', message: 'it is away' }, mq);
  expect(away).toMatchObject({ status: 'Unknown', reason: 'ManagementUnavailable' });
  expect(away.message).toContain('it is away');
});
