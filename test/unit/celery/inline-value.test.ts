import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeBinaryValue, type Placeholder, type Tensor } from '#core/celery/values/binary-value.ts';
import { withArraysAsLists } from '#core/celery/values/inline-value.ts';
import { toRunStateText, withMarkedValues } from '#core/celery/values/large-value.ts';
import { showTaskResult } from '#core/queues/contents/show-task-result.ts';
import { parseStoredResult } from '../../../sdk/parse-stored-result.ts';

function inline(tensor: Tensor, placeholder: Placeholder = {}): JsonText {
  const valueText = JSON.stringify({ $tensor: '0', ...placeholder }) as JsonText;
  const base64 = Buffer.from(encodeBinaryValue({ valueText, key: '$tensor', tensors: [tensor] })).toString('base64');
  return `{"arpeggio.dev/inline": "${base64}", "arpeggio.dev/value": "inline", "bytes": 1}` as JsonText;
}

const bytes: Tensor = { dtype: 'U8', shape: [2], data: Uint8Array.of(1, 255) };
const result = `{"ids": ${inline(bytes)},"preview":1}` as JsonText;

test.each([
  { isReference: true, task: 'arpeggio.with_large_lists' },
  { isReference: false, task: 'train' },
])('an inline value is sent as the task $task if its worker has flagged it: $isReference', ({ isReference, task }) => {
  const argsText = `[${toRunStateText(result, isReference)}]` as JsonText;
  const draft = { id: 'a', task: 'train', argsText, kwargsText: '{}' as JsonText, queue: 'gpu', deliveryTag: 'tag' };
  expect(JSON.parse(encodeTaskMessage(withMarkedValues(draft)))).toMatchObject({ headers: { task } });
});

test('the data API and the TypeScript client show the arrays of a stored result as lists', () => {
  const text = encodeResultMeta({ id: 'a', status: 'SUCCESS', resultText: result, isReference: true, dateDone: null });
  const raw = { id: 'a', bytes: text.length, text, isWhole: true, expiresAtMs: undefined };
  const shown = showTaskResult(raw, { namespace: 'ml', workflow: undefined, maxCharacters: 1_000 });
  const lists = '{"ids": [1,255],"preview":1}';
  expect([shown, parseStoredResult(text)]).toMatchObject([{ result: lists, hasArrays: true }, { valueText: lists }]);
});

test('a frame is shown as its bytes', () => {
  const text = toRunStateText(inline(bytes, { library: 'pandas', as: 'numpy' }), true);
  expect(withArraysAsLists(text)).toBe('{"__type__":"base64","__value__":"Af8="}');
});

test.each([
  { what: 'an array of a type that JSON lacks', value: inline(bytes, { as: 'numpy', descr: '<c8', shape: [1] }) },
  { what: 'a billion empty rows', value: inline({ dtype: 'U8', shape: [1e9, 0], data: new Uint8Array() }) },
  { what: 'a malformed value', value: '{"arpeggio.dev/inline": "AAAA"}' as JsonText },
  { what: 'a result that is too long', value: inline(bytes), maxLength: 10 },
])('$what stays encoded instead of becoming lists', ({ value, maxLength }) => {
  const text = toRunStateText(value, true);
  expect(withArraysAsLists(text, maxLength)).toBe(text);
});
