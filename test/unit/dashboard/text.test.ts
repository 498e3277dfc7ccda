import { expect, test } from 'vitest';
import { problemOf } from '../../../dashboard/page/connection/problem.ts';
import { stateStyleOf } from '../../../dashboard/page/text/state-styles.ts';
import {
  formatTimeAgo,
  formatTimeUntil,
  formatTimeSpan,
  parseTimestamp,
} from '../../../dashboard/page/text/format-time.ts';
import { formatLogLine } from '../../../dashboard/page/workflow/logs/pod-log.ts';

test('the dashboard formats durations and relative times for reading, such as "3 min 12 s" and "1 h ago"', () => {
  expect([420, 12_345, 192_000, 7_500_000, 273_600_000].map(formatTimeSpan)).toEqual([
    '420 ms',
    '12 s',
    '3 min 12 s',
    '2 h 5 min',
    '3 d 4 h',
  ]);
  expect([500, 12_000, 3_600_000].map(formatTimeAgo)).toEqual(['just now', '12 s ago', '1 h ago']);
  expect([-5, 240_000, 47.9 * 3_600_000].map(formatTimeUntil)).toEqual(['any moment', 'in 4 min', 'in 47 h']);
  expect([parseTimestamp(undefined), parseTimestamp('soon'), parseTimestamp('1970-01-01T00:00:01Z')]).toEqual([
    undefined,
    undefined,
    1_000,
  ]);
});

test('the dashboard shows an unknown state, or one such as ConnectionNotReady, in the style for states that need attention', () => {
  expect(stateStyleOf('Succeeded')).toMatchObject({ tone: 'good', shape: 'check' });
  expect(stateStyleOf('ConnectionNotReady')).toEqual({ tone: 'held', shape: 'alert', word: 'Connection not ready' });
  expect(stateStyleOf('constructor')).toMatchObject({ tone: 'held' });
});

test('the dashboard shows the message of a Kubernetes API error, but not the HTML error page of a proxy', () => {
  expect(problemOf(403, '{"kind":"Status","message":"jane may not"}')).toMatchObject({
    kind: 'Denied',
    message: 'jane may not',
  });
  expect(problemOf(502, '<html>Bad gateway</html>')).toMatchObject({
    kind: 'Unreachable',
    message: 'The server responded with HTTP status 502.',
  });
});

test('the dashboard formats a JSON log line for reading, and leaves any other line unchanged', () => {
  const line = '{"level":50,"time":"2026-12-24T03:31:02.420Z","taskId":"x","part":17,"msg":"it failed"}';
  expect(formatLogLine(line)).toBe('03:31:02.420  error  it failed  part=17');
  for (const other of ['{"answer":42}', '{broken', 'plain']) expect(formatLogLine(other)).toBe(other);
});

test('the dashboard reads a timestamp without a time zone as UTC', () => {
  expect(parseTimestamp('1970-01-01T00:00:01.500000')).toBe(1_500);
});
