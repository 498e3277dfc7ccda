import { jsonIn } from '../base/json-fields.ts';

/** `Unfinished`: the attempt still ran when this was saved, and nothing has replaced it since. */
export const logStates = ['Failed', 'Retried', 'Lost', 'Revoked', 'Requeued', 'Succeeded', 'Unfinished'] as const;

export type LogState = (typeof logStates)[number];

/** The values of `keepLogs` in a WorkerPool. */
export const logKeepings = ['Failures', 'All', 'None'] as const;

export type LogKeeping = (typeof logKeepings)[number];

/**
 * The end of what one attempt wrote to the log of its pod. Both runtimes store this as JSON
 * (`python/arpeggio_launcher/kept_logs/` is the other one). A later one with the same id and start replaces it.
 */
export interface KeptLog {
  readonly id: string;
  readonly task: string;
  readonly retries: number;
  readonly beganAtMs: number;
  readonly savedAtMs: number;
  readonly pod: string;
  readonly pool: string;
  readonly state: LogState;
  /** Whether the attempt wrote more before `text`. */
  readonly isCut: boolean;
  readonly text: string;
}

export const logLimits = {
  attemptBytes: 16 * 1024,
  /** In one Redis, with the index. */
  namespaceBytes: 16 * 1024 * 1024,
  ageMs: 7 * 86_400_000,
  /** The log of an attempt that runs is saved so often, if it has grown. */
  saveRunningMs: 2_000,
  sendMs: 250,
  /** So many logs wait in a worker while Redis is away. The oldest are dropped, those of failures last. */
  waiting: 500,
  inWrite: 50,
} as const;

/** Undefined for anything else: whoever owns the Redis may have written it. */
export function decodeKeptLog(text: string | null): KeptLog | undefined {
  const log = (jsonIn(text) ?? {}) as Readonly<Record<keyof KeptLog, unknown>>;
  const hasTexts = [log.id, log.task, log.pod, log.pool, log.text].every((each) => typeof each === 'string');
  const hasNumbers = [log.retries, log.beganAtMs, log.savedAtMs].every(
    (each) => Number.isInteger(each) && Number(each) >= 0 && Number(each) < 1e14,
  );
  return hasTexts && hasNumbers && logStates.some((each) => each === log.state) ? (log as KeptLog) : undefined;
}
