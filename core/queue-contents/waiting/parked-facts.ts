import { defined } from '../../base/defined.ts';
import { plainJson } from '../../base/plain-text.ts';
import type { Parked } from '../../resources/queue-contents/parked.ts';

/** What the broker says of a parked message. */
export interface ParkedFacts extends Pick<Parked, 'reason' | 'ahead' | 'running' | 'survivor'> {
  /** As it is stored (`open-lines.lua`). */
  readonly key: string;
  readonly maxInFlight?: number;
  readonly soonestMs?: number;
}

/** Hidden characters are spelt out, not removed: two keys that differ must not look alike. */
export function shownKey(stored: string): Pick<Parked, 'line' | 'key'> {
  if (!stored.startsWith('=')) return { line: stored === '' ? 'NoKey' : 'Unreadable' };
  return { line: 'Key', key: plainJson(JSON.stringify(stored.slice(1))).slice(1, -1) };
}

/** `rateLimit` is that of `perKey`, as its author wrote it. */
export function parkedOf({ key, maxInFlight, soonestMs, ...facts }: ParkedFacts, rateLimit?: string): Parked {
  const limit = facts.reason === 'RateLimit' ? rateLimit : maxInFlight?.toString();
  const soonestSeconds = soonestMs === undefined ? undefined : Math.max(0, Math.ceil(soonestMs / 1_000));
  return { ...facts, ...shownKey(key), ...defined({ limit, soonestSeconds }) };
}
