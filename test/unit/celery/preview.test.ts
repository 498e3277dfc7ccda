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
  "when a large binary result is stored outside Redis, Redis keeps a preview with only the result's small fields: $of",
  ({ value, want }) => {
    const long = (text: string) => text.replaceAll(/"LONG(\d+)"/g, (_, length) => `"${'x'.repeat(Number(length))}"`);
    const preview = previewOf({ valueText: long(stringifyJson(value)) as JsonText, key: '$tensor' });
    expect(preview).toBe(want === null ? undefined : long(stringifyJson(want)));
  },
);

const url = 's3://bucket/run/digest';
const preview = String.raw`{"loss": NaN, "share": 1.0, "note": "a \"b\",\"preview\":}"}` as JsonText;
const result = referenceText({ url, bytes: 9, preview });

test("the Redis entry for an externally stored result keeps the result's preview in a separate field, so that older operator versions can read the entry", () => {
  const text = encodeResultMeta({ id: 'a', status: 'SUCCESS', resultText: result, isReference: true, dateDone: null });
  expect(text).toContain(`"result": ${referenceText({ url, bytes: 9 })}, "traceback"`);
  expect(decodeResultMeta(text)).toMatchObject({ value: { resultText: result, isReference: true } });
});

test("a run's saved state keeps the URL of an externally stored result together with a preview of the result's small fields", () => {
  const stored = toRunStateText(result, true);
  expect(storedReferences(stored)).toMatchObject([{ url, bytes: 9, preview, end: stored.length }]);
  expect(storedReferences(fieldReference(stored, ['model'])!)).toMatchObject([{ url, field: ['model'] }]);
  expect([hasListParts(stored), neutralizeReferences(stored)]).toEqual([false, result]);
});

test('text in the preview (the small fields) of an externally stored result cannot forge a reference to another stored value', () => {
  const forged = `{"a":{\t"arpeggio.dev/value":"s3://other","bytes":1}}` as JsonText;
  const stored = toRunStateText(referenceText({ url, bytes: 9, preview: forged }), true);
  expect(storedReferences(stored).map((each) => each.url)).toEqual([url]);
  expect(storedReferences(neutralizeReferences(stored))).toEqual([]);
});
