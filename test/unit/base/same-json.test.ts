import { expect, test } from 'vitest';
import { canonicalJson, parseJson, rawNumber } from '#core/base/json-text.ts';
import { isSameJson } from '#core/base/same-json.ts';

const leaves = [undefined, null, NaN, false, 0, -0, 1, rawNumber('1'), rawNumber('1.0'), '', '1', 'null'];
const values: readonly unknown[] = [
  ...leaves,
  ...leaves.flatMap((leaf) => [[leaf], [leaf, 1], { a: leaf }, { b: leaf }, { a: leaf, b: 1 }, { b: 1, a: leaf }]),
  ...[[], {}, [[]], [{}], { 0: 1 }, { rawJSON: '1' }, { a: { b: [1] } }, { a: { b: [2] } }, { a: {} }],
  parseJson('{"__proto__":{}}'),
];

test('`isSameJson` finds two values equal if and only if their canonical JSON texts are equal', () => {
  const pairs = values.flatMap((one) => values.map((other) => [one, other] as const));
  const wrong = pairs.filter(
    ([one, other]) => isSameJson(one, other) !== (canonicalJson(one) === canonicalJson(other)),
  );
  expect(wrong).toEqual([]);
});
