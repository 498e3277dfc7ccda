// Reads the attempts from which a job is assembled. Jobs have no index in Redis, so that they cost a worker no round
// trip and expire with the task history. A lookup reads the ring buffers instead, which are limited in size.
import { recordOfRunning, type JobRecord } from '#core/tasks/attempts/jobs/job-records.ts';
import type { AttemptStatsStore } from './attempt-stats-store.ts';
import { attemptRings } from './find-attempts.ts';

export interface StoredJobRecords {
  readonly running: readonly JobRecord[];
  readonly dropped: readonly JobRecord[];
  /** The entries of the ring buffers. */
  readonly packed: readonly string[];
  /** The ring buffers have dropped attempts that ended before this time. 0 if they have dropped none. */
  readonly trimmedUntilMs: number;
}

/** Running attempts are read first, so that one which ends meanwhile is not missed. Throws `BrokerUnavailable`. */
export async function readJobRecords(store: AttemptStatsStore): Promise<StoredJobRecords> {
  const workers = [...(await store.read('workers')).values()];
  const packed: string[] = [];
  const running = workers.flatMap(({ at, running: own }) => own.map((attempt) => recordOfRunning(attempt, at)));
  const dropped = await store.dropped.read();
  let { trimmedUntilMs } = dropped;
  for (const ring of attemptRings) {
    for await (const { text } of store.entries(ring, 0, Infinity)) packed.push(text);
    trimmedUntilMs = Math.max(trimmedUntilMs, (await store.trimmedUntilMs(ring)) ?? 0);
  }
  return { running, dropped: dropped.records, packed, trimmedUntilMs };
}
