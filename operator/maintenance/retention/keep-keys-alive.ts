// Keeps the long-lived keys of a connection, its queues and pods from expiring, and warns of dead letters whose TaskQueue is gone.
import { nameOf } from '#io/kube/object.ts';
import { ORPHANED_SECONDS } from '#io/redis/renew-keys.ts';
import { connectionKeyOf } from '../../connections/connection-state.ts';
import { isEndedPod } from '../../observed/workers/pod-facts.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import type { Job } from '../job.ts';

const intervalMs = 3_600_000;
/** One pass serves the TaskQueues that are created or deleted together. */
const gatherMs = 1_000;
const dayMs = 86_400_000;
const expiryWarning =
  'this queue has dead letters but no TaskQueue on this connection, so they will expire unless another ' +
  'connection has the TaskQueue; recreate the TaskQueue to keep, resend or drop them';

export const keepKeysAlive: Job = ({ ports: { renewKeys }, reflectors, log, nowMs }, scopesIn) => {
  if (renewKeys === undefined) return undefined;
  return {
    close: reflectors.taskQueues.subscribe(({ key, object, previous }) => {
      if (object?.metadata.uid !== previous?.metadata.uid)
        for (const scope of scopesIn(nameOf(key).namespace)) scope.runWithin(gatherMs);
    }),
    onConnection: ({ connection: { ref, settings, brokerClient, results }, queues }) => {
      const clients = {
        broker: { client: brokerClient, prefix: settings.keyPrefix },
        results: { client: results, prefix: settings.resultKeyPrefix },
      };
      let warnedAtMs = new Map<string, number>();
      const run = async (): Promise<number> => {
        const pods = reflectors.pods
          .list()
          .filter((pod) => pod.metadata.namespace === ref.namespace && !isEndedPod(pod));
        const owned = { queues: queues().map(wireNameOf), podUids: pods.flatMap(({ metadata }) => metadata.uid ?? []) };
        const orphans = await renewKeys({ ...clients, ...owned, scope: connectionKeyOf(ref) });
        // The first warning comes at once, because a connection closes after its last TaskQueue. It is not repeated if
        // another connection to the same Redis has the TaskQueue, and so keeps renewing it.
        const due = orphans.filter(({ queue, absentSeconds }) => {
          const lastMs = warnedAtMs.get(queue);
          return lastMs === undefined || (nowMs() - lastMs >= dayMs && absentSeconds * 1_000 > 2 * intervalMs);
        });
        warnedAtMs = new Map([...warnedAtMs].filter(([name]) => orphans.some(({ queue }) => queue === name)));
        for (const { queue, count, absentSeconds } of due) {
          warnedAtMs.set(queue, nowMs());
          const expiresAt = new Date(nowMs() + (ORPHANED_SECONDS - absentSeconds) * 1_000).toISOString();
          log.warn({ ...ref, queue, count, expiresAt }, expiryWarning);
        }
        return intervalMs;
      };
      // `everyMs` only follows a pass that has failed.
      return {
        run,
        runsImmediately: true,
        everyMs: 60_000,
        failure: { message: 'the expiry of Redis keys could not be renewed; trying again' },
      };
    },
  };
};
