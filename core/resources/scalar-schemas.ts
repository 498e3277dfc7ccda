// The zod schemas of scalar values that several resources share: names, durations, timestamps, quantities and counts.
// Each has a length limit, which keeps CEL rules on it cheap, and a readable error message.
import { z } from 'zod';
import { parseDurationMs } from '#core/base/duration.ts';
import { isoOf, msOf } from '#core/base/iso-date.ts';

const text = (typeError = 'must be text') => z.string(typeError);

const elementNamePattern = /^[A-Za-z_][A-Za-z0-9_]*$/;
const taskNamePattern = /^[^\s*?[\]]+( +[^\s*?[\]]+)*$/;
const durationPattern = '(\\d{1,9}(\\.\\d{1,9})?(ms|[smhd]))+';
const instantPattern = '\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?(Z|[+-]\\d\\d:\\d\\d)';
const invalidDuration = 'must be a duration like 90s, 1h30m or 7d';
const invalidInstant = 'must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00';
const invalidDurationOrInstant = 'must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z';
const invalidElementName = 'must contain only letters, digits and _, and not start with a digit';
const invalidTaskName = 'must be a task name without * ? [ ] or leading or trailing spaces';

/**
 * The error message for each pattern. Object names are not included: in long lists the API server would reject their
 * rules as too expensive.
 */
export const patternMessages: ReadonlyMap<string, string> = new Map([
  [`^${durationPattern}$`, invalidDuration],
  [`^${instantPattern}$`, invalidInstant],
  [`^(${durationPattern}|${instantPattern})$`, invalidDurationOrInstant],
  [elementNamePattern.source, invalidElementName],
  [taskNamePattern.source, invalidTaskName],
]);

/** The name of a Kubernetes object (RFC 1123 subdomain) in the same namespace. */
export const objectName = () =>
  text()
    .min(1, 'is empty; give the name of an object in this namespace')
    .max(253, 'is longer than 253 characters, the limit for an object name')
    .regex(
      /^[a-z0-9]+((-+|\.)[a-z0-9]+)*$/,
      'is not a valid object name: use only lowercase letters, digits, - and ., with a letter or digit at both ' +
        'ends',
    );

/** The name of a Celery task: no glob characters, and no leading or trailing spaces. */
export const taskName = () =>
  text()
    .min(1, 'is empty; give the name of a task')
    .max(255, 'is longer than 255 characters')
    .regex(taskNamePattern, invalidTaskName);

/** A duration as Go and Kubernetes write it, or with days: `90s`, `1h30m`, `7d`. */
export const duration = () =>
  text(invalidDuration)
    .max(32, invalidDuration)
    .regex(new RegExp(`^${durationPattern}$`), invalidDuration);

/**
 * Builds the CEL rule that rejects a duration of more than `hours`. CEL has no unit for days and cannot multiply
 * durations. So the text is parsed once with days as hours and once with days as nanoseconds, and the difference is
 * added 24 times.
 */
export function maxHoursRule(field: string, hours: number) {
  const [withHours, without] = ['h', 'ns'].map((unit) => `duration(self.replace('d', '${unit}'))`);
  const rule = `[${withHours} - ${without}].all(d, [d + d + d + d].all(q, ${without} + q + q + q + q + q + q <= duration('${hours}h')))`;
  return { 'x-kubernetes-validations': [{ rule, message: `${field} must be at most ${hours}h` }] };
}

/**
 * The longest duration that a spec may contain. The clock of a run, a 32-bit count of ticks, has a greater range
 * (`core/runs/workflow/state/slots.ts`).
 */
const maxDurationMs = 365 * 24 * 3_600_000;

const tooLong = 'is longer than a year (8760h)';
const isWithinYear = (text: string): boolean => (parseDurationMs(text) ?? 0) <= maxDurationMs;
const isPositive = (text: string): boolean => (parseDurationMs(text) ?? 1) > 0;

/** A duration of at most a year, including zero. */
export const limitedDuration = () => duration().refine(isWithinYear, tooLong);

/** A duration of at most a year, longer than zero, for use as a limit. */
export const positiveDuration = () => limitedDuration().refine(isPositive, 'must be greater than zero');

const nonexistentDate = 'is not a valid date and time: check its month, day, hour and minute';

/**
 * Rejects dates and times that match the pattern but do not exist, such as 31 April or 25:30. Accepts durations
 * unchecked.
 */
function isExistingDate(text: string): boolean {
  const midnight = msOf(`${text.slice(0, 10)}T00:00:00Z`);
  if (Number.isNaN(midnight)) return true;
  const time = /T([01]\d|2[0-3])(:[0-5]\d){2}/.test(text) && /(Z|[+-]([01]\d|2[0-3]):[0-5]\d)$/.test(text);
  return time && isoOf(midnight).startsWith(text.slice(0, 10));
}

/** An RFC 3339 timestamp with an offset: `2027-01-31T08:00:00Z`. `msOf` in core/base/iso-date parses it. */
export const instant = () =>
  text(invalidInstant)
    .max(64, invalidInstant)
    .regex(new RegExp(`^${instantPattern}$`), invalidInstant)
    .refine(isExistingDate, nonexistentDate);

/** A duration or a timestamp. */
export const durationOrInstant = () =>
  text(invalidDurationOrInstant)
    .max(64, invalidDurationOrInstant)
    .regex(new RegExp(`^(${durationPattern}|${instantPattern})$`), invalidDurationOrInstant)
    .refine(isWithinYear, tooLong)
    .refine(isPositive, 'must be greater than zero')
    .refine(isExistingDate, nonexistentDate);

/** The name of an element, which expressions can refer to. */
export const elementName = () =>
  text()
    .min(1, 'is empty; give a name or leave it out')
    .max(63, 'is longer than 63 characters')
    .regex(elementNamePattern, invalidElementName);

const quantityPattern =
  '^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$';
const isQuantity = (value: string | number): boolean => new RegExp(quantityPattern).test(String(value));

/** A Kubernetes quantity: `500m`, `2Gi`, or a plain integer. */
export const quantity = () =>
  z
    .union([z.string().max(32), z.number()])
    .refine(isQuantity, 'is not a valid quantity; write 500m, 2 or 4Gi')
    .refine(
      (value) => typeof value === 'string' || Number.isInteger(value),
      'must be an integer or a string; write 500m, or "0.5"',
    )
    .meta({ 'x-kubernetes-int-or-string': true, pattern: quantityPattern });

/** RFC 3339, as the API server writes it. */
export const timestamp = () => z.string().max(64).meta({ format: 'date-time' });

/** A non-negative integer of 32 bits. */
export const count = () => z.number().int().min(0).max(2_147_483_647);
