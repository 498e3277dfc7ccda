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

test.each(cases)('the preview of $of keeps only the small fields', ({ value, want }) => {
  const long = (text: string) => text.replaceAll(/"LONG(\d+)"/g, (_, length) => `"${'x'.repeat(Number(length))}"`);
  const preview = previewOf({ valueText: long(stringifyJson(value)) as JsonText, key: '$tensor' });
  expect(preview).toBe(want === null ? undefined : long(stringifyJson(want)));
});

const url = 's3://bucket/run/digest';
const preview = String.raw`{"loss": NaN, "share": 1.0, "note": "a \"b\",\"preview\":}"}` as JsonText;
const result = referenceText({ url, bytes: 9, preview });

test('Redis has the reference as older operators expect it, and the preview beside it', () => {
  const text = encodeResultMeta({ id: 'a', status: 'SUCCESS', resultText: result, isReference: true, dateDone: null });
  expect(text).toContain(`"result": ${referenceText({ url, bytes: 9 })}, "traceback"`);
  expect(decodeResultMeta(text)).toMatchObject({ value: { resultText: result, isReference: true } });
});

test('a run stores the preview with its reference, and shows it unchanged', () => {
  const stored = toRunStateText(result, true);
  expect(storedReferences(stored)).toMatchObject([{ url, bytes: 9, preview, end: stored.length }]);
  expect(storedReferences(fieldReference(stored, ['model'])!)).toMatchObject([{ url, field: ['model'] }]);
  expect([hasListParts(stored), neutralizeReferences(stored)]).toEqual([false, result]);
});

test('text in a preview never becomes a reference', () => {
  const forged = `{"a":{\t"arpeggio.dev/value":"s3://other","bytes":1}}` as JsonText;
  const stored = toRunStateText(referenceText({ url, bytes: 9, preview: forged }), true);
  expect(storedReferences(stored).map((each) => each.url)).toEqual([url]);
  expect(storedReferences(neutralizeReferences(stored))).toEqual([]);
});
