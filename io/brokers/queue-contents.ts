import type { ListEntry } from '#core/queue-contents/list-entry.ts';
import type { KeyCounts } from '#core/queue-contents/waiting/busiest-keys.ts';
import type { KeyCycle } from '#core/resources/queue-contents/parked.ts';
import type { SearchOrder, SearchPlace, WaitingSearch } from './waiting-search.ts';

/** What lies in one queue, for people who look at it or clear it. Methods throw `BrokerUnavailable` and nothing else. */
export interface QueueContents {
  readonly waiting: WaitingMessages;
  readonly parked: ParkedMessages;
  readonly dead: DeadLetterEntries;
}

/** Entries of a queue in a fixed order: the most urgent first, and of these the oldest. */
export interface QueueEntries {
  count(): Promise<number>;
  /** Skips the first `start` entries, and ends at position `last` at the latest. Default: all entries. */
  read(range?: EntryRange): AsyncIterable<PlacedEntry>;
  /** Finds an entry by its `mark`. */
  find(mark: string): Promise<RemovableEntry | undefined>;
}

export interface EntryRange {
  readonly start?: number;
  readonly last?: number | undefined;
}

export interface PlacedEntry {
  readonly entry: ListEntry;
  /** Counts from 1. */
  readonly position: number;
}

export interface RemovableEntry extends PlacedEntry {
  /** Resolves to whether the entry was still there. */
  readonly remove: () => Promise<boolean>;
}

/**
 * `count` and `purge` cover all waiting messages. `search` does so only with `BrokerTraits.canListWaiting`. With every
 * broker it begins with the parked messages, and ends with those in the schedule, which `count` leaves out.
 */
export interface WaitingMessages {
  count(): Promise<number>;
  search(order: SearchOrder, from?: SearchPlace): WaitingSearch;
  countScheduled(): Promise<number>;
  /** The messages in the schedule that are due first. */
  readScheduled(most: number): Promise<readonly ListEntry[]>;
  /** Drops all waiting and scheduled messages. Claimed messages and dead letters stay. */
  purge(): Promise<void>;
}

/** The waiting messages that are sorted by key. */
export interface ParkedMessages {
  /** Undefined if the queue has no rules by key, and nothing is left of former ones. */
  count(): Promise<ParkedCount | undefined>;
  /** Reads in portions, and not beyond some 50,000 keys. */
  keys(): Promise<KeyCounts>;
  /** A few running tasks that block their own descendants. The search is bounded, and may miss some. */
  cycles(): Promise<readonly KeyCycle[]>;
}

export interface ParkedCount {
  readonly parked: number;
  /** Since the queue got its rules. */
  readonly merged: number;
  /** Whether they have the size of `maxParked`, which only RabbitMQ heeds. */
  readonly isFull: boolean;
}

export interface DeadLetterEntries extends QueueEntries {
  /**
   * Removes a letter and sends its message to the queue again. `priority` is the one in the message. Resolves to whether
   * the letter was still there.
   */
  sendAgain(mark: string, priority: number): Promise<boolean>;
  /** Drops the letters that are not to be kept, and resolves to their number. */
  dropOld(kept: KeptLetters): Promise<number>;
}

export interface KeptLetters {
  readonly most: number;
  /** Letters that died before are dropped. Undefined to keep them however old they are. */
  readonly sinceMs: number | undefined;
}

/** Queues in which tasks wait. */
export interface OtherQueues {
  readonly queues: readonly { readonly name: string; readonly waiting: number }[];
  /** Why there may be more. */
  readonly unseen?: string;
  /** Set if the reason is that the account may not call SCAN. */
  readonly isScanDenied?: true;
}
