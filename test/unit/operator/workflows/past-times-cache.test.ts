import { expect, test } from 'vitest';
import type { PastTimes } from '#core/runs/history/expected-end.ts';
import { PastTimesCache } from '#operator/reporting/history/past-times-cache.ts';

const times = (seconds: number): readonly PastTimes[] => [{ seconds, ends: {} }];

test('running Workflows with the same steps share one cached copy of the step durations of earlier runs, while each tracks its own progress', () => {
  const known = new PastTimesCache();
  known.add('a', 'etl', times(1));
  known.of('a')?.ends.set(3, 7);
  known.add('b', 'etl', times(2));
  known.add('c', 'train', times(9));
  expect(known.of('a')).toEqual({ past: times(2), ends: new Map([[3, 7]]) });
  expect(known.of('a')?.past).toBe(known.of('b')?.past);
  expect([known.of('c')?.past, known.of('d'), known.size]).toEqual([times(9), undefined, 2]);
});

test('the cached step times of earlier runs are dropped when the last Workflow that uses them has ended', () => {
  const known = new PastTimesCache();
  for (const uid of ['a', 'b', 'a']) known.add(uid, 'etl', times(1));
  known.forget('a');
  known.forget('a');
  expect([known.has('a'), known.of('b')?.past, known.size]).toEqual([false, times(1), 1]);
  known.forget('b');
  expect(known.size).toBe(0);
});
