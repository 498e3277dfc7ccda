// The record in which a worker stores the tail of one attempt's log in Redis, so that it outlives the pod, and the
// limits on such records.
import { jsonIn } from '#core/base/json-fields.ts';

/**
 * How the attempt ended. `Unfinished`: it was still running when the record was saved, and no later record has replaced
 * it.
 */
export const logStates = ['Failed', 'Retried', 'Lost', 'Revoked', 'Requeued', 'Succeeded', 'Unfinished'] as const;

export type LogState = (typeof logStates)[number];

/** The values of `keepLogs` in a WorkerPool. */
export const keepLogsModes = ['Failures', 'All', 'None'] as const;

export type KeepLogsMode = (typeof keepLogsModes)[number];

/**
 * The tail of what one attempt wrote to the log of its pod. Both runtimes store this as JSON (for Python, see
 * `python/arpeggio_launcher/kept_logs/`). A later record with the same id and start time replaces it.
 */
export interface StoredLog {
  readonly id: string;
  readonly task: string;
  readonly retries: number;
  readonly beganAtMs: number;
  readonly savedAtMs: number;
  readonly pod: string;
  readonly pool: string;
  readonly state: LogState;
  /** Whether earlier output was dropped from `text`. */
  readonly isCut: boolean;
  readonly text: string;
}

export const logLimits = {
  attemptBytes: 16 * 1024,
  /** Total size of a namespace's logs in one Redis, including the index. */
  namespaceBytes: 16 * 1024 * 1024,
  ageMs: 7 * 86_400_000,
  /** In a pool without `keepLogs`, a Workflow's successful step keeps its log if it ran for longer. */
  longStepMs: 10_000,
  /** Interval at which the log of a running attempt is saved, if it has grown. */
  saveRunningMs: 2_000,
  sendMs: 250,
  /**
   * Maximum number of logs that a worker buffers while Redis is unavailable. The oldest are dropped, those of failures
   * last.
   */
  waiting: 500,
  inWrite: 50,
} as const;

/** Returns undefined for invalid text, which anybody with access to the Redis may have written. */
export function decodeStoredLog(text: string | null): StoredLog | undefined {
  const log = (jsonIn(text) ?? {}) as Readonly<Record<keyof StoredLog, unknown>>;
  const hasTexts = [log.id, log.task, log.pod, log.pool, log.text].every((each) => typeof each === 'string');
  const hasNumbers = [log.retries, log.beganAtMs, log.savedAtMs].every(
    (each) => Number.isInteger(each) && Number(each) >= 0 && Number(each) < 1e14,
  );
  return hasTexts && hasNumbers && logStates.some((each) => each === log.state) ? (log as StoredLog) : undefined;
}
