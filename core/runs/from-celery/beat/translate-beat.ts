// Translates the `beat_schedule` of a Celery app into CronWorkflow specs, for `arpeggio from-celery --beat`. Entries
// that cannot be translated are reported, not dropped silently.
import { defined } from '#core/base/defined.ts';
import { stringifyKeepingNumbers } from '#core/base/python-json.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { CronWorkflowSpec } from '#core/resources/schedules/cron-workflow.ts';
import type { Timing } from '#core/resources/schedules/timing.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { parseCronExpression } from '#core/runs/schedules/cron-expression.ts';
import { validateSchedule } from '#core/runs/schedules/validate-schedule.ts';
import { scheduleKey } from '#core/runs/schedules/run-times.ts';
import { hasSetting, hiddenValue, settingOf, textSettingOf } from '../app/celery-settings.ts';
import { numberOf } from '../options/celery-time.ts';
import { TranslationWarnings } from '../translation-warnings.ts';
import { taskQueueName } from '../app/task-queue-name.ts';
import { translateCanvas } from '../translate-canvas.ts';
import { isFields, excerpt, type Fields } from '../wire-signature.ts';
import { crontabLine } from './crontab-line.ts';

const unitSeconds: Readonly<Record<string, number>> = { second: 1, minute: 60, hour: 3_600, day: 86_400 };

export interface TranslatedBeat {
  readonly schedules: readonly { readonly name: string; readonly spec: CronWorkflowSpec }[];
  readonly warnings: readonly string[];
  /** An explanation for each entry that could not be translated. */
  readonly leftOut: readonly string[];
}

interface BeatContext {
  readonly settings: Fields;
  readonly warnings: TranslationWarnings;
  readonly servesHighestFirst: boolean;
}

/** Accepts the output of `celery inspect conf --json`, the app's settings, or the bare `beat_schedule`. */
export function translateBeat(value: unknown, servesHighestFirst: boolean): Result<TranslatedBeat, string> {
  const warnings = new TranslationWarnings();
  const settings = settingsIn(value, warnings);
  const entries = settings && entriesIn(settings);
  if (settings === undefined || !isFields(entries) || Object.keys(entries).length === 0)
    return fail(
      'has no beat_schedule entries; use the output of celery -A app inspect conf --json. For entries in a ' +
        'database, set celery.beat in a WorkerPool',
    );
  if (/django|redbeat/i.test(textSettingOf(settings, 'beat_scheduler') ?? ''))
    warnings.add(
      'stored',
      'the app stores more schedule entries outside its settings; to run them, set celery.beat in a WorkerPool',
    );
  const names = new Set<string>();
  const each = Object.entries(entries).map(([key, entry]) => {
    const spec = specOf(key, isFields(entry) ? entry : {}, { settings, warnings, servesHighestFirst });
    if (spec.ok) return ok({ name: uniqueName(key, names), spec: spec.value });
    return fail(
      `the entry ${excerpt(key)} is skipped, because ${spec.error}; to run it unchanged, set celery.beat in a ` +
        'WorkerPool',
    );
  });
  return ok({
    schedules: each.flatMap((one) => (one.ok ? [one.value] : [])),
    leftOut: each.flatMap((one) => (one.ok ? [] : [one.error])),
    warnings: warnings.messages,
  });
}

function entriesIn(settings: Fields): unknown {
  return settingOf(settings, 'beat_schedule') ?? settings['CELERYBEAT_SCHEDULE'];
}

function settingsIn(value: unknown, warnings: TranslationWarnings): Fields | undefined {
  if (!isFields(value)) return undefined;
  if (entriesIn(value) !== undefined) return value;
  const inner = Object.values(value).filter(isFields);
  if (inner.some((entry) => 'task' in entry && 'schedule' in entry)) {
    warnings.add(
      'zone',
      'the file has no settings, so crontabs are interpreted in UTC; set timeZone if the app has another timezone',
    );
    return { beat_schedule: value };
  }
  // Each worker's reply to `inspect conf` is under its own name.
  const replies = inner.filter((reply) => entriesIn(reply) !== undefined);
  if (new Set(replies.map((reply) => Object.keys(entriesIn(reply) ?? {}).join())).size > 1)
    warnings.add(
      'workers',
      "the workers have different schedule entries, and only the first worker's are used; query a single worker " +
        'with -d',
    );
  return replies[0];
}

function specOf(key: string, entry: Fields, context: BeatContext): Result<CronWorkflowSpec, string> {
  const read = beatTiming(entry['schedule']);
  if (!read.ok) return read;
  const workflow = workflowOf(key, entry, context);
  if (!workflow.ok) return workflow;
  const { timing, isRounded } = read.value;
  const { warnings } = context;
  if (isRounded)
    warnings.add(
      `round ${key}`,
      `Celery rounds the interval of ${excerpt(key)} when printing it; verify that every: ${timing.every} is ` +
        'correct',
    );
  if (timing.cron === undefined)
    warnings.add(
      'phase',
      `Celery measures an interval, such as that of ${excerpt(key)}, from the start of beat, but spec.every ` +
        'measures it from 1970 in UTC, so runs start equally often but at different times; set offset to shift them',
    );
  const spec = { ...timing, ...(timing.cron && cronSettings(context)), workflow: workflow.value };
  const { problems } = validateSchedule(spec);
  return problems.length === 0 ? ok(spec) : fail(summariseProblems(problems));
}

function cronSettings({ settings, warnings }: BeatContext): Pick<CronWorkflowSpec, 'timeZone' | 'startingDeadline'> {
  const zone = textSettingOf(settings, 'timezone') ?? textSettingOf(settings, 'time_zone');
  if (zone === undefined && hasSetting(settings, 'enable_utc') && settingOf(settings, 'enable_utc') === false)
    warnings.add(
      'zone',
      "with enable_utc off and no timezone, Celery uses its machine's time zone; set timeZone to that zone",
    );
  const deadline = numberOf(settingOf(settings, 'beat_cron_starting_deadline'));
  return defined({
    // `inspect conf` prints a zone that is given as an object with its class around the name.
    timeZone: /'([\w/+-]+)'/.exec(zone ?? '')?.[1] ?? zone,
    startingDeadline: deadline === undefined ? undefined : `${Math.max(1, Math.ceil(deadline))}s`,
  });
}

function workflowOf(
  key: string,
  { task, args, kwargs, options }: Fields,
  context: BeatContext,
): Result<Fields, string> {
  const { settings, warnings, servesHighestFirst } = context;
  const call = stringifyKeepingNumbers({ task, args: args ?? [], kwargs: kwargs ?? {}, options: options ?? {} });
  if (call.includes(`"${hiddenValue}"`)) return fail('celery inspect conf has hidden one of its values');
  if (/"<[^"]*(BeatLazyFunc| at 0x)[^"]*>"/.test(call) || call.includes(`"${scheduleKey}":`))
    return fail('one of its arguments is not a plain value');
  const defaultQueue = textSettingOf(settings, 'task_default_queue');
  const taskQueueOf = (queue: string) => taskQueueName(queue, defaultQueue);
  const translated = translateCanvas(call, { isForYaml: true, servesHighestFirst, taskQueueOf });
  if (!translated.ok) return fail(translated.error);
  for (const warning of translated.value.warnings)
    warnings.add(`${key} ${warning}`, `in the entry ${excerpt(key)}, ${warning}`);
  return ok({ ...translated.value.spec });
}

function uniqueName(key: string, taken: Set<string>): string {
  const stem = (taskQueueName(key.slice(0, 200), '') ?? 'entry').slice(0, 58).replace(/[-.]+$/, '');
  let name = stem;
  for (let nth = 2; taken.has(name); nth += 1) name = `${stem}-${nth}`;
  taken.add(name);
  return name;
}

interface BeatTiming {
  readonly timing: Timing;
  /** Celery printed the interval with two decimals, so it may be a little longer or shorter. */
  readonly isRounded: boolean;
}

/**
 * Converts the `schedule` of a Celery beat entry (a crontab, an interval or a timedelta, as Python prints it) to the
 * `cron` or `every` of a CronWorkflow. The error is a clause that says why the schedule cannot be converted.
 */
function beatTiming(schedule: unknown): Result<BeatTiming, string> {
  const text = typeof schedule === 'string' ? schedule : '';
  if (/^<\w*crontab: /.test(text)) return cronTiming(text);
  const [, count, unit = ''] = /^<freq: ([\d.]+) (second|minute|hour|day)s?>$/.exec(text) ?? [];
  if (count !== undefined) return printedInterval(count, unitSeconds[unit] ?? 1);
  const seconds = numberOf(schedule) ?? secondsOfTimedelta(text);
  if (seconds === undefined) return fail('its schedule is neither a crontab nor an interval');
  return intervalTiming(seconds, false);
}

function cronTiming(printed: string): Result<BeatTiming, string> {
  const text = crontabLine(printed);
  if (!text.ok) return text;
  const expression = parseCronExpression(text.value);
  const days = expression.ok && expression.value.hasTwoKindsOfDays ? ({ days: 'Both' } as const) : {};
  return ok({ timing: { cron: [text.value], ...days }, isRounded: false });
}

/** Undoes Celery's rounding: `1.33 hours` becomes the roundest interval that prints like that, 80 minutes. */
function printedInterval(count: string, unit: number): Result<BeatTiming, string> {
  const seconds = Number(count) * unit;
  const rounded = [3_600, 60, 1].map((step) => Math.round(seconds / step) * step);
  return intervalTiming(rounded.find((each) => Math.abs(each - seconds) <= unit * 0.005_01) ?? seconds, unit > 60);
}

/** `1 day, 2:30:00`, as `str` prints it. */
function secondsOfTimedelta(text: string): number | undefined {
  const match = /^(?:(\d+) days?, )?(\d+):(\d\d):(\d\d(?:\.\d+)?)$/.exec(text);
  if (match === null) return undefined;
  return Number(match.at(1) ?? 0) * 86_400 + Number(match[2]) * 3_600 + Number(match[3]) * 60 + Number(match[4]);
}

function intervalTiming(seconds: number, isRounded: boolean): Result<BeatTiming, string> {
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > 365 * 86_400)
    return fail(`its interval is ${seconds} s, but spec.every accepts only whole seconds up to a year`);
  const parts = { h: Math.floor(seconds / 3_600), m: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  const every = Object.entries(parts).map(([unit, count]) => (count === 0 ? '' : `${count}${unit}`));
  return ok({ timing: { every: every.join('') }, isRounded });
}
