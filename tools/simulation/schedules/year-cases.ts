// The CronWorkflows that the simulated year tests, each with the times at which it must run. They cover time zones and
// clock changes, missed times, overlap policies and backfills.
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import { epochMs } from '../kernel/timeline.ts';
import { daemonTimes, type LocalTime, type ModelZone } from './cron-daemon.ts';

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;
export const yearEndMs = epochMs + 365 * dayMs;

/** A schedule, and its expected times. */
export interface YearCase {
  readonly name: string;
  readonly spec: Omit<CronWorkflowSpec, 'workflow'>;
  readonly times: () => readonly number[];
  /** The maximum duration of a run. Default: a minute. */
  readonly runsForMs?: number;
  /** Whether each Workflow is deleted when it ends. */
  readonly isDeletedOnEnd?: true;
  /** The first and last day of the year for which a user suspends it. */
  readonly suspended?: readonly [number, number];
  /** The times of its backfill. */
  readonly backfilled?: readonly number[];
}

const timesOf = (zone: ModelZone, isOnce: boolean, matches: (local: LocalTime) => boolean) => () =>
  daemonTimes({ zone, isOnce, matches }, epochMs, yearEndMs);
const once = (zone: ModelZone, matches: (local: LocalTime) => boolean) => timesOf(zone, true, matches);
const following = (zone: ModelZone, matches: (local: LocalTime) => boolean) => timesOf(zone, false, matches);

const interval = (everyHours: number, offsetHours: number) => () =>
  Array.from({ length: 365 * 24 }, (_, hour) => epochMs + (hour + 1) * hourMs).filter(
    (ms) => (ms / hourMs) % everyHours === offsetHours,
  );

const all = { missed: 'All' } as const;
const forgetful = { ...all, history: { succeeded: 0, failed: 0 } } as const;
const berlin = { timeZone: 'Europe/Berlin' } as const;
const everyThirdDay = { every: '72h', offset: '7h' } as const;

/** The clocks change on Saturdays and Sundays, so most rules run only then. */
export const yearCases: readonly YearCase[] = [
  {
    name: 'nightly',
    spec: { cron: ['30 2 * * *'], ...berlin, ...forgetful },
    times: once('Europe/Berlin', ({ time }) => time === 230),
  },
  {
    name: 'half-hourly',
    spec: { cron: ['*/30 2 * mar,oct sun'], ...berlin, ...all },
    times: following('Europe/Berlin', (at) => [200, 230].includes(at.time) && at.month % 7 === 3 && at.weekday === 0),
    isDeletedOnEnd: true,
  },
  {
    name: 'two-lines',
    spec: { cron: ['30 1 * * 7', '0,30 1-2 1-8 * sun'], days: 'Both', timeZone: 'America/New_York', ...forgetful },
    times: once(
      'America/New_York',
      ({ time, day, weekday }) => weekday === 0 && (time === 130 || (day <= 8 && [100, 200, 230].includes(time))),
    ),
  },
  {
    name: 'lord-howe',
    spec: { cron: ['45 1 * * 0', '15 2 * * 0'], timeZone: 'Australia/Lord_Howe', ...all, jitter: '2h' },
    times: once('Australia/Lord_Howe', ({ time, weekday }) => weekday === 0 && (time === 145 || time === 215)),
    isDeletedOnEnd: true,
  },
  {
    name: 'santiago',
    spec: { cron: ['30 23 * * sat', '@weekly'], timeZone: 'America/Santiago', clockChanges: 'Follow', ...forgetful },
    times: following('America/Santiago', (at) => (at.weekday === 6 ? at.time === 2330 : at.weekday + at.time === 0)),
  },
  {
    name: 'either',
    spec: { cron: ['@monthly', '0 0 13 nov-feb fri'], days: 'Either', timeZone: 'Asia/Kathmandu', ...all },
    times: once(
      'Asia/Kathmandu',
      ({ time, day, month, weekday }) =>
        time === 0 && (day === 1 || ((month >= 11 || month <= 2) && (day === 13 || weekday === 5))),
    ),
  },
  {
    name: 'in-turn',
    spec: { ...everyThirdDay, ...all, overlap: 'Wait' },
    times: interval(72, 7),
    runsForMs: 4 * dayMs,
  },
  { name: 'latest', spec: { every: '61h' }, times: interval(61, 0), suspended: [100.3, 120.3] },
  { name: 'punctual', spec: { ...everyThirdDay, missed: 'None' }, times: interval(72, 7), isDeletedOnEnd: true },
  { name: 'skipping', spec: { ...everyThirdDay, overlap: 'Skip' }, times: interval(72, 7), runsForMs: 5 * dayMs },
  { name: 'replacing', spec: { ...everyThirdDay, overlap: 'Replace' }, times: interval(72, 7), runsForMs: 5 * dayMs },
  {
    name: 'backfilled',
    spec: {
      cron: ['0 12 1,15 * *'],
      backfill: { from: '2025-01-01T12:00:00Z', to: '2026-06-01T00:00:00Z', maxRunning: 2 },
      ...forgetful,
    },
    times: once('UTC', ({ time, day }) => time === 1200 && (day === 1 || day === 15)),
    backfilled: Array.from({ length: 24 }, (_, at) => Date.UTC(2025, Math.floor(at / 2), at % 2 === 0 ? 1 : 15, 12)),
    runsForMs: 10 * dayMs,
  },
];
