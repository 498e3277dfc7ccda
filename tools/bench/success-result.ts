import type { JsonText } from '#core/base/json-text.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';

/** Encodes the Celery result of a task that returned null, for the benchmark's fake workers to store. */
export function encodeNullResult(id: string): string {
  const resultText = 'null' as JsonText;
  return encodeResultMeta({ id, status: 'SUCCESS', resultText, dateDone: new Date().toISOString() });
}
