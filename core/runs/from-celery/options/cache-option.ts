// Parses `arpeggio_cache`, the signature option with which a Celery client turns on the result cache for a task.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { CachePolicy } from '#core/runs/canvas/element.ts';
import { secondsToMs, numberOf } from './celery-time.ts';
import { Untranslatable } from '../untranslatable.ts';
import { excerpt, type Fields } from '../wire-signature.ts';

/** The option's name. It becomes `cache` of the task; Celery has no equivalent. */
export const cacheOption = 'arpeggio_cache';

/** Reads `{ttl, version, sameImage}`, where a number is seconds. Throws `Untranslatable`. */
export function cachePolicyOf(value: unknown, path: string): CachePolicy | undefined {
  if (value === undefined || value === null) return undefined;
  const { ttl, version = '', sameImage, ...others } = value as Fields;
  const ttlMs = ttlMsOf(ttl);
  const isKnown = Object.keys(others).length === 0;
  const isFlag = sameImage === undefined || typeof sameImage === 'boolean';
  if (ttlMs > 0 && typeof version === 'string' && isFlag && isKnown)
    return { ttlMs, version, ...defined({ sameImage }) };
  throw new Untranslatable(
    `${path}.options.${cacheOption}`,
    `is ${excerpt(stringifyJson(value))}; ttl must be a number of seconds or a string such as 24h, the ` +
      'optional version a string, and sameImage true or false',
  );
}

function ttlMsOf(ttl: unknown): number {
  return (typeof ttl === 'string' ? parseDurationMs(ttl) : secondsToMs(numberOf(ttl) ?? 0)) ?? 0;
}
