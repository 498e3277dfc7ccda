/** The lines of a queue with `perKey` or `unique`, after they were tended. */
export interface LinesReading {
  /** The messages that have left the lists of the queue, and that no worker has: merged ones too. */
  readonly parked: number;
  /** The messages that are still in the lists. */
  readonly unsorted: number;
  /** How many parked tasks their keys let begin soon. With more than a hundred keys it is an estimate. */
  readonly startable: number;
  /** How many messages were merged since the queue got its rules. */
  readonly merged: number;
  /** How many messages a rule with a `key` has read since the rules last changed. Absent if none. */
  readonly keyed?: number;
  /** How many of those lacked that key. Absent if none. */
  readonly missingKey?: number;
  /** By task: how many equal calls have stayed separate since its last merge, because this header differed. */
  readonly separatedByHeader?: Readonly<Record<string, { readonly header: string; readonly calls: number }>>;
  /** Whether more messages can be sorted or returned at once. */
  readonly hasWorkLeft: boolean;
  /** Whether more messages may come from RabbitMQ. */
  readonly hasRoom: boolean;
  /** When a rate or a debounce ends next. Absent if nothing waits for one. */
  readonly nextInMs?: number;
}

/** What a worker has to do for a unique call that has run for a while. */
export interface SurvivorPoll {
  /**
   * - `Running`: a worker has the survivor's message.
   * - `Away`: it waits for a retry, or is replaced.
   * - `Revoked`: it was revoked for all callers, and its tasks have to be terminated.
   */
  readonly status: 'Running' | 'Away' | 'Revoked' | 'Ended';
  /** One page of the merged calls that should see the survivor's state. */
  readonly merged?: readonly string[];
  /** When the survivor last called `self.replace`, in milliseconds. */
  readonly replacedAt?: number;
}

/** Methods throw `BrokerUnavailable` and nothing else. */
export interface RunningSurvivors {
  /** `isActive`: this worker has run a task of the call since its last poll. */
  pollSurvivor(call: Pick<SurvivorEnd, 'header' | 'id'>, isActive: boolean): Promise<SurvivorPoll>;
  /** Revokes the parked calls that are equal to this one. Returns the ids that remain to be revoked with `terminate`. */
  revokeUnique(id: string): Promise<readonly string[]>;
}

/** A task with the header `uniqueHeader` has ended for good. */
export interface SurvivorEnd {
  /** The value of that header. */
  readonly header: string;
  readonly id: string;
  /** Makes the text of a `MergedOutcome`, if somebody waits for it. Undefined if the task has not done its work. */
  readonly outcome: (() => string) | undefined;
  /** That outcome is only a failure in place of the real one. Merged calls run instead, unless they are older. */
  readonly isUnshared?: boolean;
  /** Only a member of a chord in its replacement has ended, without an outcome. The other members may still run. */
  readonly isMember?: boolean;
}
