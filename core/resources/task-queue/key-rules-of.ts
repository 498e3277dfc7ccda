// Translates `perKey` and `unique` of a TaskQueue into the key rules that are stored in Redis, where scripts enforce
// them. The dashboard's browser code loads this file, so it imports only the types of the schemas.
import type { z } from 'zod';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { parseRateLimitMs } from '../../celery/rate-limit.ts';
import { parseKeyPath, type KeyPath, type KeyRules, type UniqueRule } from '#core/queues/traffic/key-rules.ts';
import { DEFAULT_MAX_DELAY_FACTOR, DEFAULT_MAX_PARKED } from './key-defaults.ts';
import type { perKeySchema, uniqueSchema } from './key-fields.ts';

/** A name may contain `|`, so a `|` separates alternatives only where another path follows it. */
const pathSeparator = /(?<!\.) *\| *(?=task(?:$|[ |])|args\[|kwargs\.|headers\.)/;

export interface KeyedSpec {
  readonly perKey?: z.output<typeof perKeySchema>;
  readonly unique?: z.output<typeof uniqueSchema>;
  readonly maxParked?: string;
  readonly leaving?: boolean;
}

/** Returns the key rules of a TaskQueue, or undefined if it is not a keyed queue. */
export function keyRulesOf(spec: KeyedSpec): KeyRules | undefined {
  const { perKey, unique = [], maxParked = DEFAULT_MAX_PARKED, leaving } = spec;
  if (leaving === true || (perKey === undefined && unique.length === 0)) return undefined;
  // Sorted, so that reordering the list in the spec does not cause the waiting messages to be re-sorted.
  const byTask = unique.toSorted((one, other) => (one.task < other.task ? -1 : 1));
  return {
    ...limitsOf(perKey),
    unique: Object.fromEntries(byTask.map((each) => [each.task, uniqueRuleOf(each)])),
    parkedBytes: Number.parseInt(maxParked, 10) * 1024 ** (1 + ['Ki', 'Mi', 'Gi'].indexOf(maxParked.slice(-2))),
  };
}

/** Parses the alternative paths in a `key`, in order. */
export function keyPathsOf(text: string): readonly KeyPath[] {
  return text.split(pathSeparator).map(parseKeyPath);
}

function keyFieldsOf(text: string | undefined): Pick<KeyRules, 'key' | 'fallbackKeys'> {
  const [key, ...fallbackKeys] = text === undefined ? [] : keyPathsOf(text);
  return defined({ key, fallbackKeys: fallbackKeys.length > 0 ? fallbackKeys : undefined });
}

/** Options that are off are omitted, because any change of the stored rules re-sorts all waiting messages. */
const flag = (isOn: boolean | undefined): true | undefined => (isOn === true ? true : undefined);

function limitsOf(perKey: KeyedSpec['perKey']): Omit<KeyRules, 'unique' | 'parkedBytes'> {
  if (perKey === undefined) return {};
  const { key, maxInFlight, rateLimit: rate, strictOrder } = perKey;
  const everyMs = rate === undefined ? undefined : parseRateLimitMs(rate);
  return defined({ ...keyFieldsOf(key), maxInFlight, everyMs, strictOrder: flag(strictOrder) });
}

function uniqueRuleOf(entry: z.output<typeof uniqueSchema>[number]): UniqueRule {
  const { key, keep, debounce = '', maxDelay = '', ignoreHeaders = [], includeScheduled } = entry;
  const debounceMs = parseDurationMs(debounce);
  // Lowercase only ASCII letters, as Lua does with the header names of a message.
  const ignored = [
    ...new Set(ignoreHeaders.map((name) => name.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()))),
  ].toSorted();
  return defined({
    ...keyFieldsOf(key),
    keepsLast: flag(keep === 'Last'),
    debounceMs,
    maxDelayMs:
      debounceMs === undefined ? undefined : (parseDurationMs(maxDelay) ?? DEFAULT_MAX_DELAY_FACTOR * debounceMs),
    ignoreHeaders: ignored.length > 0 ? ignored : undefined,
    includeScheduled: flag(includeScheduled),
  });
}
