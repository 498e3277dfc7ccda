// Tracks when each worker pod was scheduled on a node and when it ended, from the operator's watch of pods. Cost
// accounting charges the worker slots and GPUs of a pod for that period.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import { costLimits } from '#core/reports/cost/cost-limits.ts';
import type { PodSize } from '#core/reports/cost/pod-account.ts';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { nameOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { DepthChange, Depths } from '../../maintenance/depths/depths.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { scheduledAtMs, holdsNode } from '../../observed/workers/pod-facts.ts';
import { sharesGpus } from '../../observed/workers/pod-gpus.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import type { HeldPods } from './held-pods.ts';

/**
 * A pod of a pool that is or was scheduled on a node. Its size is that of its pool when the operator first saw it
 * there.
 */
export interface TimedPod extends PodSize {
  readonly name: string;
  readonly uid: string;
  readonly connection: string;
  /** When it was scheduled on its node. */
  readonly startedAtMs: number;
  /** False if it was already on its node when this operator first saw it. */
  readonly isStartSeen: boolean;
  endedAtMs: number | undefined;
  /** The last known value of its account. If Redis loses the account, the new one starts here. */
  chargedUntilMs: number;
  hasWorked: boolean;
  sharesGpus?: boolean;
  /** When its account last became out of date. */
  changedAtMs: number;
}

export interface NamespacePods {
  /** By name. */
  readonly all: Map<string, TimedPod>;
  /** The pods that have started or ended, or whose pool's holds have changed, since their account was written. */
  readonly changed: Set<TimedPod>;
}

export interface PodTimesDeps {
  readonly reflectors: Pick<Reflectors, 'pods' | 'workerPools' | 'taskQueues'>;
  readonly depths: Pick<Depths, 'subscribe'>;
  readonly heldPods: HeldPods;
  readonly nowMs: () => number;
}

/** A pod is tracked until its end has been charged. */
export class PodTimes {
  readonly #deps: PodTimesDeps;
  readonly #namespaces = new Map<string, NamespacePods>();
  readonly #byUid = new Map<string, TimedPod>();
  /** The ended pods with their namespaces, in the order in which they ended. */
  readonly #ended = new Map<TimedPod, string>();
  readonly #stops: readonly (() => void)[];

  constructor(deps: PodTimesDeps) {
    this.#deps = deps;
    const { reflectors, depths, heldPods } = deps;
    this.#stops = [
      reflectors.pods.subscribe((change) => this.#onPodChange(change)),
      depths.subscribe((change) => this.#onLeases(change)),
      heldPods.subscribe((poolKey) => this.#touchPool(poolKey)),
    ];
  }

  in(namespace: string): NamespacePods | undefined {
    return this.#namespaces.get(namespace);
  }

  forget(namespace: string, pod: TimedPod): void {
    const pods = this.#namespaces.get(namespace);
    if (pods?.all.get(pod.name) === pod) pods.all.delete(pod.name);
    pods?.changed.delete(pod);
    if (pods?.all.size === 0) this.#namespaces.delete(namespace);
    this.#byUid.delete(pod.uid);
    this.#ended.delete(pod);
  }

  close(): void {
    for (const stop of this.#stops) stop();
  }

  #onPodChange({ key, object, previous }: Change<Pod>): void {
    const { namespace } = nameOf(key);
    const known = this.#byUid.get((previous ?? object)?.metadata.uid ?? '');
    const isHolding = object !== undefined && holdsNode(object);
    if (known !== undefined && !(isHolding && object.metadata.uid === known.uid)) this.#end(namespace, known);
    if (isHolding) this.#add(object, previous !== undefined && !holdsNode(previous));
    this.#updateSharing(object);
  }

  /** The devices appear in the pod's status only when its container starts. */
  #updateSharing(pod: Pod | undefined): void {
    const timed = pod && this.#byUid.get(pod.metadata.uid ?? '');
    if (pod === undefined || timed === undefined || timed.gpus === 0) return;
    const spec = this.#deps.reflectors.workerPools.get(`${pod.metadata.namespace}/${timed.pool}`)?.spec;
    if (spec !== undefined && sharesGpus(spec, pod)) timed.sharesGpus = true;
  }

  #add(pod: Pod, isStartSeen: boolean): void {
    const { name, namespace = '', uid = '' } = pod.metadata;
    const size = this.#byUid.has(uid) ? undefined : this.#sizeOf(namespace, pod);
    if (size === undefined) return;
    const nowMs = this.#deps.nowMs();
    const timed: TimedPod = {
      name,
      uid,
      ...size,
      isStartSeen,
      startedAtMs: isStartSeen ? nowMs : Math.min(nowMs, scheduledAtMs(pod)),
      endedAtMs: undefined,
      chargedUntilMs: 0,
      hasWorked: false,
      changedAtMs: nowMs,
    };
    const pods = this.#namespaces.get(namespace) ?? { all: new Map(), changed: new Set() };
    this.#namespaces.set(namespace, pods);
    pods.all.set(name, timed);
    pods.changed.add(timed);
    this.#byUid.set(uid, timed);
    if (this.#deps.heldPods.of(`${namespace}/${size.pool}`).length > 0) this.#touchPool(`${namespace}/${size.pool}`);
  }

  #sizeOf(namespace: string, { metadata }: Pod): (PodSize & { readonly connection: string }) | undefined {
    const { workerPools, taskQueues } = this.#deps.reflectors;
    const pool = metadata.labels?.[poolLabel] ?? '';
    const { spec, status = {} } = { ...workerPools.get(`${namespace}/${pool}`) };
    const [queue] = spec?.queues.flatMap((name) => taskQueues.get(`${namespace}/${name}`) ?? []) ?? [];
    if (spec === undefined || queue === undefined) return undefined;
    const { count: gpus, perTask: gpusPerTask = gpus } = acceleratorOf({ spec, status }) ?? { count: 0 };
    return { pool, slots: spec.concurrency, gpus, gpusPerTask, connection: queue.spec.connection };
  }

  #end(namespace: string, pod: TimedPod): void {
    if (pod.endedAtMs !== undefined) return;
    const nowMs = this.#deps.nowMs();
    pod.endedAtMs = nowMs;
    pod.changedAtMs = nowMs;
    this.#namespaces.get(namespace)?.changed.add(pod);
    this.#ended.set(pod, namespace);
    // Forgets old pods, because the end of a pod whose connection was deleted is never charged.
    for (const [old, oldNamespace] of this.#ended) {
      if (nowMs - (old.endedAtMs ?? 0) < costLimits.closedRetentionMs) break;
      this.forget(oldNamespace, old);
    }
  }

  #touchPool(poolKey: string): void {
    const { namespace, name } = nameOf(poolKey);
    const pods = this.#namespaces.get(namespace);
    for (const pod of pods?.all.values() ?? []) {
      if (pod.pool !== name) continue;
      pod.changedAtMs = this.#deps.nowMs();
      pods?.changed.add(pod);
    }
  }

  #onLeases({ reading }: DepthChange): void {
    for (const lease of reading?.leases ?? []) {
      const pod = mayHaveWorked(lease) ? this.#byUid.get(lease.podUid) : undefined;
      if (pod !== undefined) pod.hasWorked = true;
    }
  }
}

function mayHaveWorked({ done }: WorkerLease): boolean {
  return done === undefined || done.ended + done.running > 0;
}
