import { describe, expect, it } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { callKeyText, itemKeyText } from '#core/tasks/cache/call-key.ts';

const context = { version: '', isBinary: false, queue: ['redis', 'jobs'], headers: [] } as const;
const keyOf = (argument: string, kwargs = '{}'): string =>
  callKeyText({ task: 'f', args: [argument as JsonText], kwargs: kwargs as JsonText }, context);
const keysOf = (text: string): readonly string[] => [
  keyOf(text),
  keyOf('1', `{"a": ${text}}`),
  itemKeyText('', text as JsonText),
];

/** The text that 0.11.0 hashed, given the arguments with sorted keys and without whitespace. */
const releasedKeyOf = (argument: string, kwargs = '{}'): string =>
  `["f","",false,["redis","jobs"],[]]\n0 ${kwargs.length} ${kwargs}\n0 ${argument.length} ${argument}`;

describe('the cache key of a call', () => {
  it.each([
    ['{"add": 1, "times": 2}', '{"times": 2, "add": 1}'],
    ['[{"v": {"a": [1], "b": [1]}}]', '[{"v": {"b": [1], "a": [1]}}]'],
    ['{"1": 0, "2": 0}', '{"2": 0, "1": 0}'],
    ['[1]', '[1.0]'],
    ['"a b"', '"ab"'],
  ])('differs for %s and %s, as an argument, a keyword argument and an item', (one, other) => {
    expect(new Set([...keysOf(one), ...keysOf(other)]).size).toBe(6);
  });

  it('ignores whitespace, escapes and the order of keyword arguments', () => {
    expect(keysOf(String.raw`{ "\u00e9": [1.0, NaN],  "a": "\"" }`)).toEqual(
      keysOf(String.raw`{"é":[1.0,NaN],"a":"\""}`),
    );
    expect(keyOf('1', '{"a": {"y": 1, "x": 2}, "b": 2}')).toBe(keyOf('1', '{"b": 2, "a": {"y": 1, "x": 2}}'));
  });

  it('finds no entry of 0.11.0 if an argument has an object with several keys, even in sorted order', () => {
    expect(keyOf('[{"a":1,"b":2}]')).not.toBe(releasedKeyOf('[{"a":1,"b":2}]'));
    expect(keyOf('1', '{"k":{"a":1,"b":2}}')).not.toBe(releasedKeyOf('1', '{"k":{"a":1,"b":2}}'));
  });

  it('finds the entry of 0.11.0 if its arguments have only one possible order', () => {
    const key = keyOf(String.raw`[{"a": 1.0}, "x", {"b": ",\"c\":"}]`, '{"z": 1, "k": [2]}');
    expect(key).toBe(releasedKeyOf(String.raw`[{"a":1.0},"x",{"b":",\"c\":"}]`, '{"k":[2],"z":1}'));
  });
});
