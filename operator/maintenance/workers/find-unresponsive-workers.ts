// Background job that finds workers that hold messages but have stopped renewing their lease, and reports them to the
// controllers. If the worker's node is lost too, the job requeues the messages.
import { decodeTaskId } from '#core/base/task-id.ts';
import { refusesLeaseClients } from '#core/connection/redis-clients.ts';
import type { DepthReading } from '../depths/depth-reading.ts';
import { containerEndsOf } from '../../observed/diagnoses/container-terminations.ts';
import { isNodeLost } from '../../observed/diagnoses/lost-node.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { isEndedPod, stoppedContainerOf } from '../../observed/workers/pod-facts.ts';
import { podUidGroup } from '../../observed/reflectors.ts';
import type { UnresponsiveWorker } from '../../observed/diagnoses/unresponsive-worker.ts';
import { isWorkerDown } from '../../observed/diagnoses/worker-exit.ts';
import type { Job, JobDeps, JobScope } from '../job.ts';

/** A lease expires this long after its last renewal. */
const leaseMs = 10_000;
/**
 * How long a worker must be unresponsive before it is reported. A container that restarts is unresponsive for a moment.
 */
const reportAfterMs = 15_000;
/** How long a worker and its node must both be unresponsive before the messages are requeued. */
const requeueAfterMs = 60_000;
const checkIntervalMs = 5_000;

interface Watch {
  readonly sinceMs: number;
  readonly sinceClockMs: number;
  polledAtMs: number;
  lostSinceMs?: number | undefined;
  shown?: UnresponsiveWorker;
}

/**
 * Kubernetes keeps the pods of a vanished node until somebody deletes the node. This job requeues their messages
 * earlier: when node and worker have both been unresponsive for a minute.
 */
export const findUnresponsiveWorkers: Job = (deps) => ({
  onConnection: (scope) => {
    const { timers, nowMs: clockMs, silent } = deps;
    // Keyed by pod UID.
    const watches = new Map<string, Watch>();
    const report = (): void => {
      const shown = [...watches.values()].flatMap((watch) => watch.shown ?? []);
      scope.report(silent, shown.length === 0 ? undefined : shown);
    };
    const check = (uid: string, pod: Pod, nowMs: number): void => {
      const watch = watches.getOrInsertComputed(uid, () => ({
        sinceMs: nowMs - leaseMs,
        sinceClockMs: clockMs() - leaseMs,
        polledAtMs: -Infinity,
      }));
      if (nowMs - watch.sinceMs < reportAfterMs || nowMs - watch.polledAtMs < checkIntervalMs) return;
      watch.polledAtMs = nowMs;
      const message = 'could not check an unresponsive worker; trying again';
      void scope.attempt({ message, about: podLocationOf(pod) }, async () => {
        if (await examine(pod, watch, scope, deps)) report();
      });
    };
    return {
      see: ({ reading }) => {
        // A worker renews its lease by writing to Redis. While Redis refuses writes, an expired lease proves nothing.
        const pods = unresponsivePodsIn(scope.takesWrites() ? reading : undefined, scope, deps);
        // While it refuses clients, a live worker may be unable to reconnect. A lost node is evidence by itself.
        if (refusesLeaseClients(deps.redisServers.get(scope.connection.ref))) keepOnLostNodes(pods);
        for (const [uid, { shown }] of watches)
          if (!pods.has(uid) && watches.delete(uid) && shown !== undefined) report();
        for (const [uid, pod] of pods) check(uid, pod, timers.nowMs());
      },
    };
  },
});

/**
 * The running pods that hold messages and have no lease, by UID. `requeueLostMessages` handles workers that have ended.
 * Pods of other namespaces that share this Redis are examined through their own connections.
 */
function unresponsivePodsIn(
  reading: DepthReading | undefined,
  { connection }: JobScope,
  { reflectors }: JobDeps,
): Map<string, Pod> {
  const responsive = new Set(reading?.leases.map(({ podUid }) => podUid));
  const pods = new Map<string, Pod>();
  for (const { podUid } of reading?.taken ?? []) {
    const [pod] = responsive.has(podUid) ? [] : reflectors.pods.group(podUidGroup(podUid));
    if (pod?.metadata.namespace === connection.ref.namespace && !isEndedPod(pod) && !isWorkerDown(pod))
      pods.set(podUid, pod);
  }
  return pods;
}

function keepOnLostNodes(pods: Map<string, Pod>): void {
  for (const [uid, pod] of pods) if (!isNodeLost(pod)) pods.delete(uid);
}

/**
 * Requeues the worker's messages if the timeout has passed. Resolves to whether the report about the worker has
 * changed.
 */
async function examine(
  pod: Pod,
  watch: Watch,
  { connection: { broker } }: JobScope,
  { timers, log, canvasRuns }: JobDeps,
): Promise<boolean> {
  const { uid = '' } = pod.metadata;
  const who = podLocationOf(pod);
  const { sinceMs, sinceClockMs } = watch;
  watch.lostSinceMs = isNodeLost(pod) ? (watch.lostSinceMs ?? timers.nowMs()) : undefined;
  const atMs = requeueTimeOf(watch);
  if (atMs !== undefined && atMs <= timers.nowMs()) {
    await broker.records.recordContainerEnds(uid, containerEndsOf(pod, true));
    const messages = await broker.requeueFromUnresponsive(uid);
    log.warn({ ...who, messages }, 'requeued the tasks of a worker whose node was lost');
    return false;
  }
  const taskIds = atMs === undefined && mayBeDrainingNormally(pod) ? [] : await broker.records.heldIds(uid);
  takeOverRuns(taskIds, who.namespace, canvasRuns);
  const before = watch.shown;
  const clockAtMs = atMs === undefined ? undefined : sinceClockMs + atMs - sinceMs;
  watch.shown = {
    pod: who.pod,
    node: who.node,
    sinceMs: sinceClockMs,
    requeueAtMs: clockAtMs,
    taskIds,
    stoppedContainer: stoppedContainerOf(pod),
  };
  return !isSameReport(before, watch.shown);
}

/** The kubelet kills a terminating pod in any case, so its tasks are not reported. */
function mayBeDrainingNormally(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined && stoppedContainerOf(pod) === undefined;
}

/**
 * Moves the affected worker-driven runs to the engine, because such a run has no status that could name the
 * unresponsive worker.
 */
function takeOverRuns(taskIds: readonly string[], namespace: string, canvasRuns: JobDeps['canvasRuns']): void {
  for (const { run48 } of taskIds.flatMap((id) => decodeTaskId(id) ?? [])) canvasRuns.takeOver(run48, namespace);
}

/** When worker and node will both have been unresponsive for long enough. Undefined while the node responds. */
function requeueTimeOf({ sinceMs, lostSinceMs }: Watch): number | undefined {
  return lostSinceMs === undefined ? undefined : Math.max(sinceMs, lostSinceMs) + requeueAfterMs;
}

function isSameReport(before: UnresponsiveWorker | undefined, now: UnresponsiveWorker): boolean {
  return (
    before?.requeueAtMs === now.requeueAtMs &&
    before?.stoppedContainer === now.stoppedContainer &&
    before?.taskIds.join() === now.taskIds.join()
  );
}

function podLocationOf({ metadata: { name, namespace = '' }, spec }: Pod) {
  return { namespace, pod: name, node: spec?.nodeName ?? '' };
}
