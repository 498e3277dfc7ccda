import { errorText } from '#core/base/error-text.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';
import { forgetUncopied, readUncopied } from '#io/history/redis/uncopied-runs.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import type { Job, JobDeps, Work } from './job.ts';

type Postgres = Pick<PostgresHistory, 'prepare' | 'add' | 'dropBefore' | 'close'>;

/** How often ended runs are copied, and how many of a connection at once. */
const [EVERY_MS, AT_ONCE] = [5_000, 100];

/** How often old runs are dropped, and how many in one statement, so that it takes no longer than a moment. */
const [DROP_EVERY_MS, DROPPED_AT_ONCE] = [3_600_000, 1_000];

/**
 * Copies ended runs from Redis to PostgreSQL, if the chart names one. While PostgreSQL is away, they wait in Redis, and no
 * run notices it.
 */
export const copyPastRuns: Job = (deps) => {
  const { historyUrl } = deps.config;
  return historyUrl === undefined ? undefined : copyTo(new PostgresHistory(historyUrl, deps.config), deps);
};

/** One connection after the other, because they share the PostgreSQL. */
export function copyTo(postgres: Postgres, { connections, config, log, nowMs, term }: JobDeps): Work {
  let [isPrepared, isAway, droppedAtMs] = [false, false, 0];
  const run = async (): Promise<void> => {
    try {
      if (!isPrepared) await postgres.prepare();
      isPrepared = true;
      for (const connection of connections.listReady()) await copyFrom(connection, postgres, term);
      if (nowMs() - droppedAtMs > DROP_EVERY_MS) {
        // Even if it fails: a slow PostgreSQL would otherwise get the same work again and again.
        droppedAtMs = nowMs();
        await dropOld(postgres, nowMs() - config.history.maxAgeMs, term);
      }
      if (isAway) log.info({}, 'PostgreSQL takes past runs again');
      isAway = false;
    } catch (error) {
      if (!isAway) log.warn({ why: errorText(error) }, 'PostgreSQL does not take past runs; they wait in Redis');
      isAway = true;
    }
  };
  return { everyMs: EVERY_MS, startsAtOnce: true, run, close: () => postgres.close() };
}

async function dropOld(postgres: Postgres, endedAtMs: number, term: AbortSignal): Promise<void> {
  for (let dropped = DROPPED_AT_ONCE; dropped === DROPPED_AT_ONCE && !term.aborted;)
    dropped = await postgres.dropBefore(endedAtMs, DROPPED_AT_ONCE);
}

async function copyFrom(connection: OpenConnection, postgres: Postgres, term: AbortSignal): Promise<void> {
  const { results: client, settings, namespaceUid = '' } = connection;
  const place = { client, prefix: settings.resultKeyPrefix, namespaceUid };
  try {
    while (!term.aborted && namespaceUid !== '') {
      const { names, runs } = await readUncopied(place, AT_ONCE);
      if (names.length === 0) return;
      await postgres.add(runs);
      await forgetUncopied(place, names);
    }
  } catch (error) {
    // A Redis that is away says so at its TaskQueues.
    if (!(error instanceof BrokerUnavailable)) throw error;
  }
}
