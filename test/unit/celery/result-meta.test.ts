import { describe, expect, test } from 'vitest';
import {
  decodeResultMeta,
  formatExceptionArguments,
  resultBytesOf,
  statusOf,
} from '#core/celery/results/result-meta.ts';
import type { JsonText } from '#core/base/json-text.ts';

function decoded(text: string) {
  const result = decodeResultMeta(text);
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

describe('a Celery result in the result backend', () => {
  const usual = (value: string, more = '', id = 'x') =>
    `{"status": "SUCCESS", "result": ${value}, "traceback": null, "children": [], "date_done": "2026-01-02", ${more}"task_id": "${id}"}`;
  const values = ['null', '1.0', 'NaN', ' 1', '1 ', '', '[1', 'nul', '1, "status": "FAILURE"', usual('2'), '"é"'];
  const more = [
    '',
    '"group_id": "g", ',
    '"parent_id": "p", ',
    '"group_id": "g", "parent_id": "p", ',
    '"worker": "w", ',
  ];

  test.each(values)('decodes the same on the fast path for the usual layout as with the full parser: %s', (value) => {
    const texts = [...more.map((each) => usual(value, each)), usual(value, '', '\\u00e9'), `${usual(value)}}`];
    // With a space in front, a text does not have the usual form.
    const [cut, parsed] = [texts, texts.map((text) => ` ${text}`)].map((all) =>
      all.map(decodeResultMeta).map((each) => each.ok && each.value),
    );
    expect(cut).toEqual(parsed);
  });

  test.each(['1.0', '12345678901234567890', 'NaN', '[1, {"result": 2}]', '"a \\" b"', 'null'])(
    'returns the value %s exactly as it was written',
    (value) => {
      expect(decoded(`{"status": "SUCCESS", "result": ${value}, "task_id": "x"}`).resultText).toBe(value);
    },
  );

  test.each([
    { why: 'a list', message: '["kaput", 42.0]', text: '["kaput", 42.0]' },
    { why: "an old writer's string", message: '"kaput"', text: '["kaput"]' },
    { why: 'nothing', message: 'null', text: '[]' },
  ])("yields its exception's arguments as a list, when they were stored as $why", ({ message, text }) => {
    const found = decoded(
      `{"status": "FAILURE", "result": {"exc_type": "Boom", "exc_message": ${message}, "exc_module": "m"}}`,
    );
    expect(found).toMatchObject({ excType: 'Boom', excModule: 'm', excMessageText: text });
  });

  test.each(['', 'x', '[]', 'null', '{"result": 1}', '\0celery-compressed\0zlib\0x'])(
    'is rejected if it is not valid result JSON: %j',
    (text) => {
      expect(decodeResultMeta(text).ok).toBe(false);
    },
  );

  test.each([
    { prefix: '{"status": "SUCCESS", "result": ', want: 'SUCCESS' },
    { prefix: '{"status":"FAILURE","result":{"e', want: 'FAILURE' },
    { prefix: '{"result": 1, "status": "SUCCESS', want: undefined },
    { prefix: '{"status": "MY_VERY_LONG_STATE_O', want: undefined },
  ])('has its state read from its first bytes, if they show it: $prefix gives $want', ({ prefix, want }) =>
    expect(statusOf(prefix)).toBe(want),
  );

  const end = '"traceback": null, "children": [], "date_done": "2026-11-21T10:00:00+00:00"';
  const begin = '{"status": "SUCCESS", "result": ';

  test.each([
    { why: "Celery's fields", text: `${begin}"üx", ${end}, "task_id": "t"}`, want: 5 },
    {
      why: 'those of a group',
      text: `${begin}[1], ${end}, "group_id": "g", "parent_id": null, "task_id": "t"}`,
      want: 3,
    },
    { why: 'no children field', text: `${begin}1, ${end.replace('[]', 'null')}, "task_id": "t"}`, want: 1 },
    { why: 'a value that looks like metadata', text: `${begin}{"a": 1, ${end}}, ${end}, "task_id": "t"}`, want: 85 },
    {
      why: 'children',
      text: `${begin}1, ${end.replace('[]', '[[["x", null], null]]')}, "task_id": "t"}`,
      want: undefined,
    },
    { why: 'fields that only some write', text: `${begin}1, ${end}, "args": [1], "task_id": "t"}`, want: undefined },
    { why: 'another state', text: `{"status": "FAILURE", "result": 1, ${end}, "task_id": "t"}`, want: undefined },
  ])(
    "has its value's size computed from only its first and last bytes, where possible: with $why, the size is $want",
    ({ text, want }) => {
      expect(resultBytesOf(Buffer.byteLength(text), text.slice(0, 32), text.slice(-512))).toBe(want);
    },
  );

  test.each([
    { text: '["kaput"]', want: 'kaput' },
    { text: '["kaput", 42]', want: 'kaput, 42' },
    { text: '[]', want: '' },
  ])("has its exception's arguments displayed as plain text: $text as $want", ({ text, want }) =>
    expect(formatExceptionArguments(text as JsonText)).toBe(want),
  );
});
