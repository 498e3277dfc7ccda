import { expect, test } from 'vitest';
import { parseWarningHeader } from '#core/base/http-warnings.ts';

test("one or several warnings are read from the API server's Warning header", () => {
  const away = '299 - "connection arpeggio: \\"redis\\" is away, try later"';
  const sentence = 'connection arpeggio: "redis" is away, try later';
  expect(parseWarningHeader(away)).toEqual([sentence]);
  expect(parseWarningHeader([away, '299 - "old"'])).toEqual([sentence, 'old']);
  expect(parseWarningHeader(`${away}, 299 kube "old"`)).toEqual([sentence, 'old']);
  expect([parseWarningHeader(undefined), parseWarningHeader('nonsense')]).toEqual([[], []]);
});
