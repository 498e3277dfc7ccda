import { expect, test } from 'vitest';
import { jsonIn } from '#core/base/json-fields.ts';
import { valueOfTyped } from '#core/runs/workflow/signals/signal-request.ts';

test.each([
  { text: 'approve', type: undefined, value: 'approve' },
  { text: '{"lr": 0.1}', type: undefined, value: { lr: 0.1 } },
  { text: '"[urgent] go"', type: undefined, value: '[urgent] go' },
  { text: '[urgent] go', type: 'string', value: '[urgent] go' },
] as const)('the typed signal $text for the type $type is read as $value', ({ text, type, value }) => {
  expect(jsonIn(valueOfTyped(text, type))).toEqual(value);
});

test.each(['{"lr": 0.1,}', " {'lr': 0.1}", '[1, 2', '"open'])(
  'the typed signal %s stays malformed JSON, which a run refuses, instead of becoming text',
  (text) => {
    expect(valueOfTyped(text, undefined)).toBe(text);
  },
);
