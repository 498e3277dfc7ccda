import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonicalText } from '#core/tasks/cache/canonical-text.ts';

const parsedOnly = (text: string): string => canonicalText(`["", ${text}]`, Infinity).slice('["",'.length, -1);
const vector = `[${Array.from({ length: 40 }, (_, at) => `${at}.250`).join(', ')}]`;

const space = fc.constantFrom('', ' ', '\t', '\r\n');
const key = fc.constantFrom('"a"', String.raw`"\u0061"`, '"b c"', '"10"', '"9"', '"__proto__"', '"é"', '""');
const number = fc.constantFrom('1', '1.0', '-0', '1E+400', '12345678901234567890', 'NaN', '-Infinity');
const { value: jsonText } = fc.letrec<{ value: string }>((tie) => ({
  value: fc
    .tuple(
      space,
      fc.oneof(
        { maxDepth: 6 },
        fc.oneof(number, key, fc.constantFrom(vector, `"${vector}"`, 'null', 'true')),
        fc.array(tie('value'), { maxLength: 3 }).map((items) => `[${items.join(',')}]`),
        fc
          .array(fc.tuple(key, tie('value')), { maxLength: 4 })
          .map((fields) => `{${fields.map((field) => field.join(':')).join(', ')}}`),
      ),
      space,
    )
    .map((parts) => parts.join('')),
}));

describe('the text of an argument in a cache key', () => {
  it('ignores whitespace and key order around a vector, and keeps its numbers and strings as written', () => {
    expect(canonicalText(`{"v": [${vector}], "id": "a b"}`)).toBe(`{"id":"a b","v":[${vector.replaceAll(' ', '')}]}`);
  });

  it('is the same whether lists of numbers are parsed or not, so that stored entries are found', async () => {
    await fc.assert(
      fc.property(jsonText, (text) => {
        expect(canonicalText(text)).toBe(parsedOnly(text));
      }),
      { numRuns: 300 },
    );
  });
});
