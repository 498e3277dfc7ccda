// Background job that completes interrupted drops. When a user drops waiting tasks, the data API removes their messages
// and then stores REVOKED results. If it stops or loses Redis in between, this job stores the results.
import { revokeDropped } from './revoke-dropped.ts';
import { queuesWithOwnResults } from '../../observed/app-result-backend.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import type { Job } from '../job.ts';

/** A drop that is older than this counts as abandoned. The data API needs only a fraction of a second for one. */
const ABANDONED_AFTER_SECONDS = 30;

/** Finishes the abandoned drops of each connection. */
export const finishDrops: Job = ({ reflectors }) => ({
  onConnection: ({ connection, queues }) => ({
    everyMs: 30_000,
    failure: { message: 'the results of dropped tasks could not be stored; trying again' },
    run: async () => {
      for (const drop of await connection.broker.records.unfinishedDrops(ABANDONED_AFTER_SECONDS)) {
        const taskQueue = queues().find((queue) => wireNameOf(queue) === drop.queue);
        const withOwnResults = queuesWithOwnResults(reflectors.workerPools.group(connection.ref.namespace));
        await revokeDropped(drop, { connection, taskQueue, withOwnResults });
      }
    },
  }),
});
