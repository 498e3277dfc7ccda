import { AttemptFolder } from '../attempts/attempt-folder.ts';
import { ObservedAttempts } from '../attempts/observed-attempts.ts';
import { resultsPlaceOf, type OpenConnection } from '../connections/connection-state.ts';
import type { Job } from './job.ts';

/** The record holds some 20,000 notes. Workers that write more in this time overflow it once, and are then followed. */
const everyMs = 1_000;

/** Folds the record of attempts of each Redis that connections lead to. Of those that share one, the oldest does it. */
export const foldRecords: Job = (deps) => {
  const observed = new ObservedAttempts(deps.reflectors, deps.depths, deps.nowMs);
  const usersByPlace = new Map<string, Set<OpenConnection>>();
  return {
    close: observed.close,
    onConnection: ({ connection, hasEnded }) => {
      const place = resultsPlaceOf(connection);
      const users = usersByPlace.get(place) ?? new Set();
      usersByPlace.set(place, users.add(connection));
      let folder: AttemptFolder | undefined;
      const run = async (): Promise<void> => {
        const [oldest] = users;
        if (oldest !== connection) return;
        folder ??= new AttemptFolder(connection, { ...deps, ...deps.config, observed, newToken: deps.ports.newToken });
        while ((await folder.look([...users])) && !hasEnded());
      };
      const close = (): void => {
        users.delete(connection);
        if (users.size === 0) usersByPlace.delete(place);
      };
      return { everyMs, run, close };
    },
  };
};
