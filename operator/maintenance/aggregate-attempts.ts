// Background job that reads the attempt events that workers append to Redis when a task starts or ends, and aggregates
// them into counts, failure groups, costs and the diagnoses of backlogs.
import { AttemptAggregator } from '../reporting/attempts/attempt-aggregator.ts';
import { AttemptClusterFacts } from '../reporting/attempts/attempt-cluster-facts.ts';
import type { QueueDiagnoserDeps } from '../reporting/attempts/queue-diagnoser.ts';
import { resultsLocationOf, type OpenConnection } from '../connections/connection-state.ts';
import type { Job, JobScope } from './job.ts';

/**
 * The Redis list of attempt events holds about 20,000 events. If workers write more within this interval, it overflows
 * once, and the aggregator then keeps up with them.
 */
const everyMs = 1_000;

/**
 * Runs one aggregator for each Redis database and prefix. If several connections share one, the oldest connection runs
 * it.
 */
export const aggregateAttempts: Job = (deps) => {
  const observed = new AttemptClusterFacts(deps.reflectors, deps.depths, deps.nowMs);
  const connectionsByLocation = new Map<string, Set<OpenConnection>>();
  const scopes = new WeakMap<OpenConnection, JobScope>();
  const diagnosing: QueueDiagnoserDeps = {
    ...deps,
    report: (connection, diagnoses) => scopes.get(connection)?.report(deps.queueDiagnoses, diagnoses),
  };
  return {
    close: observed.close,
    onConnection: (scope) => {
      const { connection, hasEnded } = scope;
      scopes.set(connection, scope);
      const location = resultsLocationOf(connection);
      const users = connectionsByLocation.get(location) ?? new Set();
      connectionsByLocation.set(location, users.add(connection));
      let aggregator: AttemptAggregator | undefined;
      const run = async (): Promise<void> => {
        const [oldest] = users;
        if (oldest !== connection) return;
        aggregator ??= new AttemptAggregator(connection, {
          ...deps,
          ...deps.config,
          observed,
          diagnosing,
          newToken: deps.ports.newToken,
        });
        while ((await aggregator.poll([...users])) && !hasEnded());
      };
      const close = (): void => {
        users.delete(connection);
        if (users.size === 0) connectionsByLocation.delete(location);
      };
      return { everyMs, run, close };
    },
  };
};
