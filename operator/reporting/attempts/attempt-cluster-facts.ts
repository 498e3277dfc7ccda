// Gives the aggregator of attempt events (workers' reports of task starts and ends) the cluster facts that events lack:
// the pool and image of a pod, why its worker died, whether its lease says that it is busy, and how long a task waited
// in its queue. Reads only the operator's caches.
import type { ClusterFacts } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { QueueWaitEstimator } from '#core/tasks/attempts/aggregate/queue-wait-estimator.ts';
import { containerEndAt } from '#core/pools/container-end.ts';
import type { DeathCause } from '#core/pools/death-cause.ts';
import { findMainContainer, poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { connectionKeyOf, type OpenConnection } from '../../connections/connection-state.ts';
import type { DepthChange, Depths } from '../../maintenance/depths/depths.ts';
import type { DepthReading } from '../../maintenance/depths/depth-reading.ts';
import { containerEndsOf } from '../../observed/diagnoses/container-terminations.ts';
import { TerminationHistory } from '../../observed/diagnoses/termination-history.ts';
import { isNodeLost } from '../../observed/diagnoses/lost-node.ts';
import { podUidGroup, type Reflectors } from '../../observed/reflectors.ts';
import { queuesOf, queuesOnWire } from '../../observed/task-queues.ts';
import { releaseOfPod } from '../../observed/releases/release.ts';
import { templateLabel } from '../../observed/workers/worker-pods.ts';

type Observed = Pick<Reflectors, 'pods' | 'taskQueues' | 'deployments'>;

/** What the operator observes of the pods and queues that attempt events name. */
export class AttemptClusterFacts {
  readonly #reflectors: Observed;
  readonly #depths: Pick<Depths, 'get'>;
  /** By connection and by the queue's name in the broker. */
  readonly #waits = new Map<string, Map<string, QueueWaitEstimator>>();
  readonly #ended: TerminationHistory;
  readonly close: () => void;

  constructor(reflectors: Observed, depths: Pick<Depths, 'get' | 'subscribe'>, nowMs: () => number) {
    this.#reflectors = reflectors;
    this.#depths = depths;
    this.#ended = new TerminationHistory(reflectors.pods);
    const stops = [depths.subscribe((change) => this.#onDepthChange(change, nowMs())), this.#ended.close];
    this.close = () => stops.forEach((stop) => stop());
  }

  /** Returns the cause of death of the worker that started in a pod at this time. */
  causeOf(podUid: string, startedAtMs: number): DeathCause | undefined {
    const [pod] = this.#reflectors.pods.group(podUidGroup(podUid));
    const withNode = pod !== undefined && isNodeLost(pod) ? containerEndsOf(pod, true) : [];
    return containerEndAt([...this.#ended.of(podUid), ...withNode], startedAtMs)?.cause;
  }

  podNamed(namespace: string, name: string): ReturnType<ClusterFacts['podNamed']> {
    const pod = this.#reflectors.pods.get(`${namespace}/${name}`);
    if (pod === undefined) return undefined;
    const { uid = '', labels = {} } = pod.metadata;
    const image = findMainContainer(pod.metadata, pod.spec?.containers)?.image ?? '';
    const pool = labels[poolLabel] ?? '';
    const release = releaseOfPod(pod, this.#reflectors.deployments.get(`${namespace}/${pool}`));
    return { uid, pool, revision: labels[templateLabel] ?? '', image, release };
  }

  /** `users` are the connections that share one attempt record. */
  factsOf(namespace: string, users: readonly OpenConnection[]): ClusterFacts {
    const refs = users.map(({ ref }) => ref).filter((ref) => ref.namespace === namespace);
    const known = new Map<string, { readonly name: string; readonly waits: QueueWaitEstimator | undefined }>();
    const queueOf = (wireName: string): { readonly name: string; readonly waits: QueueWaitEstimator | undefined } => {
      let queue = known.get(wireName);
      if (queue !== undefined) return queue;
      const [found] = refs.flatMap((ref) => queuesOnWire(this.#reflectors, ref, wireName));
      const key = connectionKeyOf({ namespace, name: found?.spec.connection ?? '' });
      queue = { name: found?.metadata.name ?? wireName, waits: this.#waits.get(key)?.get(wireName) };
      known.set(wireName, queue);
      return queue;
    };
    return {
      podNamed: (name) => this.podNamed(namespace, name),
      causeOf: (podUid, startedAtMs) => this.causeOf(podUid, startedAtMs),
      taskQueueOf: (wireName) => queueOf(wireName).name,
      estimateWaitMs: (wireName, atMs) => queueOf(wireName).waits?.waitedMs(atMs),
    };
  }

  /** Whether the lease of a pod says that its worker has tasks. Undefined while leases cannot be read. */
  isBusy(users: readonly OpenConnection[], podUid: string): boolean | undefined {
    const readings = users.map(({ ref }) => this.#depths.get(ref));
    if (readings.some((reading) => reading !== undefined && busyPodsIn(reading.leases).has(podUid))) return true;
    return readings.includes(undefined) ? undefined : false;
  }

  holdsMessages(users: readonly OpenConnection[], podUid: string): boolean {
    const taken = users.flatMap(({ ref }) => this.#depths.get(ref)?.taken ?? []);
    return taken.some((each) => each.podUid === podUid && each.count > 0 && each.isOver !== true);
  }

  /** Returns a string that changes when a namespace is recreated: the UID of one of its TaskQueues. */
  namespaceMarkerOf(namespace: string, users: readonly OpenConnection[]): string {
    const own = users.filter(({ ref }) => ref.namespace === namespace);
    return (
      own.flatMap(({ ref }) => queuesOf(this.#reflectors, ref).map(({ metadata }) => metadata.uid)).sort()[0] ?? ''
    );
  }

  #onDepthChange({ ref, reading, queues }: DepthChange, atMs: number): void {
    const key = connectionKeyOf(ref);
    if (reading === undefined) return void this.#waits.delete(key);
    const waits = this.#waits.getOrInsertComputed(key, () => new Map());
    for (const queue of queues) if (!reading.waiting.has(queue)) waits.delete(queue);
    for (const [queue, waiting] of reading.waiting) {
      const known = waits.get(queue);
      // Among many queues, most are empty and stay empty.
      if (known !== undefined && waiting === 0 && !queues.has(queue)) continue;
      const own = known ?? new QueueWaitEstimator();
      waits.set(queue, own);
      feedEstimator(own, queue, reading, atMs);
    }
  }
}

const busyPods = new WeakMap<readonly WorkerLease[], ReadonlySet<string>>();

/**
 * Returns the UIDs of the pods that have tasks. The set is cached per reading, because every worker is looked up in it.
 */
function busyPodsIn(leases: readonly WorkerLease[]): ReadonlySet<string> {
  return busyPods.getOrInsertComputed(
    leases,
    () => new Set(leases.filter(({ busy, done }) => (done?.running ?? busy) > 0).map(({ podUid }) => podUid)),
  );
}

/** The estimate is valid only if every taken message is counted, and none overtakes others by its priority or key. */
function feedEstimator(waits: QueueWaitEstimator, queue: string, reading: DepthReading, atMs: number): void {
  const { takenEver, servedElsewhere, lists, keyQueues } = reading;
  const waiting = reading.waiting.get(queue) ?? 0;
  const taken = takenEver?.get(queue);
  const isOutOfOrder = [servedElsewhere, lists, keyQueues].some((each) => each?.has(queue));
  if (waiting > 0 && (taken === undefined || isOutOfOrder)) waits.markUnknown(atMs);
  else waits.addReading({ atMs, waiting, taken: taken ?? 0 });
}
