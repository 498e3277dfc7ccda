// Decides what happened to a task whose message has disappeared from the broker without a result: it was lost with its
// worker, it ended without storing a result, or an unresponsive worker may still be running it.

/** The last worker known to have held a message. */
export interface MessageHolder {
  readonly nodename: string;
  /** When it held the message. Another process may have the same nodename later. */
  readonly atMs: number;
}

/** A message that is in no queue, is not in flight, and is held by no worker that replied. */
export interface UnheldMessage {
  readonly holder: MessageHolder | undefined;
  /**
   * The latest time at which the task was certainly not started: when its run began, it was sent, or it was seen
   * waiting.
   */
  readonly notStartedAtMs: number;
  /** Whether an earlier attempt of the task was lost. */
  readonly wasLost: boolean;
}

/** All workers of the broker. The list is complete, because all of them have replied. */
export interface WorkerCensus {
  /** When their processes started, by nodename. */
  readonly startedAtMs: ReadonlyMap<string, number>;
  /**
   * Workers that sent a shutdown notice, and when. They finish their running tasks, but no longer reply to requests.
   */
  readonly leftAtMs: ReadonlyMap<string, number>;
  /**
   * Shutdown notices from before this time may have been missed, so their senders may still be running tasks. Undefined
   * when no such worker can remain.
   */
  readonly noticesMissedUntilMs: number | undefined;
  /** Since when the set of worker processes has been unchanged. */
  readonly sameSinceMs: number;
}

/**
 * What happened to a missing message.
 *
 * `Lost`: its holder is dead, or nobody knows who held it. The task may run again.
 *
 * `NoResult`: its holder is alive, no longer has it, and stored nothing. The same applies to an unknown holder if an
 * earlier attempt was lost too, and all workers that could have held the message are alive.
 *
 * `Unknown`: a worker that does not reply may still have it.
 */
export type MissingMessageVerdict = 'Unknown' | 'Lost' | 'NoResult';

export function classifyMissingMessage(
  { holder, ...unheld }: UnheldMessage,
  workers: WorkerCensus,
): MissingMessageVerdict {
  if (holder === undefined) return classifyWithoutHolder(unheld, workers);
  const { startedAtMs, leftAtMs, noticesMissedUntilMs = -Infinity } = workers;
  if (leftAtMs.has(holder.nodename)) return 'Unknown';
  const startedMs = startedAtMs.get(holder.nodename);
  if (startedMs === undefined) return holder.atMs < noticesMissedUntilMs ? 'Unknown' : 'Lost';
  // The name alone does not identify a worker: one that was killed and started again has the same name.
  return startedMs <= holder.atMs ? 'NoResult' : 'Lost';
}

/** Without a known holder, a first loss counts as `Lost`, because somebody may have removed the message. */
function classifyWithoutHolder(
  { notStartedAtMs, wasLost }: Omit<UnheldMessage, 'holder'>,
  { leftAtMs, noticesMissedUntilMs = -Infinity, sameSinceMs }: Omit<WorkerCensus, 'startedAtMs'>,
): MissingMessageVerdict {
  const mayHaveIt =
    [...leftAtMs.values()].some((leftMs) => leftMs >= notStartedAtMs) || notStartedAtMs < noticesMissedUntilMs;
  if (mayHaveIt) return 'Unknown';
  return wasLost && sameSinceMs <= notStartedAtMs ? 'NoResult' : 'Lost';
}
