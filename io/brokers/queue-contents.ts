// Interfaces for listing, counting and deleting the messages of one queue: waiting messages, parked ones (which wait in
// per-key queues under `perKey` or `unique`), scheduled ones (which wait for their eta), and dead letters. The data
// API, an aggregated Kubernetes API, serves them to kubectl.
import type { ListEntry } from '#core/queues/contents/list-entry.ts';
import type { KeyCounts } from '#core/queues/contents/waiting/busiest-keys.ts';
import type { KeyCycle } from '#core/resources/queue-contents/parked.ts';
import type { WaitingSearchOptions, SearchPosition, WaitingSearch } from './waiting-search.ts';

/** The messages of one queue. Methods throw `BrokerUnavailable` and nothing else. */
export interface QueueContents {
  readonly waiting: WaitingMessages;
  readonly parked: ParkedMessages;
  readonly dead: DeadLetterEntries;
}

/** Entries of a queue in a fixed order: by priority, then oldest first. */
export interface QueueEntries {
  count(): Promise<number>;
  /** Skips the first `start` entries, and ends at position `last` at the latest. Default: all entries. */
  read(range?: EntryRange): AsyncIterable<PositionedEntry>;
  /** Finds an entry by its `mark`. */
  find(mark: string): Promise<RemovableEntry | undefined>;
}

export interface EntryRange {
  readonly start?: number;
  readonly last?: number | undefined;
}

export interface PositionedEntry {
  readonly entry: ListEntry;
  /** Counts from 1. */
  readonly position: number;
}

export interface RemovableEntry extends PositionedEntry {
  /** Resolves to whether the entry was still there. */
  readonly remove: () => Promise<boolean>;
}

/**
 * `count` and `purge` cover all waiting messages. `search` does so only with `BrokerTraits.canListWaiting`. On every
 * broker it starts with the parked messages, and ends with the scheduled ones, which `count` leaves out.
 */
export interface WaitingMessages {
  count(): Promise<number>;
  search(order: WaitingSearchOptions, from?: SearchPosition): WaitingSearch;
  countScheduled(): Promise<number>;
  /** Returns the scheduled messages that are due first. */
  readScheduled(maxEntries: number): Promise<readonly ListEntry[]>;
  /** Drops all waiting and scheduled messages. Claimed messages and dead letters stay. */
  purge(): Promise<void>;
}

/** The messages that wait in the per-key queues of a keyed queue. */
export interface ParkedMessages {
  /** Undefined if the queue has no key rules, and no state remains from earlier ones. */
  count(): Promise<ParkedCount | undefined>;
  /** Counts the messages by key. Reads in batches, and stops at about 50,000 keys. */
  keys(): Promise<KeyCounts>;
  /** A few running tasks that block their own descendants. The search is bounded, and may miss some. */
  cycles(): Promise<readonly KeyCycle[]>;
}

export interface ParkedCount {
  readonly parked: number;
  /** How many duplicates were merged since the queue got its rules. */
  readonly merged: number;
  /** Whether the parked messages have reached `maxParked`, which is enforced only with RabbitMQ. */
  readonly isFull: boolean;
}

export interface DeadLetterEntries extends QueueEntries {
  /**
   * Removes a dead letter and sends its message to the queue again. `priority` is the one in the message. Resolves to
   * whether the dead letter was still there.
   */
  sendAgain(mark: string, priority: number): Promise<boolean>;
  /** How many failed calls `failed-calls.lua` has had no room for. The count ends a day after the last. */
  countNotKept(): Promise<number>;
  /** Deletes the dead letters that exceed the retention, and resolves to their number. */
  dropOld(retention: DeadLetterRetention): Promise<number>;
}

export interface DeadLetterRetention {
  readonly maxCount: number;
  /** Dead letters from before this time are deleted. Undefined for no age limit. */
  readonly sinceMs: number | undefined;
}

/** The queues with waiting tasks that a scan of the broker has found. */
export interface OtherQueues {
  readonly queues: readonly { readonly name: string; readonly waiting: number }[];
  /** Why the list may be incomplete. */
  readonly unseen?: string;
  /** Set if the reason is that the account may not call SCAN. */
  readonly isScanDenied?: true;
}
