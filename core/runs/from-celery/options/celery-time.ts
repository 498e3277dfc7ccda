// Parses the numbers, durations and datetimes in the options of Celery signatures.
import { msOf } from '#core/base/iso-date.ts';
import { isRawNumber, plainNumber, stringifyJson } from '#core/base/json-text.ts';
import type { TranslationWarnings } from '../translation-warnings.ts';
import { Untranslatable } from '../untranslatable.ts';
import { isFields, excerpt } from '../wire-signature.ts';

/** A finite number, also as text such as `"30"`; undefined for anything else. */
export function numberOf(value: unknown): number | undefined {
  if (typeof value === 'string') return /^\s*-?\d+([.]\d+)?\s*$/.test(value) ? Number(value) : undefined;
  const number = typeof value === 'number' || isRawNumber(value) ? plainNumber(value) : undefined;
  return Number.isFinite(number) ? number : undefined;
}

export function secondsToMs(seconds: number): number {
  return Math.max(0, Math.round(seconds * 1_000));
}

/** Seconds as a duration of a spec: `90s`, `1500ms`. */
export function secondsToDuration(seconds: number): string {
  const ms = secondsToMs(seconds);
  return ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`;
}

interface ParseContext {
  readonly path: string;
  readonly warnings: TranslationWarnings;
}

/**
 * Parses a datetime as kombu writes it into milliseconds since 1970. kombu before 5.3 writes a bare string, and `str()`
 * puts a space before the time. A datetime without a time zone counts as UTC, Celery's default.
 */
export function parseKombuDatetime(value: unknown, { path, warnings }: ParseContext): number {
  const raw = isFields(value) && value['__type__'] === 'datetime' ? value['__value__'] : value;
  const text = typeof raw === 'string' ? raw.replace(/^(\d{4}-\d\d-\d\d) /, '$1T') : '';
  if (Number.isNaN(msOf(text)))
    throw new Untranslatable(
      path,
      `is not a datetime: ${excerpt(stringifyJson(raw))}; give one such as 2027-01-31T08:00:00+00:00`,
    );
  if (!/(?:Z|[+-]\d\d:?\d\d)$/.test(text)) warnings.add('naive', `${path} has no time zone and is interpreted as UTC`);
  return msOf(text);
}
