import { expect, test } from 'vitest';
import { findHeaderWarnings } from '#operator/conditions/keyed-queue-problems.ts';

test.each([
  ['a', 19, []],
  ['a', 20, ['HeaderPreventsMerging']],
  ['removed', 20, []],
])(
  'a queue warns after a differing message header has prevented the deduplication of 20 calls: the task "%s" with %i such calls gives the warnings %j',
  (task, calls, reasons) => {
    const lines = { separatedByHeader: { [task]: { header: 'sent_at', calls } } };
    expect(findHeaderWarnings({ unique: [{ task: 'a' }] }, lines).map(({ reason }) => reason)).toEqual(reasons);
  },
);

test.each([
  ['tenant', 'use it as perKey.key'],
  ['baggage.tenant', 'send it in a header of its own too'],
])('the warning about the header %s suggests a key that a path can name: %s', (header, advice) => {
  const lines = { separatedByHeader: { a: { header, calls: 20 } } };
  expect(findHeaderWarnings({ unique: [{ task: 'a' }] }, lines)[0]?.message).toContain(advice);
});
