// An independent model of cron schedules, against which the simulation checks CronWorkflows. Like a cron daemon, it
// wakes regularly and reads the local clock. It shares no code with the product: it parses no cron expression, and uses
// no time zone database.

/** How often the model reads the clock. */

const stepMs = 5 * 60_000;

/** The UTC offsets in 2026, in hours: the initial one, and each later one with the time from which it applies. */
const zones = {
  UTC: [0],
  'Asia/Kathmandu': [5.75],
  'Europe/Berlin': [1, ['2026-03-29T01:00Z', 2], ['2026-10-25T01:00Z', 1]],
  'America/New_York': [-5, ['2026-03-08T07:00Z', -4], ['2026-11-01T06:00Z', -5]],
  // Its clocks change by half an hour.
  'Australia/Lord_Howe': [11, ['2026-04-04T15:00Z', 10.5], ['2026-10-03T15:30Z', 11]],
  // Its clocks change at midnight.
  'America/Santiago': [-3, ['2026-04-05T03:00Z', -4], ['2026-09-06T04:00Z', -3]],
} as const;

export type ModelZone = keyof typeof zones;

/** The times at which the clocks of some zone change. */
export const clockChangesMs: readonly number[] = Object.values(zones).flatMap(([, ...changes]) =>
  changes.map(([at]) => Date.parse(at)),
);

export interface LocalTime {
  /** Such as 230 for half past two. */
  readonly time: number;
  readonly day: number;
  readonly month: number;
  readonly weekday: number;
}

export interface ModelRule {
  readonly zone: ModelZone;
  /** Whether it runs once across a clock change: it catches up on skipped times, and ignores repeated ones. */
  readonly isOnce: boolean;
  readonly matches: (local: LocalTime) => boolean;
}

/** The times after `fromMs` at which a daemon would run the rule. Its times must be multiples of five minutes. */
export function daemonTimes({ zone, isOnce, matches }: ModelRule, fromMs: number, untilMs: number): readonly number[] {
  const [first, ...rest] = zones[zone];
  const changes = rest.map(([at, hours]) => ({ atMs: Date.parse(at), hours }));
  const clockAt = (ms: number): number => ms + (changes.findLast(({ atMs }) => atMs <= ms)?.hours ?? first) * 3_600_000;
  const times: number[] = [];
  let latest = clockAt(fromMs);
  for (let ms = fromMs + stepMs; ms <= untilMs; ms += stepMs) {
    const clock = clockAt(ms);
    let isDue = false;
    for (let shown = isOnce ? latest + stepMs : clock; shown <= clock; shown += stepMs)
      isDue ||= matches(localTimeOf(shown));
    latest = Math.max(latest, clock);
    if (isDue) times.push(ms);
  }
  return times;
}

function localTimeOf(clockMs: number): LocalTime {
  const date = new Date(clockMs);
  const time = date.getUTCHours() * 100 + date.getUTCMinutes();
  return { time, day: date.getUTCDate(), month: date.getUTCMonth() + 1, weekday: date.getUTCDay() };
}
