// Background job that copies the history of ended runs from Redis to PostgreSQL, and deletes rows that are older than
// the history's maximum age.
import { errorText } from '#core/base/error-text.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';
import { forgetUncopied, readUncopied } from '#io/history/redis/uncopied-runs.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import type { Job, JobDeps, Work } from '../job.ts';

type Postgres = Pick<PostgresHistory, 'prepare' | 'add' | 'dropBefore' | 'close'>;

/** How often ended runs are copied, and how many runs of a connection go into one batch. */
const [COPY_INTERVAL_MS, COPY_BATCH_SIZE] = [5_000, 100];

/** How often old runs are deleted, and how many by one statement, so that each statement is quick. */
const [DROP_INTERVAL_MS, DROP_BATCH_SIZE] = [3_600_000, 1_000];

/**
 * Does nothing unless the chart names a PostgreSQL. While that is unreachable, ended runs wait in Redis, and no run is
 * affected.
 */
export const copyPastRuns: Job = (deps) => {
  const { historyUrl } = deps.config;
  return historyUrl === undefined ? undefined : copyTo(new PostgresHistory(historyUrl, deps.config), deps);
};

/** Copies from one connection at a time, because they share the PostgreSQL. */
export function copyTo(postgres: Postgres, { connections, config, log, nowMs, term }: JobDeps): Work {
  let [isPrepared, isUnavailable, droppedAtMs] = [false, false, 0];
  const run = async (): Promise<void> => {
    try {
      if (!isPrepared) await postgres.prepare();
      isPrepared = true;
      for (const connection of connections.listReady()) await copyFrom(connection, postgres, term);
      if (nowMs() - droppedAtMs > DROP_INTERVAL_MS) {
        // Set before the attempt, so that it also counts if it fails. A slow PostgreSQL would otherwise get the same
        // work again and again.
        droppedAtMs = nowMs();
        await dropOld(postgres, nowMs() - config.history.maxAgeMs, term);
      }
      if (isUnavailable) log.info({}, 'copying the run history to PostgreSQL works again');
      isUnavailable = false;
    } catch (error) {
      if (!isUnavailable)
        log.warn(
          { why: errorText(error) },
          'could not copy the run history to PostgreSQL; the records stay in Redis for now',
        );
      isUnavailable = true;
    }
  };
  return { everyMs: COPY_INTERVAL_MS, runsImmediately: true, run, close: () => postgres.close() };
}

async function dropOld(postgres: Postgres, endedAtMs: number, term: AbortSignal): Promise<void> {
  for (let dropped = DROP_BATCH_SIZE; dropped === DROP_BATCH_SIZE && !term.aborted;)
    dropped = await postgres.dropBefore(endedAtMs, DROP_BATCH_SIZE);
}

async function copyFrom(connection: OpenConnection, postgres: Postgres, term: AbortSignal): Promise<void> {
  const { results: client, settings, namespaceUid = '' } = connection;
  const location = { client, prefix: settings.resultKeyPrefix, namespaceUid };
  try {
    while (!term.aborted && namespaceUid !== '') {
      const { names, runs } = await readUncopied(location, COPY_BATCH_SIZE);
      if (names.length === 0) return;
      await postgres.add(runs);
      await forgetUncopied(location, names);
    }
  } catch (error) {
    // An unreachable Redis is already reported in the conditions of its TaskQueues.
    if (!(error instanceof BrokerUnavailable)) throw error;
  }
}
