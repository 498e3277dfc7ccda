// Types for keyed queues, in which messages are parked (moved into one queue per key) for `perKey`, and equal calls are
// deduplicated for `unique`. Of several equal calls the primary runs, and its duplicates get its result. The Lua
// scripts in this folder implement them.

/** The state of a keyed queue's per-key queues after a maintenance pass. */
export interface KeyQueuesReading {
  /** How many messages have left the queue's Redis lists and are not in flight, including duplicates. */
  readonly parked: number;
  /** How many messages are still in the lists. */
  readonly unsorted: number;
  /** How many parked tasks the per-key limits allow to start soon. With more than a hundred keys it is an estimate. */
  readonly startable: number;
  /** How many duplicates were merged since the queue got its rules. */
  readonly merged: number;
  /** How many messages were expected to have a key, since the queue's rules last changed. Absent if none. */
  readonly keyed?: number;
  /** How many of those lacked that key. Absent if none. */
  readonly missingKey?: number;
  /**
   * By task name: how many equal calls were not merged because a header differed, and which header. The count restarts
   * whenever a call of the task is merged.
   */
  readonly separatedByHeader?: Readonly<Record<string, { readonly header: string; readonly calls: number }>>;
  /** Whether another pass could immediately park more messages, or return more to the lists. */
  readonly hasWorkLeft: boolean;
  /** Whether the size limit allows more messages from RabbitMQ. */
  readonly hasRoom: boolean;
  /** The time until the next rate limit or debounce ends. Absent if no task waits for one. */
  readonly nextInMs?: number;
}

/** The reply to a worker that polls the state of a long-running primary call. */
export interface PrimaryPoll {
  /**
   * - `Running`: a worker holds the primary's message.
   * - `Away`: the primary is awaiting its retry, or was replaced.
   * - `Revoked`: it was revoked for all callers, and its tasks must be terminated.
   */
  readonly status: 'Running' | 'Away' | 'Revoked' | 'Ended';
  /** One page of the ids of duplicates that should show the primary's state. */
  readonly merged?: readonly string[];
  /** When the primary last called `self.replace`, in milliseconds. */
  readonly replacedAt?: number;
}

/** Polls and revokes running primary calls. Methods throw `BrokerUnavailable` and nothing else. */
export interface RunningPrimaries {
  /** `isActive` is true if this worker has run a task of the call since its last poll. */
  pollPrimary(call: Pick<PrimaryEnd, 'header' | 'id'>, isActive: boolean): Promise<PrimaryPoll>;
  /**
   * Revokes the parked calls that are equal to this one. Returns the ids that must still be revoked with `terminate`.
   */
  revokeUnique(id: string): Promise<readonly string[]>;
}

/** Reports that a primary call, a task with the header `uniqueHeader`, has ended permanently. */
export interface PrimaryEnd {
  /** The value of that header. */
  readonly header: string;
  readonly id: string;
  /**
   * Serializes a `MergedOutcome`, and is called only if a duplicate waits for it. Undefined if the task has not done
   * its work.
   */
  readonly outcome: (() => string) | undefined;
  /**
   * Set if that outcome is only a failure that replaces the real one. Duplicates then run instead, unless they are
   * older.
   */
  readonly isUnshared?: boolean;
  /**
   * Set if only a member of a chord in the primary's replacement has ended, without an outcome. The other members may
   * still run.
   */
  readonly isMember?: boolean;
}
