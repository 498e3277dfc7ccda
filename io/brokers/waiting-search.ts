// The interface for a resumable search through the waiting messages of a queue, by task name or id, which can also
// delete what it finds. The data API uses it to list and delete waiting tasks.
import type { ListEntry } from '#core/queues/contents/list-entry.ts';
import type { NameCount, NameCounts } from '#core/queues/contents/waiting/name-counts.ts';
import type { ParkedFacts } from '#core/queues/contents/waiting/parked-facts.ts';

export interface WaitingSearchOptions {
  /**
   * `mark`, the message's fingerprint, is empty without `withMarks`. The name and the id are empty if the message lacks
   * them.
   */
  readonly matches: (message: { readonly task: string; readonly id: string; readonly mark: string }) => boolean;
  readonly withMarks?: boolean;
  /** Whether the matching messages are removed from the queue. */
  readonly drops?: boolean;
}

/** How far a search has come, as JSON. A later search can resume from there. */
export interface SearchPosition {
  readonly stage: number;
  readonly done: readonly string[];
  readonly trails: readonly {
    readonly list: string;
    readonly cursor: readonly [number, string];
    readonly names: readonly NameCount[];
  }[];
}

export interface FoundMessage {
  readonly entry: ListEntry;
  /** Counts from 1, at the moment at which the message was read. */
  readonly position: number;
  readonly isScheduled: boolean;
  /** The most common task names ahead of it. Empty for a scheduled or a parked message. */
  readonly ahead: readonly NameCount[];
  readonly parked?: ParkedFacts;
}

export interface SearchStep {
  readonly found: readonly FoundMessage[];
  readonly scanned: number;
  /** How many matches were not dropped, because a chord may wait for them and only a worker can read their bodies. */
  readonly stayed: number;
  /** Contains the messages of `found`, if they were dropped. */
  readonly drop?: Drop;
}

/**
 * Searches a queue's waiting messages in the order in which workers claim them, and then the scheduled ones. It finds
 * each message that waits throughout the search, and may find one twice. It never claims a message to read it.
 */
export interface WaitingSearch {
  /**
   * Runs one short step, which finds at most `maxMessages` messages. Undefined when the search is complete. Throws
   * `BrokerUnavailable`.
   */
  next(maxMessages: number): Promise<SearchStep | undefined>;
  readonly position: SearchPosition;
  /** The task names of the messages seen so far, without scheduled ones. */
  readonly names: NameCounts;
}

/** Messages that were deleted from their queue, and that the broker retains until their outcomes are stored. */
export interface Drop {
  readonly queue: string;
  /** Of a very large message only the headers are retained. */
  texts(): Promise<readonly string[]>;
  forget(): Promise<void>;
}
