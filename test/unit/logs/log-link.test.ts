import { expect, test } from 'vitest';
import { logLink, logUrlTemplateFor } from '#core/tasks/logs/log-link.ts';

const pool = (name: string, url?: string) => ({
  metadata: { name, annotations: url === undefined ? {} : { 'arpeggio.dev/log-url': url } },
});

test("a link to an external log viewer is filled with the task's URL-escaped values, and other braces in the URL template are kept", () => {
  const place = { namespace: 'ml', taskId: 'a&b', from: '1970-01-01T00:00:05Z' };
  expect(logLink('https://l/?q={pod="x"}|{taskId}&{fromMs}-{toMs}&{to}&{pool}&{other}', place, 60_000)).toBe(
    'https://l/?q={pod="x"}|a%26b&4000-65000&1970-01-01T00%3A01%3A00.000Z&&{other}',
  );
});

test.each([
  { why: 'the pool that is named', place: { pool: 'gpu' }, pools: [pool('cpu', 'a'), pool('gpu', 'b')], url: 'b' },
  { why: 'the pool of the pod', place: { pod: 'a-b-5d8f-kf57d' }, pools: [pool('a', 'a'), pool('a-b', 'b')], url: 'b' },
  { why: 'all pools, if they agree', place: {}, pools: [pool('cpu', 'a'), pool('gpu', 'a')], url: 'a' },
  { why: 'no pool, if they differ', place: {}, pools: [pool('cpu', 'a'), pool('gpu')], url: undefined },
])(
  "the URL template for a link to an external log viewer is taken from the task's worker pool: $why",
  ({ place, pools, url }) => {
    expect(logUrlTemplateFor(pools, { namespace: 'ml', ...place })).toBe(url);
  },
);
