import { describe, expect, test } from 'vitest';
import { parseCondition } from '#core/resources/expressions/condition.ts';
import { pitfallsOf } from '#core/resources/expressions/pitfalls.ts';

describe('syntax from another language, such as Python, in a CEL `when` condition', () => {
  test.each([
    ['result.a and result.b', 'write && instead of "and"'],
    ['result.a OR result.b', 'write || instead of "or"'],
    ['not result.a', 'write ! instead of "not"'],
    ['result.a not in [1]', 'write !(a in b) instead of "a not in b"'],
    ['result.a is None', 'write == instead of "is"'],
    ['result.a is not None', 'write != instead of "is not"'],
    ['result.a == None', 'uses None, which is not CEL; write null'],
    ['result.a == True', 'uses True, which is not CEL; write true'],
    ['result.a = 1', 'write == to compare'],
    ['result.a === 1', 'write == instead of "==="'],
    ['result.a !== 1', 'write != instead of "!=="'],
    ['result.a <> 1', 'write != instead of "<>"'],
    ['len(result) > 0', 'calls len(), which conditions do not support; write size(…)'],
    ['{{ result.a }}', 'write the expression without braces'],
    ['${{ result.a }}', 'write the expression without braces'],
    ['1 < result.a < 3', 'write a < b && b < c for a < b < c'],
  ])('is rejected with advice on what to write: %s gives "%s"', (text, says) => {
    expect(parseCondition(text)).toMatchObject({ ok: false, error: expect.stringContaining(says) as string });
  });

  test('is accepted within a string literal', () => {
    expect(parseCondition('result.a == "this and that = {{ x }}"').ok).toBe(true);
    // It is the sign @ that is wrong.
    expect(parseCondition('result.a == "and" @')).toMatchObject({ error: expect.stringContaining('@') as string });
  });
});

describe('the check for likely mistakes in a valid CEL `when` condition', () => {
  const told = (text: string): readonly string[] => {
    const parsed = parseCondition(text);
    return parsed.ok ? pitfallsOf(parsed.value) : [parsed.error];
  };

  test.each([
    ['result.failed / result.total < 0.05', 'write double(result.failed) / result.total'],
    ['dyn(1) / 2 < 1', 'is an integer division'],
    ['result.list.exists(x, x / 2 > 1)', 'write double(x) / 2'],
    ['result.x == 0.3', 'compare with a range'],
    ['result.list.length > 0', 'size(result.list)'],
    ['result.a // 2 == 1', '// starts a comment'],
  ])('warns about %s with the advice: %s', (text, says) => {
    expect(told(text)).toEqual([expect.stringContaining(says)]);
  });

  test.each([
    'double(result.failed) / result.total < 0.05',
    'result.a / 2.0 < 1',
    'dyn(1.0) / 2 < 1',
    'int(result.a / 2) == 1',
    'result.a * 100 >= 90',
    'result.a == 1.0',
    'result.url == "http://example.org"',
  ])('does not warn about the correct condition %s', (text) => {
    expect(told(text)).toEqual([]);
  });
});
