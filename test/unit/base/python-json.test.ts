import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { isPythonJson, parsePythonJson, strictJson, stringifyPythonJson } from '#core/base/python-json.ts';

describe('JSON as Python writes it, with NaN and Infinity', () => {
  test.each([
    { text: '[NaN, Infinity, -Infinity]', want: [Number.NaN, Infinity, -Infinity] },
    { text: '{"a": NaN, "b": "NaN, \\"Infinity"}', want: { a: Number.NaN, b: 'NaN, "Infinity' } },
    { text: '[-0, 0]', want: [-0, 0] },
  ])('is parsed into the matching JavaScript values: $text', ({ text, want }) =>
    expect(parsePythonJson(text)).toEqual(want),
  );

  test.each(['', 'nan', '[NaN', '{"a": Infinit}', 'NaNNaN'])('is rejected if it is malformed: %j', (text) =>
    expect(isPythonJson(text)).toBe(false),
  );

  test('is converted to standard JSON, with numbers as they were written', () => {
    expect(strictJson('[1.0, NaN, -Infinity, "NaN"]' as JsonText)).toBe('[1.0, "NaN", "-Infinity", "NaN"]');
  });

  test('may hold strings of any length', () => {
    const long = 'a'.repeat(16_000_000);
    const text = `["${long}", NaN]` as JsonText;
    expect(strictJson(text) === `["${long}", "NaN"]`).toBe(true);
    expect((parsePythonJson(text) as unknown[])[0] === long).toBe(true);
    expect(stringifyPythonJson(`${long}e999`, (_key, value) => value) === `"${long}e999"`).toBe(true);
  });
});
