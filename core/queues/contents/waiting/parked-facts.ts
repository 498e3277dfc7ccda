// Converts what the broker reports about a parked message, which is one that waits in a per-key queue, into the
// `parked` field of a QueuedTask: its key, why it waits, and for how long at least.
import { defined } from '#core/base/defined.ts';
import { plainJson } from '#core/base/plain-text.ts';
import type { Parked } from '#core/resources/queue-contents/parked.ts';

/** What the broker reports about a parked message. */
export interface ParkedFacts extends Pick<Parked, 'reason' | 'ahead' | 'running' | 'holders' | 'survivor'> {
  /** The key in its stored form (see `open-key-queues.lua`). */
  readonly key: string;
  readonly maxInFlight?: number;
  readonly soonestMs?: number;
}

/**
 * Decodes a stored key for display. Invisible characters are escaped instead of removed, so that two different keys
 * never look the same.
 */
export function shownKey(stored: string): Pick<Parked, 'line' | 'key'> {
  if (!stored.startsWith('=')) return { line: stored === '' ? 'NoKey' : 'Unreadable' };
  return { line: 'Key', key: plainJson(JSON.stringify(stored.slice(1))).slice(1, -1) };
}

/** `rateLimit` is `perKey.rateLimit` as it is written in the spec. */
export function showParked({ key, maxInFlight, soonestMs, ...facts }: ParkedFacts, rateLimit?: string): Parked {
  const limit = facts.reason === 'RateLimit' ? rateLimit : maxInFlight?.toString();
  const soonestSeconds = soonestMs === undefined ? undefined : Math.max(0, Math.ceil(soonestMs / 1_000));
  return { ...facts, ...shownKey(key), ...defined({ limit, soonestSeconds }) };
}
