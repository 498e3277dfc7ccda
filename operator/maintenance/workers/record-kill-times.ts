// Background job that tells the workers of terminating pods when Kubernetes will kill them. A worker knows only its
// pool's `drainTimeout`, and whoever evicts or deletes a pod may give it less time.
import { keyOf } from '#io/kube/object.ts';
import { isEndedPod } from '../../observed/workers/pod-facts.ts';
import type { Job, JobScope } from '../job.ts';

export const recordKillTimes: Job = ({ reflectors: { pods } }, scopesIn) => {
  // For each connection, the keys of the pods whose kill times may not have been written yet.
  const unwritten = new WeakMap<JobScope, Set<string>>();
  return {
    close: pods.subscribe(({ key, object, previous }) => {
      if (object === undefined || object.metadata.deletionTimestamp === previous?.metadata.deletionTimestamp) return;
      for (const scope of scopesIn(object.metadata.namespace ?? '').filter(canRecord)) {
        unwritten.get(scope)?.add(key);
        scope.runWithin(0);
      }
    }),
    onConnection: (scope) => {
      if (!canRecord(scope)) return undefined;
      const { ref, broker } = scope.connection;
      const keys = new Set(pods.group(ref.namespace).map(keyOf));
      unwritten.set(scope, keys);
      const run = async (): Promise<void> => {
        for (const key of keys) {
          keys.delete(key);
          const pod = pods.get(key);
          if (pod?.metadata.deletionTimestamp === undefined || isEndedPod(pod)) continue;
          const atMs = Date.parse(pod.metadata.deletionTimestamp);
          await broker.records.recordKillTime?.(pod.metadata.uid ?? '', atMs).catch((error: unknown) => {
            keys.add(key);
            throw error;
          });
        }
      };
      const failure = { message: 'could not tell a stopping worker when its pod will be killed; trying again' };
      return { run, runsImmediately: true, failure };
    },
  };
};

function canRecord({ connection }: JobScope): boolean {
  return connection.broker.records.recordKillTime !== undefined;
}
