// The optional long-term history of ended runs in PostgreSQL. The operator copies runs here from Redis, and the data
// API reads them. One table holds the runs of all namespaces.
import type { Socket } from 'node:net';
import { Pool, type PoolClient, type QueryResultRow } from 'pg';
import { parseDetails, parseSummary } from '#core/runs/history/past-run.ts';
import { scheduleLabel } from '#core/runs/schedules/scheduled-run.ts';
import { watchSilence } from '../../silence-watch.ts';
import { summaryTextOf, type HistoryStore, type PastRunKey, type RunHint } from '../history-store.ts';
import { connectionStringOf, readMountedUrl, type SecretFiles } from './mounted-secret.ts';

export interface ArchivedRunKey extends PastRunKey {
  readonly namespaceUid: string;
}

/** A run as it is copied to PostgreSQL. Summary and details are JSON text. */
export interface CopiedRun extends ArchivedRunKey {
  readonly summary: string;
  readonly details: string;
}

/**
 * The indexes of runs by template and by schedule. They are on expressions, so that the table keeps the columns that
 * every format has. Records of formats up to 8 have the schedule only as a label.
 */
const sourceIndexes = [
  { name: 'arpeggio_past_runs_template', keys: 'template' },
  { name: 'arpeggio_past_runs_schedule', keys: `schedule|${scheduleLabel}` },
].map(({ name, keys }) => {
  const source = `left(substring(summary FROM '"(?:${keys})":"([^"]*)"'), 253)`;
  const columns = `(namespace_uid, (${source}), ended_at_ms DESC, uid DESC) WHERE ${source} IS NOT NULL`;
  return { name, source, definition: `${name} ON arpeggio_past_runs ${columns}` };
});

/** Summary and details are `text`, because `jsonb` rejects some characters that tasks may put into an error message. */
const createTable = `
CREATE TABLE IF NOT EXISTS arpeggio_past_runs (
  namespace_uid text COLLATE "C" NOT NULL,
  uid text COLLATE "C" NOT NULL,
  ended_at_ms bigint NOT NULL,
  workflow text NOT NULL,
  state text NOT NULL,
  summary text NOT NULL,
  details text NOT NULL,
  PRIMARY KEY (namespace_uid, uid)
);
CREATE INDEX IF NOT EXISTS arpeggio_past_runs_ended ON arpeggio_past_runs (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX IF NOT EXISTS arpeggio_past_runs_workflow
  ON arpeggio_past_runs (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
CREATE INDEX IF NOT EXISTS arpeggio_past_runs_age ON arpeggio_past_runs (ended_at_ms);
${sourceIndexes.map(({ definition }) => `CREATE INDEX IF NOT EXISTS ${definition}`).join(';\n')}`;

const selectIndexState = `
SELECT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass($1) AND indisvalid) AS is_valid,
  EXISTS (SELECT FROM pg_stat_progress_create_index WHERE relid = to_regclass('arpeggio_past_runs')) AS is_building`;

/** A row with an empty summary is the tombstone of a deleted run, and has the time of the deletion as its end. */
const insertRuns = `
INSERT INTO arpeggio_past_runs (namespace_uid, uid, ended_at_ms, workflow, state, summary, details)
SELECT * FROM unnest($1::text[], $2::text[], $3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[])
ON CONFLICT (namespace_uid, uid) DO UPDATE SET ended_at_ms = excluded.ended_at_ms, workflow = excluded.workflow,
  state = excluded.state, summary = excluded.summary, details = excluded.details
  WHERE arpeggio_past_runs.summary <> '' OR arpeggio_past_runs.ended_at_ms < excluded.ended_at_ms`;

const selectPage = (condition: string): string => `
SELECT uid, ended_at_ms, summary FROM arpeggio_past_runs
WHERE namespace_uid = $1 AND (ended_at_ms, uid) < ($2::bigint, $3::text COLLATE "C")
  AND summary <> '' AND strpos(summary, $5) > 0 ${condition}
ORDER BY ended_at_ms DESC, uid DESC LIMIT $4`;

const selectPageOfSource = `
${sourceIndexes.map(({ source }) => `(${selectPage(`AND ${source} = $6`)})`).join(' UNION ')}
ORDER BY ended_at_ms DESC, uid DESC LIMIT $4`;

const selectMissing = `
SELECT position FROM unnest($1::text[], $2::text[], $3::bigint[])
  WITH ORDINALITY AS given (namespace_uid, uid, ended_at_ms, position)
WHERE NOT EXISTS (SELECT FROM arpeggio_past_runs AS stored WHERE stored.namespace_uid = given.namespace_uid
  AND stored.uid = given.uid AND stored.ended_at_ms >= given.ended_at_ms)`;

const deleteOld = `
DELETE FROM arpeggio_past_runs WHERE ctid = ANY (ARRAY(
  SELECT ctid FROM arpeggio_past_runs WHERE ended_at_ms < $1 ORDER BY ended_at_ms LIMIT $2))`;

/** PostgreSQL's error code for a table that does not exist. */
const undefinedTable = '42P01';

/** The latest time that the column can hold. */
const endOfTime = '9223372036854775807';

const SILENCE_TIMEOUT_MS = 20_000;

/** Stores ended runs in PostgreSQL. Its methods reject with the errors of the PostgreSQL client. */
export class PostgresHistory {
  readonly #files: SecretFiles;
  /** The URL that the Secret had last. */
  #url: string;
  #open: { readonly connectionString: string; readonly pool: Pool } | undefined;
  #isClosed = false;

  /**
   * `url`: `postgres://user:password@host/database?sslmode=verify-full`. Connects on first use. An invalid URL makes
   * each method reject rather than the constructor throw, because a changed password must not keep Workflows from
   * running.
   */
  constructor(url: string, files: SecretFiles = {}) {
    this.#url = url;
    this.#files = files;
  }

  /** Creates the table unless it exists. An account without the right to create tables can use an existing one. */
  async prepare(): Promise<void> {
    const [found] = await this.#rows<{ name: string | null }>(`SELECT to_regclass('arpeggio_past_runs')::text AS name`);
    if (found?.name == null) await this.#openPool.query(createTable);
  }

  /**
   * Adds the indexes that a table of an older format lacks, without blocking writes. If that takes long, this rejects
   * while PostgreSQL continues, and a later call adds the rest.
   */
  async addIndexes(): Promise<void> {
    for (const { name, definition } of sourceIndexes) {
      const [state] = await this.#rows<{ is_valid: boolean; is_building: boolean }>(selectIndexState, [name]);
      if (state?.is_valid !== false || state.is_building) continue;
      // An interrupted build leaves an invalid index.
      await this.#openPool.query(`DROP INDEX CONCURRENTLY IF EXISTS ${name}`);
      await this.#openPool.query(`CREATE INDEX CONCURRENTLY ${definition}`);
    }
  }

  /** Inserts or replaces runs. No run may occur twice in one call. */
  async add(runs: readonly CopiedRun[]): Promise<void> {
    if (runs.length === 0) return;
    const named = runs.map(({ summary }) => parseSummary(summary));
    await this.#openPool.query(insertRuns, [
      runs.map(({ namespaceUid }) => namespaceUid),
      runs.map(({ uid }) => uid),
      runs.map(({ endedAtMs }) => endedAtMs),
      named.map((summary) => withoutNul(summary?.workflow)),
      named.map((summary) => withoutNul(summary?.state)),
      runs.map(({ summary }) => summary),
      runs.map(({ details }) => details),
    ]);
  }

  /** Returns those of the runs that are not stored, or only with an earlier end. */
  async selectMissing<Run extends ArchivedRunKey>(runs: readonly Run[]): Promise<readonly Run[]> {
    if (runs.length === 0) return [];
    const { rows } = await this.#openPool.query<{ position: string }>(selectMissing, [
      runs.map(({ namespaceUid }) => namespaceUid),
      runs.map(({ uid }) => uid),
      runs.map(({ endedAtMs }) => endedAtMs),
    ]);
    return rows.flatMap(({ position }) => runs[Number(position) - 1] ?? []);
  }

  /** Deletes at most `limit` of the runs that ended before this time, the oldest first. Returns how many. */
  async dropBefore(endedAtMs: number, limit: number): Promise<number> {
    return (await this.#openPool.query(deleteOld, [endedAtMs, limit])).rowCount ?? 0;
  }

  /** The history of one namespace. Empty if no operator has created the table yet. */
  of(namespaceUid: string): HistoryStore {
    return {
      pageAfter: async (last, limit, hint = {}) => {
        const before = [last === undefined ? endOfTime : last.endedAtMs, last?.uid ?? ''];
        const [text, ...named] = pageQueryOf(hint);
        const values = [namespaceUid, ...before, limit, summaryTextOf(hint), ...named];
        const rows = await this.#rows<{ uid: string; ended_at_ms: string; summary: string }>(text, values);
        return rows.flatMap(({ uid, ended_at_ms: ended, summary: text }) => {
          const summary = parseSummary(text);
          return summary === undefined ? [] : [{ uid, endedAtMs: Number(ended), summary }];
        });
      },
      details: async (uid) => {
        const text = 'SELECT details FROM arpeggio_past_runs WHERE namespace_uid = $1 AND uid = $2';
        const [found] = await this.#rows<{ details: string }>(text, [namespaceUid, uid]);
        return parseDetails(found?.details ?? '');
      },
      remove: async (uid, deletedAtMs) => {
        await this.#rows(insertRuns, [[namespaceUid], [uid], [deletedAtMs], [''], [''], [''], ['']]);
      },
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#open?.pool.end();
  }

  /** A busy connection is never closed for being idle, so a change of the Secret replaces the whole pool. */
  get #openPool(): Pool {
    if (this.#isClosed) throw new Error('the client of PostgreSQL is closed');
    this.#url = readMountedUrl(this.#files) ?? this.#url;
    const connectionString = connectionStringOf(this.#url, this.#files);
    if (this.#open?.connectionString === connectionString) return this.#open.pool;
    void this.#open?.pool.end();
    const limits = { max: 4, connectionTimeoutMillis: 10_000, idleTimeoutMillis: 30_000 };
    const pool = new Pool({ connectionString, application_name: 'arpeggio', ...limits });
    pool.on('connect', closeOnSilence);
    // The pool replaces an idle connection that breaks. Without a listener, the error would crash the process.
    pool.on('error', () => undefined);
    this.#open = { connectionString, pool };
    return pool;
  }

  async #rows<Row extends QueryResultRow>(text: string, values: readonly unknown[] = []): Promise<readonly Row[]> {
    try {
      return (await this.#openPool.query<Row>(text, [...values])).rows;
    } catch (error) {
      if ((error as { readonly code?: string }).code === undefinedTable) return [];
      throw error;
    }
  }
}

/** The statement that reads a page, and the value of its sixth parameter if it has one. */
function pageQueryOf({ workflow, source }: RunHint): readonly [string, ...string[]] {
  if (workflow !== undefined) return [selectPage('AND workflow = $6'), workflow];
  return source === undefined ? [selectPage('')] : [selectPageOfSource, source];
}

/** Replaces `query_timeout`, which limits a query's total time. The pending query rejects. */
function closeOnSilence(client: PoolClient): void {
  const internals = client as unknown as { readonly readyForQuery: boolean; readonly connection: { stream: Socket } };
  const { stream } = internals.connection;
  // A connection that is being closed waits for the server too.
  const progress = (): number | undefined =>
    internals.readyForQuery && !stream.writableEnded ? undefined : stream.bytesRead;
  const fail = (): unknown => stream.destroy(new Error(`PostgreSQL sent no reply for ${SILENCE_TIMEOUT_MS / 1_000} s`));
  stream.once('close', watchSilence({ timeoutMs: SILENCE_TIMEOUT_MS, progress, socket: () => stream }, fail));
}

/** PostgreSQL rejects the NUL character. */
function withoutNul(text: unknown): string {
  return typeof text === 'string' ? text.replaceAll('\0', '') : '';
}
