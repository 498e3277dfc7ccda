// Background job that copies the history of ended runs from Redis to the archive in PostgreSQL, and deletes rows that
// are older than the history's maximum age. Besides the runs that have just ended, it copies all that the archive
// lacks, so a new, emptied or restored database gets what Redis still has.
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { encodePastRunPart } from '#core/runs/history/past-run.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { costSettlesWithinMs } from '#io/cost/with-costs.ts';
import { PostgresHistory, type ArchivedRunKey } from '#io/history/postgres/postgres-history.ts';
import { uncopiedName } from '#io/history/redis/history-keys.ts';
import { readRunKeys, trimPastRuns, type HistoryLocation, type NewPastRun } from '#io/history/redis/redis-history.ts';
import { forgetUncopied, parseUncopiedName, readCopyBacklog, readUncopied } from '#io/history/redis/uncopied-runs.ts';
import type { CopyBacklog } from '#io/history/redis/uncopied-runs.ts';
import { resultsLocationOf, type OpenConnection } from '../../connections/connection-state.ts';
import type { ArchiveReading } from '../../reporting/history/history-monitor.ts';
import type { Job, JobDeps, Work } from '../job.ts';

type Postgres = Pick<PostgresHistory, 'prepare' | 'addIndexes' | 'add' | 'selectMissing' | 'dropBefore' | 'close'>;

const COPY_INTERVAL_MS = 5_000;
/** The interval while runs wait, so that the backlog of a busy namespace stays short. */
const BUSY_INTERVAL_MS = 1_000;
const COPY_BATCH_SIZE = 100;

/** How often all runs of a Redis are looked up in the archive, in case single rows have disappeared. */
const COMPARE_INTERVAL_MS = 600_000;

/** How long the size of a backlog is remembered while its Redis is away. */
const BACKLOG_MEMORY_MS = 86_400_000;

/** How often old runs are deleted, and how many by one statement, so that each statement is quick. */
const DROP_INTERVAL_MS = 3_600_000;
const DROP_BATCH_SIZE = 1_000;

/**
 * Does nothing unless the chart names a PostgreSQL. While that is unreachable, ended runs wait in Redis, and no run is
 * affected.
 */
export const copyPastRuns: Job = (deps) => {
  const { historyUrl } = deps.config;
  return historyUrl === undefined ? undefined : copyTo(new PostgresHistory(historyUrl, deps.config), deps);
};

export function copyTo(postgres: Postgres, deps: JobDeps): Work {
  const archiver = new Archiver(postgres, deps);
  return { everyMs: COPY_INTERVAL_MS, runsImmediately: true, run: () => archiver.run(), close: () => postgres.close() };
}

/** How far the archive is known to have the runs of one connection. */
interface Progress {
  readonly comparedAtMs: number;
  /** The run that was copied last. If the archive no longer has it, it may lack any other. */
  latest: ArchivedRunKey | undefined;
}

/** The backlog that a pass left in a store. All connections to that store share the object. */
interface SeenBacklog {
  /** Set to 0 when the next pass has compared it. */
  waiting: number;
  readonly lost: number;
  readonly atMs: number;
}

class Archiver {
  readonly #postgres: Postgres;
  readonly #deps: JobDeps;
  readonly #progress = new WeakMap<OpenConnection, Progress>();
  /** By the name of each connection, because a Redis that restarts counts as another store. */
  readonly #backlogs = new Map<string, SeenBacklog>();
  #loggedProblem: string | undefined;
  #droppedAtMs = 0;

  constructor(postgres: Postgres, deps: JobDeps) {
    this.#postgres = postgres;
    this.#deps = deps;
  }

  /** Copies from one connection at a time, because they share the PostgreSQL. Returns the delay of the next pass. */
  async run(): Promise<number> {
    const { connections, history, nowMs } = this.#deps;
    for (const [key, { atMs }] of this.#backlogs) if (nowMs() - atMs > BACKLOG_MEMORY_MS) this.#backlogs.delete(key);
    const ready = connections.listReady().filter(({ namespaceUid = '' }) => namespaceUid !== '');
    // Two connections of a namespace may refer to the same store.
    const byStore = Map.groupBy(ready, storeKeyOf);
    const stores = [...byStore.values()].flatMap((same) => same.at(-1) ?? []);
    const problem = await this.#checkArchive(stores).then(() => undefined, postgresProblemOf);
    const readings = new Map<string, ArchiveReading>();
    for (const connection of stores) {
      const { namespace } = connection.ref;
      const keys = (byStore.get(storeKeyOf(connection)) ?? []).map(backlogKeyOf);
      readings.set(namespace, sumOf(await this.#serve(connection, keys, problem), readings.get(namespace)));
    }
    history.monitor.recordArchive(readings);
    const firstProblem = problem ?? [...readings.values()].find((each) => each.problem !== undefined)?.problem;
    this.#logChange(firstProblem);
    if (problem === undefined) {
      await history.unwritten.flush((namespace, runs) => this.#addUnwritten(namespace, runs));
      await this.#maintainTable();
    }
    const isBusy = firstProblem === undefined && [...readings.values()].some(({ waiting }) => waiting > 0);
    return isBusy ? BUSY_INTERVAL_MS : COPY_INTERVAL_MS;
  }

  /** Creates the table if it is missing, and forgets the progress of connections whose latest run has disappeared. */
  async #checkArchive(stores: readonly OpenConnection[]): Promise<void> {
    await this.#postgres.prepare();
    const latest = stores.flatMap((connection) => {
      const run = this.#progress.get(connection)?.latest;
      return run === undefined ? [] : [{ ...run, connection }];
    });
    for (const { connection } of await this.#postgres.selectMissing(latest)) this.#progress.delete(connection);
  }

  /** A row that PostgreSQL rejects stops only the runs of its own connection. */
  async #serve(
    connection: OpenConnection,
    backlogKeys: readonly string[],
    archiveProblem: string | undefined,
  ): Promise<ArchiveReading> {
    const { results: client, settings, namespaceUid = '', ref } = connection;
    const location = { client, prefix: settings.resultKeyPrefix, namespaceUid };
    const { history, nowMs } = this.#deps;
    let problem = archiveProblem;
    try {
      const before = await readCopyBacklog(location);
      this.#countVanished(ref.namespace, backlogKeys, before);
      problem ??= await this.#copy(connection, location, before.names).then(() => undefined, postgresProblemOf);
      if (before.names.length === 0) return { waiting: 0, lost: before.lost, problem };
      // Also keeps the keys from expiring, which would lose the waiting runs without counting them.
      const dropped = await trimPastRuns(location, history.limitsOf(ref.namespace), nowMs());
      history.monitor.recordDropped(ref.namespace, dropped);
      const { names, lost } = await readCopyBacklog(location);
      const seen = { waiting: names.length, lost, atMs: nowMs() };
      for (const key of backlogKeys) this.#backlogs.set(key, seen);
      return { waiting: names.length, lost, problem };
    } catch (error) {
      // An unreachable Redis is already reported in the conditions of its TaskQueues.
      if (!(error instanceof BrokerUnavailable)) throw error;
      return { waiting: 0, lost: 0, problem };
    }
  }

  /**
   * Between two passes a backlog shrinks only by the runs that Redis counts as lost, unless Redis has lost its data.
   * Runs that have ended since the last pass are not known, so the count is a lower bound.
   */
  #countVanished(namespace: string, keys: readonly string[], { names, lost }: CopyBacklog): void {
    const last = keys.flatMap((key) => this.#backlogs.get(key) ?? []).find(({ waiting }) => waiting > 0);
    if (last === undefined) return;
    const counted = lost < last.lost ? lost : lost - last.lost;
    const vanished = last.waiting - names.length - counted;
    last.waiting = 0;
    if (vanished > 0) this.#deps.history.monitor.recordVanished(namespace, vanished);
  }

  /** The oldest runs go first, because Redis drops those first. */
  async #copy(connection: OpenConnection, location: HistoryLocation, backlog: readonly string[]): Promise<void> {
    const { nowMs, term } = this.#deps;
    const known = this.#progress.get(connection);
    const isDue = known === undefined || nowMs() - known.comparedAtMs > COMPARE_INTERVAL_MS;
    const { progress, missing } = isDue ? await this.#compare(location) : { progress: known, missing: [] };
    const waiting = new Set(backlog);
    const due = [...new Set([...backlog, ...missing])]
      .map((name) => ({ name, endedAtMs: parseUncopiedName(name)?.endedAtMs ?? 0 }))
      // A run that has just ended stays in the backlog until its cost is final.
      .filter(({ name, endedAtMs }) => !waiting.has(name) || Math.abs(nowMs() - endedAtMs) >= costSettlesWithinMs)
      .sort((one, other) => one.endedAtMs - other.endedAtMs)
      .map(({ name }) => name);
    for (const names of chunksOf(due, COPY_BATCH_SIZE)) {
      if (term.aborted) return;
      const runs = await readUncopied(location, names);
      await this.#postgres.add(runs);
      await forgetUncopied(location, names);
      const { namespaceUid } = location;
      const last = runs.at(-1);
      if (last !== undefined) progress.latest = { namespaceUid, uid: last.uid, endedAtMs: last.endedAtMs };
    }
    this.#progress.set(connection, progress);
  }

  /** Finds the runs that Redis has and the archive lacks, apart from those that are too old for the archive. */
  async #compare(location: HistoryLocation): Promise<{ progress: Progress; missing: readonly string[] }> {
    const { nowMs, config } = this.#deps;
    const oldestMs = nowMs() - config.history.maxAgeMs;
    const runs = (await readRunKeys(location))
      .filter((run) => run.endedAtMs >= oldestMs && parseUncopiedName(uncopiedName(run)) !== undefined)
      .map((run) => ({ ...run, namespaceUid: location.namespaceUid }));
    const missing = new Set(await this.#postgres.selectMissing(runs));
    const progress = { comparedAtMs: nowMs(), latest: runs.find((run) => !missing.has(run)) };
    return { progress, missing: [...missing].map(uncopiedName) };
  }

  async #addUnwritten(namespace: string, runs: readonly NewPastRun[]): Promise<void> {
    const namespaceUid = await this.#deps.history.namespaceUidOf(namespace);
    if (namespaceUid === '') return;
    const kept = runs
      .filter((run) => run.keepsRecord)
      .map(({ summary }) => ({ namespaceUid, uid: summary.uid, endedAtMs: 0 }));
    const missing = new Set((await this.#postgres.selectMissing(kept)).map(({ uid }) => uid));
    const added = runs.filter(({ summary, keepsRecord }) => keepsRecord !== true || missing.has(summary.uid));
    const rows = added.map(({ summary, details, endedAtMs }) => ({
      namespaceUid,
      uid: summary.uid,
      endedAtMs,
      summary: encodePastRunPart(summary),
      details: encodePastRunPart(details),
    }));
    await this.#postgres.add(rows);
  }

  async #maintainTable(): Promise<void> {
    const { nowMs, config, term, log } = this.#deps;
    if (nowMs() - this.#droppedAtMs <= DROP_INTERVAL_MS) return;
    // Set before the attempt, so that it also counts if it fails. A slow PostgreSQL would otherwise get the same work
    // again and again.
    this.#droppedAtMs = nowMs();
    try {
      for (let dropped = DROP_BATCH_SIZE; dropped === DROP_BATCH_SIZE && !term.aborted;)
        dropped = await this.#postgres.dropBefore(nowMs() - config.history.maxAgeMs, DROP_BATCH_SIZE);
    } catch (error) {
      log.warn({ why: errorText(error) }, 'could not delete old runs from PostgreSQL; trying again in an hour');
    }
    // Copying must not wait for the index of a large table.
    this.#postgres.addIndexes().catch((error: unknown) => {
      const message =
        'PostgreSQL has not finished indexing past runs by template and schedule; trying again in an hour';
      log.warn({ why: errorText(error) }, message);
    });
  }

  #logChange(problem: string | undefined): void {
    const { log } = this.#deps;
    if (problem === this.#loggedProblem) return;
    this.#loggedProblem = problem;
    if (problem === undefined) log.info({}, 'copying the run history to PostgreSQL works again');
    else log.warn({ why: problem }, 'could not copy the run history to PostgreSQL; the records stay in Redis for now');
  }
}

function storeKeyOf(connection: OpenConnection): string {
  return connection.ref.namespace + resultsLocationOf(connection);
}

function backlogKeyOf({ namespaceUid = '', ref }: OpenConnection): string {
  return `${namespaceUid} ${ref.name}`;
}

function postgresProblemOf(error: unknown): string {
  if (error instanceof BrokerUnavailable) throw error;
  // The error has no message of its own if all addresses of a host refuse the connection.
  return errorText(error instanceof AggregateError ? error.errors[0] : error);
}

function sumOf(one: ArchiveReading, other: ArchiveReading | undefined): ArchiveReading {
  if (other === undefined) return one;
  return { waiting: one.waiting + other.waiting, lost: one.lost + other.lost, problem: one.problem ?? other.problem };
}
