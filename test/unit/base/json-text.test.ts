import { describe, expect, test } from 'vitest';
import { canonicalJson, isRawNumber, parseJson, stringifyJson } from '#core/base/json-text.ts';

describe('with the JSON parser that preserves how numbers were written', () => {
  test.each([
    '1',
    '1.0',
    '-0',
    '1e3',
    '9007199254740993',
    '123456789012345678901234567890',
    '[1.50,{"a":1.0,"b":[2]}]',
    '{"z":1,"a":"1.0"}',
    '"a string with 1.0 and 9007199254740993"',
  ])('%s is serialized back exactly as it was written', (text) => {
    expect(stringifyJson(parseJson(text))).toBe(text);
  });

  test.each(['1.0', '-0', '-0.0', '1E+3', '1.50e-7', '9007199254740993'])(
    'the number %s keeps its spelling, whatever delimiter or white space follows it',
    (number) => {
      for (const around of ['#', ' # ', '[#]', '[#,1]', '[1, # ,1]', '{"a":#}', '{"a":\n#\r\n\t}']) {
        const text = around.replace('#', number);
        expect(stringifyJson(parseJson(text))).toBe(text.replaceAll(/\s/g, ''));
      }
    },
  );

  test('an ordinary number is parsed as a plain JavaScript number', () => {
    expect(parseJson('[1,2.5]')).toEqual([1, 2.5]);
    expect(isRawNumber(parseJson('1.0'))).toBe(true);
  });

  test('the canonical form of a value sorts keys at every depth, and changes nothing else', () => {
    expect(canonicalJson(parseJson('{"b":{"y":1.0,"x":[2,1]},"a":null}'))).toBe('{"a":null,"b":{"x":[2,1],"y":1.0}}');
  });
});
