// Applies `records.maxAge` to the records that workers write: logs, and the names of recent runs. The operator trims attempts,
// costs and past runs as it writes them.
import { TaskLogStore } from '#io/logs/log-store.ts';
import { forgetRunNames } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { tombstoneSeconds } from '#io/runs/run-keys.ts';
import { runOwnerOf } from '../../engine/registry/retention-on-redis.ts';
import type { Job } from '../job.ts';

export const trimRecords: Job = ({ config: { recordsMaxAgeMs: maxAgeMs }, nowMs }) => {
  if (maxAgeMs === undefined) return undefined;
  return {
    onConnection: ({ connection }) => {
      const { ref, results: client, settings } = connection;
      const prefix = settings.resultKeyPrefix;
      const location = { client, prefix, namespaceUid: runOwnerOf(connection), connection: ref.name };
      return {
        everyMs: 15_000,
        failure: { message: 'records older than records.maxAge could not be deleted; trying again' },
        run: async () => {
          await new TaskLogStore(client, prefix, ref.namespace).deleteOlderThan(maxAgeMs);
          await forgetRunNames(location, nowMs() - Math.max(maxAgeMs, tombstoneSeconds * 1_000));
        },
      };
    },
  };
};
