import type { ListEntry } from '#core/queue-contents/list-entry.ts';
import type { NameCount, NameCounts } from '#core/queue-contents/waiting/name-counts.ts';
import type { ParkedFacts } from '#core/queue-contents/waiting/parked-facts.ts';

export interface SearchOrder {
  /** `mark` is empty without `withMarks`. The name and the id are empty if the message does not say them. */
  readonly matches: (message: { readonly task: string; readonly id: string; readonly mark: string }) => boolean;
  readonly withMarks?: boolean;
  /** Whether what is found leaves the queue. */
  readonly drops?: boolean;
}

/** How far a search has come, as JSON. A later search can go on from there. */
export interface SearchPlace {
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
  /** The commonest names before it. None for a scheduled or a parked message. */
  readonly ahead: readonly NameCount[];
  readonly parked?: ParkedFacts;
}

export interface SearchStep {
  readonly found: readonly FoundMessage[];
  readonly looked: number;
  /** How many were not dropped: a chord may wait for them, and only a worker can read their bodies. */
  readonly stayed: number;
  /** Has the messages of `found`, if they were dropped. */
  readonly drop?: Drop;
}

/**
 * A search among the waiting messages of a queue, in the order in which workers take them, and then among the scheduled
 * ones. It finds each message that waits all the while, and may find one twice. It never takes a message to look at it.
 */
export interface WaitingSearch {
  /** One short step, which finds at most `room` messages. Undefined when all was seen. Throws `BrokerUnavailable`. */
  next(room: number): Promise<SearchStep | undefined>;
  readonly place: SearchPlace;
  /** The names of the messages that were seen, without scheduled ones. */
  readonly names: NameCounts;
}

/** Messages that have left their queue, and that the broker keeps until their ends are stored. */
export interface Drop {
  readonly queue: string;
  /** Of a very long message only the headers are kept. */
  texts(): Promise<readonly string[]>;
  forget(): Promise<void>;
}
