// Background job that requeues the in-flight messages of dead workers, so that other workers run their tasks. It acts
// on pod events, and on readings that show messages held by a worker with no pod and no lease.
import { defined } from '#core/base/defined.ts';
import { refusesLeaseClients } from '#core/connection/redis-clients.ts';
import { keyRulesOf } from '#core/resources/task-queue/key-rules-of.ts';
import type { WorkerEnd } from '#io/brokers/broker.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { isEndedPod, workerContainerOf } from '../../observed/workers/pod-facts.ts';
import { podUidGroup } from '../../observed/reflectors.ts';
import { isWorkerDown, workerEndOf } from '../../observed/diagnoses/worker-exit.ts';
import type { ConnectionWork, Job, JobDeps, JobScope } from '../job.ts';

interface DeadWorker {
  readonly uid: string;
  readonly end: WorkerEnd;
  /** The incarnation of the dead worker, if its pod lives on. Only this incarnation and earlier ones are dead. */
  readonly upTo?: number | undefined;
}

/** How long to wait for an unknown pod to appear, because the watch may not have reported it yet. */
const unknownPodGraceMs = 3_000;
/**
 * How long a worker may outlive its pod. The kubelet lets the containers of a force-deleted pod run for two seconds
 * after it notices the deletion.
 */
const outlivesPodMs = 4_000;
/** Maximum number of pod terminations that are remembered. Fewer pods than this end during a broker outage. */
const maxRememberedEnds = 10_000;

/**
 * A pod is dead when it was deleted, or when its containers have ended for good.
 *
 * Pods may also end while no operator watches. So a pod also counts as dead if it holds messages, the cluster does not
 * know it, and its worker no longer renews its lease. The same applies to a worker whose container waits to be
 * restarted: after a few crashes that takes minutes, and other workers can run its tasks.
 *
 * Arpeggio's own worker requeues what an earlier process of its pod held. A Celery worker cannot, so its messages are
 * requeued here as soon as its container has restarted.
 */
export const requeueLostMessages: Job = (deps, scopesIn) => {
  // How the pods that the cluster no longer lists have ended, oldest first. The broker may have been unreachable at the
  // time.
  const ends = new Map<string, WorkerEnd>();
  const waits = new Set<() => void>();
  const retireWhenSafe = (pod: Pod, dead: DeadWorker, scope: JobScope): void => {
    if (!mayBreakMutex(pod, scope)) return void retire(dead, scope, deps);
    const stop = deps.timers.after(outlivesPodMs, () => {
      waits.delete(stop);
      if (!scope.hasEnded()) void retire(dead, scope, deps);
    });
    waits.add(stop);
  };
  const unsubscribe = deps.reflectors.pods.subscribe(({ object, previous }) => {
    const pod = object ?? previous;
    if (pod?.metadata.uid === undefined || (object !== undefined && !isEndedPod(object))) return;
    const dead = { uid: pod.metadata.uid, end: workerEndOf(pod) };
    const [oldest] = ends.set(dead.uid, dead.end).keys();
    if (ends.size > maxRememberedEnds && oldest !== undefined) ends.delete(oldest);
    // A pod serves one connection of its namespace. Which one is no longer known, so all are tried; there are few.
    for (const scope of scopesIn(pod.metadata.namespace ?? '')) retireWhenSafe(pod, dead, scope);
  });
  const close = (): void => {
    unsubscribe();
    for (const stop of waits) stop();
  };
  return { close, onConnection: (scope) => watchHolders(ends, scope, deps) };
};

function watchHolders(ends: ReadonlyMap<string, WorkerEnd>, scope: JobScope, deps: JobDeps): ConnectionWork {
  // Since when the pod of a worker with claimed messages has been unknown.
  const unknownSinceMs = new Map<string, number>();
  // The lease is the only evidence about a worker whose pod nobody has seen.
  const mayBeRefused = (uid: string, pod: Pod | undefined): boolean =>
    pod === undefined && !ends.has(uid) && refusesLeaseClients(deps.redisServers.get(scope.connection.ref));
  const checkHolder = (incarnation: string, nowMs: number): void => {
    const uid = incarnation.slice(0, incarnation.lastIndexOf('.'));
    const [pod] = deps.reflectors.pods.group(podUidGroup(uid));
    const sinceMs = unknownSinceMs.get(incarnation) ?? nowMs;
    unknownSinceMs.delete(incarnation);
    if (mayWork(pod) || mayBeRefused(uid, pod)) return;
    if (nowMs - sinceMs <= unknownPodGraceMs) return void unknownSinceMs.set(incarnation, sinceMs);
    // If nobody saw how a pod ended, its worker counts as `Died`, because a task may have caused it.
    const end = pod === undefined ? (ends.get(uid) ?? 'Died') : workerEndOf(pod);
    const upTo = pod === undefined || isEndedPod(pod) ? undefined : Number(incarnation.slice(uid.length + 1));
    // A worker that renews its lease is alive even if its pod cannot be seen, for example outside the cluster.
    void scope.attempt({ message: 'the lease of a worker could not be read' }, async () => {
      if (!(await scope.connection.broker.records.hasLease(incarnation))) await retire({ uid, end, upTo }, scope, deps);
    });
  };
  return {
    see: ({ reading }) => {
      // While a broker refuses writes, leases expire. Live workers need a moment afterwards to renew them.
      const taken = (scope.takesWrites() ? reading?.taken : undefined) ?? [];
      const holders = new Set(taken.map(({ podUid, incarnation }) => `${podUid}.${String(incarnation)}`));
      for (const known of unknownSinceMs.keys()) if (!holders.has(known)) unknownSinceMs.delete(known);
      for (const { podUid: uid, incarnation: upTo, isOver } of taken)
        if (isOver === true) void retire({ uid, end: 'Died', upTo }, scope, deps);
      for (const incarnation of holders) checkHolder(incarnation, deps.timers.nowMs());
    },
  };
}

/** Requeues the messages of a dead worker. After a failure, later readings find the remaining messages. */
function retire({ uid, end, upTo }: DeadWorker, { connection, attempt }: JobScope, deps: JobDeps): Promise<void> {
  const message = 'could not requeue the tasks of a terminated worker; trying again';
  return attempt({ key: uid, level: 'warn', message, about: { podUid: uid } }, async () => {
    const moved = await connection.broker.retire(uid, end, upTo);
    const worker = deps.reflectors.pods.group(podUidGroup(uid))[0]?.metadata.name;
    const fields = { ...connection.ref, ...defined({ worker }), podUid: uid, workerEnd: end, messages: moved };
    if (moved > 0) deps.log.info(fields, 'requeued the tasks of a terminated worker');
  });
}

/** Whether the worker of a deleted pod may still be running a task that must not run twice concurrently. */
function mayBreakMutex(pod: Pod, scope: JobScope): boolean {
  const wasRunning = !isEndedPod(pod) && workerContainerOf(pod)?.state?.running !== undefined;
  return wasRunning && scope.queues().some(({ spec }) => keyRulesOf(spec) !== undefined);
}

/** Whether a worker may be running in the pod, as far as the cluster knows. */
function mayWork(pod: Pod | undefined): boolean {
  return pod !== undefined && !isEndedPod(pod) && !isWorkerDown(pod);
}
