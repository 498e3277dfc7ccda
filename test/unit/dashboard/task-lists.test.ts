import { describe, expect, test } from 'vitest';
import { matchesErrorPattern } from '#core/tasks/attempts/error-pattern.ts';
import { parseSelector } from '#core/queues/contents/selector.ts';
import { countPointsOf, chartRangeOf } from '../../../dashboard/page/tasks/summary-series.ts';
import { runTimeChangeOf, mergeAttempts } from '../../../dashboard/page/tasks/task-order.ts';
import { attemptSelectorOf } from '../../../dashboard/page/tasks/task-selector.ts';

const at = (minute: number): string => new Date(minute * 60_000).toISOString();

test('the dashboard escapes task names and search text, so that the server can parse its selector whatever characters they contain', () => {
  const task = 'add(2, b=3) 100% !\\\u00a0é';
  const parsed = parseSelector(attemptSelectorOf({ task, q: ' KeyError(a,b)  x ', namespace: 'shop', queue: '' }));
  const read = parsed.ok ? parsed.value.map(({ key, values }) => [key, ...values.map(decodeURIComponent)]) : parsed;
  expect(read).toEqual([
    ['task', task],
    ['text', 'KeyError(a,b)'],
    ['text', 'x'],
  ]);
});

describe("the dashboard's list of task attempts, merged from several namespaces", () => {
  const ended = (namespace: string, minute: number) =>
    ({ metadata: { namespace }, state: 'Succeeded', endTime: at(minute) }) as const;
  const running = (namespace: string, minute: number) =>
    ({ metadata: { namespace }, state: 'Running', startTime: at(minute) }) as const;
  const items = [running('a', 5), ended('a', 9), ended('a', 7), running('b', 1), ended('b', 8), ended('b', 2)];
  const ordered = [running('b', 1), running('a', 5), ended('a', 9), ended('b', 8), ended('a', 7), ended('b', 2)];

  test('begins with the longest-running attempts, followed by the finished attempts, the latest first', () => {
    expect(mergeAttempts(items, [])).toEqual(ordered);
  });

  test('omits attempts older than the last one loaded from a namespace that has more pages, so that the list has no gaps', () => {
    expect(mergeAttempts(items, ['a'])).toEqual(ordered.slice(0, -1));
  });
});

test.each([
  [1, 3, 'slower'],
  [3, 1, 'faster'],
  [1, 1.1, 'same'],
  [0.001, 0.004, 'same'],
])(
  "the dashboard compares a task's duration before and after a rollout: %s s before and %s s after is rated as %s",
  (beforeSeconds, afterSeconds, change) => {
    const times = { beforeSeconds, afterSeconds, runRatio: afterSeconds / beforeSeconds };
    expect(runTimeChangeOf({ sinceRelease: { ...times, before: '1', after: '2', time: at(0) } })).toBe(change);
  },
);

test.each([
  ["Declined('order 7 of shop 2')", "Declined('order … of shop …')", true],
  ["Declined('order 7')", "Declined('order 7')", true],
  ["Declined('card 7')", "Declined('order …')", false],
  ["Declined('order 7')", "Declined('order … of shop …')", false],
  ["Timeout('order 7')", 'Declined(…)', false],
  ["Refused('ann.lee+shop@mail.example')", "Refused('bo@post.example')", true],
  ["Refused('ann@mail.example is full')", "Refused('… is unknown')", false],
  ['aba', 'ab…ba', false],
  ['KeyError(7)', 'KeyError(…)', true],
  ["KeyError('email')", 'KeyError(…)', false],
  ["KeyError('email')", 'KeyError…', true],
  ["KeyErrors('email')", 'KeyError…', false],
])(
  'the dashboard matches an error to a group of similar failures by its pattern (%s matches %s: %s)',
  (error, pattern, fits) => {
    expect(matchesErrorPattern(error, pattern)).toBe(fits);
  },
);

test("a task's chart shows 0 for a minute in which the task did not run, but shows nothing before the task was first seen", () => {
  const figures = { ended: 4, succeeded: 4, failed: 0, retried: 0, lost: 0 };
  const releases = [{ ...figures, firstSeenTime: at(2.5), lastSeenTime: at(4) }];
  const series = [2, 4].map((minute) => ({ ...figures, time: at(minute) }));
  const summary = { sinceTime: at(0), stepSeconds: 60, series, releases };
  const counts = countPointsOf(summary, chartRangeOf(summary, 5.2 * 60_000), ({ ended }) => ended);
  expect(counts.map(({ atMs, value }) => `${atMs / 60_000}: ${value}`)).toEqual(['2: 4', '3: 0', '4: 4', '5: 0']);
});
