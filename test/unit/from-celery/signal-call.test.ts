import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { signalCallOf } from '#core/runs/from-celery/signal-call.ts';

function callOf(args: string, kwargs = '{}', more: object = {}) {
  const texts = { argsText: args as JsonText, kwargsText: kwargs as JsonText };
  const message = decodeTaskMessage(
    encodeTaskMessage({ id: 'a', task: 'arpeggio.signal', queue: 'q', deliveryTag: 'a', ...texts, ...more }),
  );
  if (!message.ok) throw new Error(message.error.message);
  return signalCallOf(message.value, 0);
}

test('a signal that a Celery client sends to a Workflow keeps all digits of a large number, and an option of None counts as absent', () => {
  expect(callOf('["run", "paid", 12345678901234567890]', '{"sender": "billing", "note": null, "pass": 2}')).toEqual({
    ok: true,
    value: { sender: 'billing', signal: { workflow: 'run', signal: 'paid', value: '12345678901234567890', pass: 2 } },
  });
});

test.each([
  ['["run"]', '{}', {}, 'was given 1 arguments'],
  ['[7, "paid"]', '{}', {}, 'workflow must be text'],
  ['["run", "paid", NaN]', '{}', {}, 'value contains NaN'],
  ['["run", "paid", 1]', '{"fail": "no"}', {}, 'give only one of them'],
  ['["run", "paid"]', '{"verified": true}', {}, 'has no field verified'],
  ['["run", "paid"]', '{"item": 3}', {}, 'item must be a list of indexes'],
  ['["run", "paid"]', '{}', { eta: '2027-01-01T00:00:00+00:00' }, 'cannot have an eta'],
])(
  'a signal that a Celery client sends to a Workflow is rejected if the call is invalid: %s %s %j',
  (args, kwargs, more, says) => {
    expect(callOf(args, kwargs, more)).toEqual({ ok: false, error: expect.stringContaining(says) as string });
  },
);
