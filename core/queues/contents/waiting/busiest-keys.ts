// Selects the keys of a keyed queue (a TaskQueue with `perKey` or `unique`) that have the most waiting and running
// tasks, for the queue's Backlog in the data API.
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { BusyKey } from '#core/resources/queue-contents/parked.ts';
import { shownKey } from './parked-facts.ts';

export interface KeyCount extends Pick<BusyKey, 'waiting' | 'running' | 'merged'> {
  /** The key in its stored form (see `open-key-queues.lua`). */
  readonly key: string;
}

export interface KeyCounts {
  readonly keys: readonly KeyCount[];
  readonly isWhole: boolean;
}

const MAX_KEYS = 20;

/**
 * Returns the keys with the most tasks. Keys are user data, so their values are included only if `withNames` is set.
 */
export function busiestKeys(
  { keys, isWhole }: KeyCounts,
  withNames: boolean,
): Pick<BacklogFields, 'keys' | 'hasMoreKeys' | 'busiestKeys'> {
  const isKey = ({ key }: KeyCount): boolean => key.startsWith('=');
  const named = keys.filter(isKey).sort(busiestFirst);
  const shown = [...named.slice(0, MAX_KEYS), ...keys.filter((each) => !isKey(each))].sort(busiestFirst);
  return {
    keys: named.length,
    ...(isWhole ? {} : { hasMoreKeys: true }),
    busiestKeys: shown.map(({ key, ...counts }) => ({
      ...(withNames ? shownKey(key) : { line: shownKey(key).line }),
      ...counts,
    })),
  };
}

function busiestFirst(one: KeyCount, other: KeyCount): number {
  const byTasks = other.waiting + other.running - one.waiting - one.running;
  return byTasks || other.waiting - one.waiting || other.merged - one.merged || (one.key < other.key ? -1 : 1);
}
