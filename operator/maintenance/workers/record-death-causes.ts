// Background job that copies the reason why a worker's container died, such as an OOM kill, from the pod's status to
// Redis. The worker that finally fails the task reads it there. Only the kubelet knows the reason, and it is lost with
// the pod.
import { TerminationHistory } from '../../observed/diagnoses/termination-history.ts';
import type { Job, JobScope } from '../job.ts';

/** Watches for ended containers, and writes their causes to every connection of the pod's namespace. */
export const recordDeathCauses: Job = (deps, scopesIn) => {
  // For each connection, the UIDs of the pods whose container deaths have not been written yet.
  const unwritten = new WeakMap<JobScope, Set<string>>();
  const ended = new TerminationHistory(deps.reflectors.pods, (podUid, namespace) => {
    for (const scope of scopesIn(namespace)) {
      unwritten.get(scope)?.add(podUid);
      scope.runWithin(0);
    }
  });
  return {
    close: ended.close,
    onConnection: (scope) => {
      const { ref, broker } = scope.connection;
      const pods = new Set(ended.podsIn(ref.namespace).toReversed());
      unwritten.set(scope, pods);
      const run = async (): Promise<void> => {
        for (const podUid of pods) {
          if (scope.hasEnded()) return;
          pods.delete(podUid);
          await broker.records.recordContainerEnds(podUid, ended.of(podUid)).catch((error: unknown) => {
            pods.add(podUid);
            throw error;
          });
        }
      };
      return {
        run,
        runsImmediately: pods.size > 0,
        failure: { message: 'could not record why a worker died; trying again' },
      };
    },
  };
};
