import { expect, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { decodeResultMeta, encodeResultMeta } from '#core/celery/results/result-meta.ts';
import {
  fieldReference,
  hasListParts,
  neutralizeReferences,
  referenceText,
  storedReferences,
  toRunStateText,
} from '#core/celery/values/large-value.ts';
import { previewOf } from '#core/celery/values/preview.ts';
import cases from './preview-cases.json' with { type: 'json' };

test.each(cases)(
  'the preview that Redis keeps of a large binary result contains only the small fields: $of',
  ({ value, want }) => {
    const long = (text: string) => text.replaceAll(/"LONG(\d+)"/g, (_, length) => `"${'x'.repeat(Number(length))}"`);
    const preview = previewOf({ valueText: long(stringifyJson(value)) as JsonText, key: '$tensor' });
    expect(preview).toBe(want === null ? undefined : long(stringifyJson(want)));
  },
);

const url = 's3://bucket/run/digest';
const preview = String.raw`{"loss": NaN, "share": 1.0, "note": "a \"b\",\"preview\":}"}` as JsonText;
const result = referenceText({ url, bytes: 9, preview });

test('a large result is recorded in Redis as a reference in the format that older operators expect, with its preview in a separate field', () => {
  const text = encodeResultMeta({ id: 'a', status: 'SUCCESS', resultText: result, isReference: true, dateDone: null });
  expect(text).toContain(`"result": ${referenceText({ url, bytes: 9 })}, "traceback"`);
  expect(decodeResultMeta(text)).toMatchObject({ value: { resultText: result, isReference: true } });
});

test("a run's state keeps the preview of a large result together with the reference to it, and returns the preview unchanged", () => {
  const stored = toRunStateText(result, true);
  expect(storedReferences(stored)).toMatchObject([{ url, bytes: 9, preview, end: stored.length }]);
  expect(storedReferences(fieldReference(stored, ['model'])!)).toMatchObject([{ url, field: ['model'] }]);
  expect([hasListParts(stored), neutralizeReferences(stored)]).toEqual([false, result]);
});

test("text in a large result's preview cannot forge a reference to another stored value", () => {
  const forged = `{"a":{\t"arpeggio.dev/value":"s3://other","bytes":1}}` as JsonText;
  const stored = toRunStateText(referenceText({ url, bytes: 9, preview: forged }), true);
  expect(storedReferences(stored).map((each) => each.url)).toEqual([url]);
  expect(storedReferences(neutralizeReferences(stored))).toEqual([]);
});
