import { expect, test } from 'vitest';
import { translateBeat } from '#core/runs/from-celery/beat/translate-beat.ts';

const daily = '<crontab: 30 7 * * * (m/h/dM/MY/d)>';

function translated(value: unknown) {
  const result = translateBeat(value, false);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

test("a Celery beat entry translated to a CronWorkflow keeps its arguments, its options, and the app's time zone and deadline", () => {
  const entry = {
    task: 'shop.report',
    schedule: daily,
    args: [1],
    kwargs: { a: 'b' },
    options: { queue: 'Slow', expires: 60 },
  };
  const settings = { TIME_ZONE: 'Europe/Berlin', CELERY_BEAT_CRON_STARTING_DEADLINE: 300 };
  const { schedules, warnings } = translated({
    ...settings,
    CELERY_BEAT_SCHEDULE: { 'Daily report': entry, daily_report: entry },
  });
  expect(schedules.map(({ name }) => name)).toEqual(['daily-report', 'daily-report-2']);
  expect(schedules[0]?.spec).toEqual({
    cron: ['30 7 * * *'],
    timeZone: 'Europe/Berlin',
    startingDeadline: '300s',
    workflow: { task: 'shop.report', args: [1], kwargs: { a: 'b' }, queue: 'slow', expires: '60s' },
  });
  expect(warnings).toEqual(
    schedules.map(() => expect.stringContaining('the queue Slow is written as TaskQueue slow') as unknown),
  );
});

test('translating Celery beat entries to CronWorkflows warns that intervals fire at different times, and that UTC applies if the app is unknown', () => {
  const { warnings } = translated({ ping: { task: 'ping', schedule: 30 } });
  expect(warnings).toEqual([
    expect.stringContaining('are interpreted in UTC'),
    expect.stringContaining('at different times'),
  ]);
});

test.each<[object, string]>([
  [{ schedule: '<solar: sunset at latitude 1, longitude: 2>' }, 'neither a crontab nor an interval'],
  [
    { schedule: '<crontab: <generator object <genexpr> at 0x7f> * * * * (m/h/dM/MY/d)>' },
    'cannot be read from the printed settings',
  ],
  [{ schedule: '<crontab: 0 0 30 2 * (m/h/dM/MY/d)>' }, 'never matches'],
  [{ schedule: 0.5 }, 'whole seconds'],
  [{ kwargs: { api_key: '********' } }, 'has hidden one of its values'],
  [{ args: ['<celery.beat.BeatLazyFunc object at 0x7f>'] }, 'not a plain value'],
])('a Celery beat entry with %j is not translated to a CronWorkflow, and is named in a warning', (fields, why) => {
  const usual = { task: 'report', schedule: daily };
  const { schedules, leftOut } = translated({ beat_schedule: { odd: { ...usual, ...fields }, usual } });
  expect(schedules.map(({ name }) => name)).toEqual(['usual']);
  expect(leftOut).toEqual([expect.stringMatching(new RegExp(`odd is skipped, because .*${why}`))]);
});
