// The state of one worker pod in the simulated cluster, and the requests with which its kubelet and the controllers
// update its object at the API server.
import { objectPath, resources } from '#io/kube/resource.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import type { SimulatedWorker } from '../actors/simulated-worker.ts';
import { namespace } from '../world-context.ts';
import type { RankedPod } from './scale-down-order.ts';

/** The parts of a pod template that a kubelet and a ReplicaSet need. */
export interface PodTemplate {
  readonly metadata: { readonly labels: object; readonly annotations?: object };
  readonly spec: {
    readonly terminationGracePeriodSeconds: number;
    readonly containers: readonly {
      readonly image: string;
      readonly env: readonly { readonly name: string; readonly value?: string }[];
    }[];
  };
}

/** Why a pod has to stop. */
export type PodStopReason =
  | 'scaled in'
  | 'replaced by a rollout'
  | 'drained'
  | 'preempted'
  | 'on a spot node that was lost'
  | 'evicted'
  | 'on a node that vanished';

export class SimulatedPod {
  readonly name: string;
  readonly uid: string;
  readonly template: PodTemplate;
  /** The hash of the template, which distinguishes old pods from new ones. */
  readonly hash: string;
  readonly createdAtMs: number;
  worker: SimulatedWorker | undefined;
  readyAtMs: number | undefined;
  restarts = 0;
  /** The annotation `controller.kubernetes.io/pod-deletion-cost` of its object. */
  deletionCost = 0;
  /** Whether its object exists. It may be terminating. */
  exists = true;
  /** Whether the cluster itself deletes its object. */
  isDeletedByCluster = false;
  /** When it was asked to stop. */
  requestedAtMs: number | undefined;
  /** Why it had to stop, if it was running tasks at that time. */
  busyStopReason: PodStopReason | undefined;
  /** Whether its containers have ended permanently. */
  hasEnded = false;
  /** The last lease of its worker, which remains for a while after the worker has died. */
  lease: { readonly busy: number; readonly n: number; readonly untilMs: number } | undefined;

  constructor(
    identity: { readonly name: string; readonly uid: string },
    template: PodTemplate,
    { hash, createdAtMs }: { readonly hash: string; readonly createdAtMs: number },
  ) {
    this.name = identity.name;
    this.uid = identity.uid;
    this.template = template;
    this.hash = hash;
    this.createdAtMs = createdAtMs;
  }

  /** Whether it counts among the replicas. */
  get isActive(): boolean {
    return this.exists && !this.hasEnded && this.requestedAtMs === undefined;
  }

  get isReady(): boolean {
    return this.isActive && this.readyAtMs !== undefined;
  }

  get graceMs(): number {
    return this.template.spec.terminationGracePeriodSeconds * 1_000;
  }

  /** How long the worker keeps running after it is asked to stop. */
  get drainMs(): number {
    const [container] = this.template.spec.containers;
    return Number(container?.env.find(({ name }) => name === 'ARPEGGIO_DRAIN_SECONDS')?.value ?? 0) * 1_000;
  }

  get image(): string {
    return this.template.spec.containers[0]?.image ?? '';
  }

  rankAt(nowMs: number): RankedPod & { readonly pod: SimulatedPod } {
    const isRunning = this.worker !== undefined;
    return {
      pod: this,
      uid: this.uid,
      isScheduled: isRunning,
      isRunning,
      isReady: this.isReady,
      restarts: this.restarts,
      deletionCost: this.deletionCost,
      readyForMs: nowMs - (this.readyAtMs ?? nowMs),
      ageMs: nowMs - this.createdAtMs,
    };
  }

  /** The status that its kubelet reports. */
  get statusPatch(): KubeRequest {
    const isReady = this.readyAtMs !== undefined && !this.hasEnded;
    const terminated = { exitCode: 137, reason: 'OOMKilled' };
    const hasDied = this.restarts > 0;
    const waiting = { reason: hasDied ? 'CrashLoopBackOff' : 'ContainerCreating' };
    const state = this.hasEnded ? { terminated } : isReady ? { running: {} } : { waiting };
    const started = this.worker !== undefined;
    const status = {
      phase: this.hasEnded ? 'Failed' : started ? 'Running' : 'Pending',
      ...(this.hasEnded ? { reason: 'Evicted' } : {}),
      conditions: [
        { type: 'PodScheduled', status: 'True' },
        { type: 'Ready', status: isReady ? 'True' : 'False' },
      ],
      containerStatuses: [
        { name: 'worker', restartCount: this.restarts, state, ...(hasDied ? { lastState: { terminated } } : {}) },
      ],
    };
    return this.#patch({ status }, 'status');
  }

  /** The status when the scheduler finds no node for it. */
  unschedulablePatch(nowText: string): KubeRequest {
    const why = { reason: 'Unschedulable', message: '0/3 nodes are available', lastTransitionTime: nowText };
    const conditions = [{ type: 'PodScheduled', status: 'False', ...why }];
    return this.#patch({ status: { phase: 'Pending', conditions } }, 'status');
  }

  /** The status that the node controller writes while the kubelet is unresponsive. */
  get lostNodePatch(): KubeRequest {
    const conditions = [
      { type: 'Ready', status: 'False' },
      { type: 'ContainersReady', status: 'True' },
    ];
    return this.#patch({ status: { conditions } }, 'status');
  }

  deletionPatch(nowText: string): KubeRequest {
    return this.#patch({ metadata: { deletionTimestamp: nowText } });
  }

  get deletion(): KubeRequest {
    return { method: 'DELETE', path: this.#path() };
  }

  #patch(body: object, subresource?: string): KubeRequest {
    const contentType = 'application/merge-patch+json';
    return { method: 'PATCH', path: this.#path(subresource), body: JSON.stringify(body), contentType };
  }

  #path(subresource?: string): string {
    return objectPath(resources.pods, { namespace, name: this.name }, subresource);
  }
}
