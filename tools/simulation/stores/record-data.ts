// The data of the in-memory store of worker-driven runs. `io/worker-driven-runs/redis/records.lua` describes the same
// data in Redis.
import { run48Of } from '#core/base/task-id.ts';
import type { RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { BacklogEntry, StoredRule } from '#io/worker-driven-runs/record-store.ts';

export interface RecordEntry {
  /** Each change replaces it, so a reader may keep it. */
  record: RunRecord;
  pin?: string;
  backlog?: BacklogEntry;
  /** Present once the audit has found that the run has succeeded. */
  finished?: { readonly atMs: number; readonly expiresAtMs: number };
}

export interface RecordData {
  /** By name. */
  readonly entries: Map<string, RecordEntry>;
  /** The short ids (48 bits) of the runs that the engine has taken over. */
  readonly adopted: Set<string>;
  /** The names of the runs that the next poll returns. */
  readonly attention: Set<string>;
  /** By the name of the TaskQueue. */
  readonly rules: Map<string, StoredRule>;
  /** By the name of the TaskQueue. */
  readonly overQuotaUntilMs: Map<string, number>;
  showsResults: boolean;
}

export function emptyRecordData(): RecordData {
  return {
    entries: new Map(),
    adopted: new Set(),
    attention: new Set(),
    rules: new Map(),
    overQuotaUntilMs: new Map(),
    showsResults: false,
  };
}

/** `run` is the name or the short id of a run. */
export function findEntry({ entries }: RecordData, run: string): RecordEntry | undefined {
  return entries.get(run) ?? [...entries.values()].find(({ record }) => run48Of(record.uid) === run);
}

export function removeEntry({ entries, attention }: RecordData, name: string): void {
  entries.delete(name);
  attention.delete(name);
}
