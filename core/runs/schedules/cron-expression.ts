// Parses a five-field cron expression, or a shorthand such as `@daily`, into the values that each field allows. Errors
// are messages for the user that say how to fix the expression.
import { fail, ok, type Result } from '#core/base/result.ts';

/** The values that a cron expression allows, each list in ascending order. Sunday is 0. */
export interface CronExpression {
  readonly minutes: readonly number[];
  readonly hours: readonly number[];
  readonly days: readonly number[];
  readonly months: readonly number[];
  readonly weekdays: readonly number[];
  /** Neither the day of the month nor the weekday is `*`. Cron implementations disagree on what that means. */
  readonly hasTwoKindsOfDays: boolean;
  /** Neither the minute nor the hour begins with `*`, so the expression names fixed times of the day. */
  readonly isFixed: boolean;
}

export interface CronField {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  /** The names of the values, starting with the minimum. */
  readonly words?: readonly string[];
}

const monthNames = 'january february march april may june july august september october november december';

/** In the order in which they appear in an expression. */
export const cronFields = {
  minute: { name: 'minute', min: 0, max: 59 },
  hour: { name: 'hour', min: 0, max: 23 },
  day: { name: 'day of the month', min: 1, max: 31 },
  month: { name: 'month', min: 1, max: 12, words: monthNames.split(' ') },
  weekday: {
    name: 'weekday',
    min: 0,
    max: 6,
    words: ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'],
  },
} as const satisfies Record<string, CronField>;

const shorthands: ReadonlyMap<string, string> = new Map([
  ['@hourly', '0 * * * *'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@weekly', '0 0 * * 0'],
  ['@monthly', '0 0 1 * *'],
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
]);

/** Parses an expression of five fields, or a shorthand such as `@daily`. */
export function parseCronExpression(expression: string): Result<CronExpression, string> {
  const texts = (shorthands.get(expression.trim()) ?? expression).trim().split(/\s+/);
  if (texts.length !== 5) return fail(fieldCountError(expression.trim(), texts.length));
  const values: (readonly number[])[] = [];
  for (const [at, field] of Object.values(cronFields).entries()) {
    const parsed = parseCronField(texts[at] ?? '', field);
    if (!parsed.ok) return parsed;
    values.push(parsed.value);
  }
  return ok(expressionOf(texts, values));
}

function expressionOf(texts: readonly string[], values: readonly (readonly number[])[]): CronExpression {
  const [minutes = [], hours = [], days = [], months = [], weekdays = []] = values;
  return {
    minutes,
    hours,
    days,
    months,
    weekdays,
    hasTwoKindsOfDays: !isAny(texts[2]) && !isAny(texts[4]),
    isFixed: texts.slice(0, 2).every((text) => !/^[*?]/.test(text)),
  };
}

function isAny(text: string | undefined): boolean {
  return text === '*' || text === '?';
}

function fieldCountError(expression: string, fields: number): string {
  if (/^(CRON_)?TZ=/.test(expression)) return 'must not contain a time zone; set timeZone instead';
  if (expression.startsWith('@every')) return 'is an interval; use the field every instead, such as every: 10m';
  if (expression.startsWith('@')) return `is not a known shorthand; use one of ${[...shorthands.keys()].join(', ')}`;
  const seconds = fields > 5 ? '; for an interval in seconds, use the field every' : '';
  return `needs five fields and has ${expression === '' ? 0 : fields}: minute, hour, day of the month, month, weekday${seconds}`;
}

/** Parses one field. A range may wrap around, and a step counts along its range: the hours `22-4/3` are 22, 1 and 4. */
export function parseCronField(text: string, field: CronField): Result<readonly number[], string> {
  const values = new Set<number>();
  for (const part of text.split(',')) {
    const some = valuesOfPart(part.toLowerCase(), field);
    if (some === undefined) return fail(`has ${JSON.stringify(part)} as its ${field.name}; ${syntaxAdvice(field)}`);
    for (const value of some) values.add(value);
  }
  return ok([...values].toSorted((one, other) => one - other));
}

function syntaxAdvice({ min, max, words }: CronField): string {
  const names = words === undefined ? '' : `, a name such as ${words[1]?.slice(0, 3) ?? ''}`;
  return `write *, a number from ${min} to ${max}${names}, a range such as 1-5, a step such as */2, or a list of these`;
}

function valuesOfPart(part: string, field: CronField): readonly number[] | undefined {
  const match = /^(?:[*?]|(\w+)(?:-(\w+))?)(?:\/(0*[1-9]\d*))?$/.exec(part);
  if (match === null) return undefined;
  const first = match.at(1);
  const last = match.at(2);
  const step = match.at(3);
  const from = first === undefined ? field.min : valueOf(first, field);
  // `5/15` runs to the end of the field, as `*/15` does.
  const end = last ?? (step === undefined ? first : undefined);
  const to = end === undefined ? field.max : valueOf(end, field);
  if (from === undefined || to === undefined) return undefined;
  return cronRangeOf(from, to, field).filter((_, at) => at % Number(step ?? 1) === 0);
}

/** Returns the values from `from` to `to`, inclusive. The range wraps from the field's maximum to its minimum. */
export function cronRangeOf(from: number, to: number, { min, max }: CronField): readonly number[] {
  const size = max - min + 1;
  const length = to - from + 1 + (to < from ? size : 0);
  return Array.from({ length }, (_, at) => min + ((from - min + at) % size));
}

function valueOf(text: string, field: CronField): number | undefined {
  if (!/^\d+$/.test(text)) {
    const at = field.words?.findIndex((word) => word === text || word.slice(0, 3) === text) ?? -1;
    return at === -1 ? undefined : field.min + at;
  }
  const value = Number(text);
  // 7 is Sunday, too.
  const maxAccepted = field === cronFields.weekday ? 7 : field.max;
  return value >= field.min && value <= maxAccepted ? value : undefined;
}
