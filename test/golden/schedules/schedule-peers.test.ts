import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { translateBeat } from '#core/runs/from-celery/beat/translate-beat.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { parseCronExpression } from '#core/runs/schedules/cron-expression.ts';
import { readTimetable, timesIn } from '#core/runs/schedules/timetable.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';
import { celeryPython, cronLibraries } from '../../support/celery/celery.ts';
import { skipWithoutPythonFor } from '../../support/python/skip-without-python.ts';
import { pythonWith } from '../../support/python/venv.ts';

function printedBy(python: string, script: string, input: unknown = null): unknown {
  const options = { input: JSON.stringify(input), encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 } as const;
  return JSON.parse(execFileSync(python, [join(import.meta.dirname, script)], options));
}

/** In seconds since 1970, as the peers give them. */
function ourTimes(timing: Timing, after: number, most: number): readonly number[] {
  const timetable = readTimetable(timing);
  if (!timetable.ok) throw new Error(JSON.stringify(timetable.error));
  return timesIn(timetable.value, { afterMs: after * 1_000, throughMs: Infinity, maxCount: most }).map((ms) => ms / 1_000);
}

describe('the times of a cron expression', () => {
  const chance = new SeededRandom(1, 'lines');
  const field = (least: number, most: number): string => {
    const from = chance.between(least, most - 1);
    const to = chance.between(from + 1, most);
const step = chance.between(2, 7);
    return chance.pick(['*', `*/${step}`, `${from}`, `${from},${to}`, `${from}-${to}`, `${from}-${to}/${step}`]);
  };
  const anyLine = (): string => [field(0, 59), field(0, 23), field(1, 28), field(1, 12), field(0, 6)].join(' ');
  const anyMoment = (): number => chance.between(1_600_000_000, 1_900_000_000);

  interface Case {
    readonly line: string;
    readonly zone: string;
    readonly days: 'Both' | 'Either';
    readonly after: number;
  }

  async function compare(peer: string, cases: readonly Case[], count: number): Promise<void> {
    const asked = cases.map((each) => ({ ...each, peer, count }));
    const theirs = printedBy(await pythonWith(cronLibraries), 'peer_times.py', asked) as readonly number[][];
    expect(theirs).toHaveLength(cases.length);
    for (const [at, each] of cases.entries()) {
      // cronsim gives the end of a gap once for each time in it.
      const wanted = [...new Set(theirs[at])];
      const timing = { cron: [each.line], timeZone: each.zone, days: each.days };
      expect({ ...each, times: ourTimes(timing, each.after, wanted.length) }).toEqual({ ...each, times: wanted });
    }
  }

  test("are those of cronsim, which imitates Debian's cron, when the clocks change", async () => {
    // Past changes, on which all releases of the time zone database agree.
    const changes = {
      'Europe/Berlin': ['2023-03-26T01:00Z', '2023-10-29T01:00Z'],
      'America/New_York': ['2023-03-12T07:00Z', '2023-11-05T06:00Z'],
      'America/Santiago': ['2023-04-02T03:00Z', '2023-09-03T04:00Z'],
      'America/Havana': ['2023-03-12T05:00Z', '2023-11-05T05:00Z'],
      'Australia/Lord_Howe': ['2023-04-01T15:00Z', '2023-09-30T15:30Z'],
      'Antarctica/Troll': ['2023-03-26T01:00Z', '2023-10-29T01:00Z'],
    };
    const hours = ['*', '0', '1', '2', '3', '23', '0-3', '1,2', '*/2'];
    const lines = ['0', '15', '30', '45', '0,30', '*/20'].flatMap((minute) => hours.map((hour) => `${minute} ${hour} * * *`));
    const cases = Object.entries(changes).flatMap(([zone, moments]) =>
      moments.flatMap((moment) =>
        lines.map((line) => ({ line, zone, days: 'Both', after: Date.parse(moment) / 1_000 - 3 * 3_600 }) as const),
      ),
    );
    // For a line with a star, cronsim steps by whole hours, and passes over a time after a change of half an hour.
    const comparable = cases.filter(({ zone, line }) => zone !== 'Australia/Lord_Howe' || !/^(\S+ )?\*/.test(line));
    await compare('cronsim', comparable, 20);
  });

  test('are those of cronsim for expressions of any form', async () => {
    const cases = Array.from({ length: 200 }, anyLine).map((line) => {
      // Debian's cron asks for both if one of the two begins with a star.
      const days = /^\S+ \S+ (\*|\S+ \S+ \*)/.test(line) ? 'Both' : 'Either';
      return { line, zone: 'Asia/Kathmandu', days, after: anyMoment() } as const;
    });
    await compare('cronsim', cases, 10);
  });

  test('are those of croniter, whether day of month and day of week are joined by AND or by OR', async () => {
    const cases = Array.from({ length: 200 }, () => ({
       line: anyLine(), zone: 'UTC', after: anyMoment(),
      days: chance.pick(['Both', 'Either'] as const),
    }));
    // croniter reads a range over all values as a star, and then has only one kind of days.
    await compare('croniter', cases.filter(({ line }) => !line.endsWith(' 0-6')), 5);
  });
});

test.for(['5.7.0', '5.2.7'] as const)('each crontab of Celery %s becomes a cron expression with the same values and times', async (release, context) => {
  skipWithoutPythonFor(release, context);
  const { conf, expected } = printedBy(await celeryPython({ release }), 'celery_crontabs.py') as {
    readonly conf: unknown;
    readonly expected: Readonly<Record<string, unknown>>;
  };
  const translated = translateBeat(conf, false);
  if (!translated.ok) throw new Error(translated.error);
  const { schedules, leftOut } = translated.value;
  expect(leftOut).toEqual([]);
  expect(schedules.flatMap(({ spec }) => spec.every ?? [])).toEqual(['30s', '48h5m', '1h20m']);
  const ours = schedules.flatMap(({ name, spec }) => {
    const line = parseCronExpression(spec.cron?.[0] ?? '');
    if (!line.ok) return [];
    const { minutes, hours, days, months, weekdays } = line.value;
    const times = ourTimes(spec, Date.parse('2027-12-30T21:17Z') / 1_000, 6);
    return [[name, { values: [minutes, hours, days, months, weekdays], times }] as const];
  });
  expect(ours).toHaveLength(400);
  expect(Object.fromEntries(ours)).toEqual(expected);
});
