// Converts the printed form of a Celery `crontab` to a standard cron line with the same times.
import { fail, ok, type Result } from '#core/base/result.ts';
import { cronFields, parseCronField, cronRangeOf, type CronField } from '#core/runs/schedules/cron-expression.ts';

const { minute, hour, day, month, weekday } = cronFields;

/** The order in which a crontab prints its fields, by the legend at its end. Celery 5.2 has the second. */
const orders: ReadonlyMap<string, readonly CronField[]> = new Map([
  ['m/h/dM/MY/d', [minute, hour, day, month, weekday]],
  ['m/h/d/dM/MY', [minute, hour, weekday, day, month]],
]);

/**
 * Converts text such as `<crontab: 0 3 * * mon (m/h/dM/MY/d)>`. The line has the same times when used with `days:
 * Both`. A field keeps its text if that means the same in a cron line.
 */
export function crontabLine(printed: string): Result<string, string> {
  const [, body = '', legend = ''] = /^<\w*crontab: (.*) \((\S+)\)>$/s.exec(printed) ?? [];
  const order = orders.get(legend) ?? [];
  const texts = body
    .trim()
    .replaceAll(/\s*,\s*/g, ',')
    .split(/\s+/);
  const fields = new Map(order.map((field, at) => [field, fieldText(texts[at] ?? '', field)]));
  const line = Object.values(cronFields).map((field) => fields.get(field));
  return texts.length === 5 && line.every((text) => text !== undefined)
    ? ok(line.join(' '))
    : fail(
        'the values of its crontab cannot be read from the printed settings; pass numbers, strings or lists to ' +
          'crontab()',
      );
}

function fieldText(text: string, field: CronField): string | undefined {
  const values = collectionValues(text) ?? textValues(text, field);
  if (values.length === 0 || !values.every((value) => value >= field.min && value <= field.max)) return undefined;
  const sorted = [...new Set(values)].toSorted((one, other) => one - other);
  const parsed = parseCronField(text, field);
  return parsed.ok && parsed.value.join() === sorted.join() ? text : sorted.join();
}

/** The values of a Python list, tuple, set or range. Undefined for any other text. */
function collectionValues(text: string): readonly number[] | undefined {
  const range = /^range\((\d{1,2}),(-?\d{1,3})(?:,(-?\d+))?\)$/.exec(text);
  if (range !== null) {
    const start = Number(range[1]);
    const stop = Number(range[2]);
    const step = Number(range.at(3) ?? 1);
    return Array.from({ length: step && Math.max(0, Math.ceil((stop - start) / step)) }, (_, at) => start + at * step);
  }
  const items = /^(?:\w+\()?[[({](\d+(?:,\d+)*),?[\])}]\)?$/.exec(text)?.[1];
  return items?.split(',').map(Number);
}

/**
 * Parses a field as Celery does: it matches only the start of each part, and accepts month and weekday names in every
 * field.
 */
function textValues(text: string, field: CronField): readonly number[] {
  return text.split(',').flatMap((part) => {
    const match = /^(?:(\w+?)-(\w+)|\*)(?:\/(\w+))?/.exec(part);
    if (match === null) return [numberOf(part)];
    const first = match.at(1);
    const last = match.at(2);
    const step = Number(match.at(3) ?? 1);
    const [from, to] = first === undefined ? [field.min, field.max] : [numberOf(first), numberOf(last ?? '')];
    if (![from, to].every((value) => value >= field.min && value <= field.max)) return [Number.NaN];
    return cronRangeOf(from, to, field).filter((_, at) => at % step === 0);
  });
}

function numberOf(text: string): number {
  if (/^\+?\d+(_\d+)*$/.test(text)) return Number(text.replaceAll('_', ''));
  for (const { words, min } of [month, weekday]) {
    const at = words.findIndex((word) => word.slice(0, 3) === text.slice(0, 3).toLowerCase());
    if (at !== -1) return min + at;
  }
  return Number.NaN;
}
