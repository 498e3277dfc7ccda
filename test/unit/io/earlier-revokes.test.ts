import { expect, test } from 'vitest';
import type { ControlReply } from '#core/celery/control/control-message.ts';
import { queryEarlierRevokes } from '#io/brokers/earlier-revokes.ts';

const quick: ControlReply = { nodename: 'celery@quick', ticket: 't', answer: ['common'] };
const busy: ControlReply = { nodename: 'celery@busy', ticket: 't', answer: ['common', 'unwanted'] };

/** Two workers hear each question. The busy one answers from the nth on. */
function asking(nth: number, signal = new AbortController().signal) {
  const told: (readonly string[])[] = [];
  const ask = () => Promise.resolve({ recipients: 2, replies: [told.length + 1 < nth ? [quick] : [quick, busy]] });
  return { told, done: queryEarlierRevokes({ inspect: ask }, (ids) => told.push(ids), signal) };
}

test('a Celery worker that is too busy to list its revoked tasks is asked again, without delaying the replies of other workers', async () => {
  const { told, done } = asking(3);
  await done;
  expect(told).toEqual([['common'], [], ['unwanted']]);
});

test('asking a worker that never lists its revoked tasks ends with an error after 15 queries', async () => {
  const { told, done } = asking(Infinity);
  await expect(done).rejects.toThrow('the workers were queried 15 times for their revoked tasks');
  expect(told).toHaveLength(15);
});

test('no worker is asked for its revoked tasks again once the broker is closed', async () => {
  const { told, done } = asking(Infinity, AbortSignal.abort());
  await done;
  expect(told).toEqual([]);
});
