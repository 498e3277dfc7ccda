import { expect, test } from 'vitest';
import { runErrorOf } from '#operator/engine/ports/run-error.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';

test.each([
  "OOM command not allowed when used memory > 'maxmemory'. script: 4ffdc289, on @user_script:198.",
  'ERR DB capacity quota exceeded',
])('if Redis rejects a write with "%s", the Workflow\'s error says that Redis is full, and what to do', (reply) => {
  const { reason, message } = runErrorOf(new RunStoreUnavailable(reply));
  expect(reason).toBe('ConnectionNotReady');
  expect(message).toMatch(/is full and rejects writes.*raise its maxmemory/);
  expect(message).toContain(reply);
});

test("if Redis does not answer, the Workflow's error says that Redis is unavailable", () => {
  expect(runErrorOf(new RunStoreUnavailable('Connection is closed.')).message).toContain('is unavailable');
});

test.each([
  ["OOM command not allowed when used memory > 'maxmemory'.", "the Redis of the run's broker is full"],
  ['RabbitMQ did not confirm a message in time', "the run's broker is unavailable"],
])('if the broker fails with "%s", the Workflow\'s error names the broker as the cause', (text, expected) => {
  expect(runErrorOf(new BrokerUnavailable(text)).message).toContain(expected);
});
