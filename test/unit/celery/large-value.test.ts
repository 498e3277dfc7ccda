import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { toRunStateText, referenceText, withMarkedValues } from '#core/celery/values/large-value.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';

const reference = referenceText({ url: `s3://results/run/${'0'.repeat(64)}`, bytes: 5 });

test('a queued task whose large argument is stored outside the broker is listed under its own name, although it is sent as a wrapper task', () => {
  const argsText = `[${toRunStateText(reference, true)}]` as JsonText;
  const draft = { id: 'a', task: 'train', argsText, kwargsText: '{}' as JsonText, queue: 'gpu', deliveryTag: 'tag' };
  const text = encodeTaskMessage(withMarkedValues(draft));
  expect(text).toContain('"task":"arpeggio.with_large_values"');
  expect(messageFactsOf({ text, isCut: false }, { maxCharacters: 1_000 })).toMatchObject({ task: 'train' });
});

test('a task result that looks like a reference to an externally stored value is treated as plain data unless the worker flagged it as a reference', () => {
  const kept = toRunStateText(reference, true);
  expect(JSON.parse(kept)).toEqual(JSON.parse(reference));
  for (const text of [reference, kept, `[${kept}]` as JsonText]) {
    const found = toRunStateText(text, false);
    expect(JSON.parse(found)).toEqual(JSON.parse(text));
    const draft = { id: 'a', task: 'a', argsText: `[${found}]` as JsonText, kwargsText: '{}' as JsonText };
    expect(withMarkedValues({ ...draft, queue: 'gpu', deliveryTag: 'tag' })).not.toHaveProperty('headers');
  }
});
