import { expect, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { exactResultOf, parsedResultOf, resultFieldsOf } from '#core/resources/workflow/exact-result.ts';

test.each([
  ['[2.0]', '[2.0]'],
  ['[1e+20]', '[1e+20]'],
  ['[18446744073709551615]', '["18446744073709551615"]'],
  ['[NaN,-Infinity]', '["NaN","-Infinity"]'],
  ['[1e400]', '["1e400"]'],
  [String.raw`["a\udc80"]`, String.raw`["a\udc80"]`],
])('the result %s, which the API server would change, is also stored as text', (text, shown) => {
  const { result, resultJson } = resultFieldsOf(text as JsonText);
  expect({ result: stringifyJson(result), resultJson }).toEqual({ result: shown, resultJson: text });
});

test.each(['null', '[0.5,9007199254740993,"2.0","NaN"]', '{"$float":1}'])('the result %s is stored once', (text) => {
  const fields = resultFieldsOf(text as JsonText);
  expect(Object.keys(fields)).toEqual(['result']);
  expect(exactResultOf(fields)).toBe(text);
});

test('the most deeply nested result that a status shows can be stored', () => {
  const depth = limits.shownResultBytes / 2 - 2;
  const text = `${'['.repeat(depth)}2.0${']'.repeat(depth)}` as JsonText;
  expect(exactResultOf(resultFieldsOf(text))).toBe(text);
});

test('the text of an earlier result is ignored once `result` is removed, which is all that an operator of 0.9.0 removes', () => {
  expect([exactResultOf({ resultJson: '2.0' }), parsedResultOf({ resultJson: '2.0' })]).toEqual([undefined, undefined]);
});
