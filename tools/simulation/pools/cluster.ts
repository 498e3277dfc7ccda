// Simulates what Kubernetes does with the Deployment of a pool, as its controllers and kubelets would: pods start, roll
// out, are asked to stop and are killed after their grace period. It also injects evictions, preemptions and lost
// nodes.
import { createHash } from 'node:crypto';
import type { KubeRequest } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, objectPath, resources } from '#io/kube/resource.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import type { SimulatedWorker } from '../actors/simulated-worker.ts';
import type { WorkerFleet } from '../actors/worker-fleet.ts';
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs } from '../kernel/timeline.ts';
import { namespace, type WorldContext } from '../world-context.ts';
import { busyPod, finishedItsTasks, requeuedItsTasks } from '../oracle/coverage.ts';
import type { PoolChecker } from '../oracle/pools/pool-checker.ts';
import { collectionPaths, poolName } from './pool-objects.ts';
import type { PoolSwarmConfig } from './pool-config.ts';
import { queuesOf } from './queue-weights.ts';
import { plannedPods } from './rollout.ts';
import { SimulatedPod, type PodStopReason, type PodTemplate } from './simulated-pod.ts';

interface DeploymentObject {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly replicas: number; readonly template: PodTemplate };
  readonly status?: object;
}

export interface ClusterOptions {
  readonly world: WorldContext;
  readonly swarm: PoolSwarmConfig;
  readonly fleet: WorkerFleet;
  readonly judge: PoolChecker;
  /** The pool whose Deployment it manages. Default: the pool under test. */
  readonly name?: string;
  /** Whether no node has capacity for its pods. */
  readonly isUnschedulable?: boolean;
}

/** The image of a pool that names none. */
const firstImage = 'worker';
const deletionCostAnnotation = 'controller.kubernetes.io/pod-deletion-cost';
/** How long a lease outlives its worker. */
const leaseMs = 10_000;
const apiRetryMs = 500;

export class SimulatedCluster {
  readonly #options: ClusterOptions;
  readonly #actor = new Actor('kubelet');
  readonly #chance: SeededRandom;
  readonly #pods = new Map<string, SimulatedPod>();
  #made = 0;
  #isPlanned = false;
  #statusText = '';

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.#chance = options.world.chance.split('cluster');
  }

  /** Schedules a reconcile after a short delay, because the Deployment or a pod has changed. */
  wake(afterMs = this.#chance.between(5, 100)): void {
    if (this.#isPlanned) return;
    this.#isPlanned = true;
    this.#options.world.timeline.in(afterMs, this.#actor, 'deployment controller', () => {
      this.#isPlanned = false;
      if (this.#options.world.apiServer.isUp) this.#reconcile();
      else this.wake(apiRetryMs);
    });
  }

  get #name(): string {
    return this.#options.name ?? poolName;
  }

  get #nowText(): string {
    return new Date(Math.floor(epochMs + this.#options.world.timeline.nowMs)).toISOString();
  }

  get pods(): readonly SimulatedPod[] {
    return [...this.#pods.values()];
  }

  hasPod(podUid: string): boolean {
    return this.#pods.has(podUid);
  }

  isRemoved(podUid: string): boolean {
    const pod = this.#pods.get(podUid);
    return pod !== undefined && (pod.requestedAtMs !== undefined || pod.isDeletedByCluster);
  }

  /** The leases that the workers in these pods hold. */
  leases(podUids: readonly string[]): readonly WorkerLease[] {
    const { concurrency: slots, adaptiveWaitMs } = this.#options.swarm;
    return podUids.flatMap((podUid) => {
      const lease = this.#leaseOf(podUid);
      const done = adaptiveWaitMs === undefined ? undefined : this.#pods.get(podUid)?.worker?.done;
      return lease === undefined
        ? []
        : [
            {
              podUid,
              slots,
              busy: lease.busy,
              ...(done && { done }),
            },
          ];
    });
  }

  /** Whether the incarnation `<pod UID>.<n>` has a lease. */
  hasLease(incarnation: string): boolean {
    const dot = incarnation.lastIndexOf('.');
    return this.#leaseOf(incarnation.slice(0, dot))?.n === Number(incarnation.slice(dot + 1));
  }

  #leaseOf(podUid: string): { readonly busy: number; readonly n: number } | undefined {
    const { worker, lease } = this.#pods.get(podUid) ?? {};
    if (worker !== undefined && !worker.actor.isDead) return worker.n === 0 ? undefined : worker;
    return lease !== undefined && lease.untilMs > this.#options.world.timeline.nowMs ? lease : undefined;
  }

  /** Declares the node of a pod lost. The pod's object is deleted, while its worker keeps running for a time. */
  lose(podUid: string): void {
    const pod = this.#pods.get(podUid);
    if (pod === undefined || !pod.exists) return;
    this.#recordStopReason(pod, 'on a node that vanished');
    this.#deleteObject(pod, () => {
      this.#later(this.#chance.between(1_000, 20_000), 'the lost node is off', () => this.#kill(pod));
    });
  }

  /**
   * Turns off the node of a pod. Its object stays unchanged until the node controller marks it, and later deletes it.
   */
  loseNodeOf(
    pod: SimulatedPod,
    { noticedAfterMs, removedAfterMs }: { readonly noticedAfterMs: number; readonly removedAfterMs: number },
  ): void {
    const { worker } = pod;
    // No kubelet starts it again.
    pod.worker = undefined;
    worker?.kill();
    this.#later(noticedAfterMs, 'a node does not answer', () => this.#call(pod.lostNodePatch));
    this.#later(removedAfterMs, 'the pods of a lost node are removed', () => this.#remove(pod));
  }

  /** Drains a node: one pod is asked to stop, whatever it runs. */
  drain(which: number): void {
    const active = this.pods.filter(({ isActive }) => isActive);
    const pod = active[which % Math.max(1, active.length)];
    if (pod !== undefined) this.#stop(pod, 'drained');
    this.wake();
  }

  /** Called when a pod's object has changed. An operator may have set its deletion cost. */
  changed({ metadata }: KubeObject): void {
    const pod = this.#pods.get(metadata.uid ?? '');
    if (pod !== undefined) pod.deletionCost = Number(metadata.annotations?.[deletionCostAnnotation] ?? 0);
  }

  /** Called when a pod's object is deleted. If somebody else deleted it, its worker is killed immediately. */
  deleted(podUid: string): void {
    const pod = this.#pods.get(podUid);
    if (pod === undefined || pod.isDeletedByCluster) return;
    pod.requestedAtMs ??= this.#options.world.timeline.nowMs;
    pod.exists = false;
    this.#checkExit(pod);
    this.#kill(pod);
    this.wake();
  }

  /** Called when a worker process has exited, by itself or because it was asked to. */
  ended(worker: SimulatedWorker): void {
    const pod = this.#pods.get(worker.settings.podUid);
    if (pod?.worker !== worker) return;
    const { nowMs } = this.#options.world.timeline;
    pod.worker = undefined;
    pod.readyAtMs = undefined;
    this.#count(pod, worker);
    const wasAskedToStop = pod.requestedAtMs !== undefined;
    pod.lease = wasAskedToStop ? undefined : { busy: worker.busy, n: worker.n, untilMs: nowMs + leaseMs };
    if (!pod.exists) return;
    if (wasAskedToStop) this.#remove(pod);
    else this.#restart(pod);
  }

  #restart(pod: SimulatedPod): void {
    pod.restarts += 1;
    this.#writePodStatus(pod);
    // A container that keeps dying backs off, so other workers may get its tasks meanwhile.
    const afterMs = this.#chance.between(50, 3_000) * (pod.restarts > 1 ? 10 : 1);
    this.#later(afterMs, 'a container starts again', () => this.#run(pod));
  }

  #reconcile(): void {
    const { api, timeline } = this.#options.world;
    const found = api.objects(collectionPaths.deployments).find(({ metadata }) => metadata.name === this.#name);
    const deployment = found as unknown as DeploymentObject | undefined;
    if (deployment === undefined) return;
    const { template, replicas } = deployment.spec;
    const hash = JSON.stringify(template);
    const active = this.pods.filter(({ isActive }) => isActive);
    const plan = plannedPods(active, { hash, replicas, nowMs: timeline.nowMs });
    const isRollout = active.some((pod) => pod.hash !== hash);
    if (isRollout && plan.leaving.length > 0) this.#options.world.oracle.coverage.add('Pool', 'Rolled out');
    for (const pod of plan.leaving) {
      if (!isRollout) this.#options.judge.onScaleDownStop({ name: pod.name, busy: pod.worker?.busy ?? 0 });
      this.#stop(pod, isRollout ? 'replaced by a rollout' : 'scaled in');
    }
    for (let i = 0; i < plan.coming; i += 1) this.#create(template, hash);
    this.#writeDeploymentStatus(deployment, hash);
  }

  #writeDeploymentStatus({ metadata }: DeploymentObject, hash: string): void {
    const active = this.pods.filter(({ isActive }) => isActive);
    const status = {
      observedGeneration: metadata.generation,
      replicas: active.length,
      readyReplicas: active.filter(({ isReady }) => isReady).length,
      updatedReplicas: active.filter((pod) => pod.hash === hash).length,
    };
    const text = JSON.stringify({ status });
    if (text === this.#statusText) return;
    this.#statusText = text;
    const path = objectPath(resources.deployments, { namespace, name: this.#name }, 'status');
    this.#call({ method: 'PATCH', path, body: text, contentType: 'application/merge-patch+json' });
  }

  #create(template: PodTemplate, hash: string): void {
    const { api, timeline, faults } = this.#options.world;
    const name = `${this.#name}-${(this.#made += 1)}`;
    const labels = { ...template.metadata.labels, 'pod-template-hash': createHash('md5').update(hash).digest('hex') };
    const path = collectionPath(resources.pods, namespace);
    const { containers } = template.spec;
    const metadata = { ...template.metadata, name, labels };
    const body = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } });
    const response = api.handle({ method: 'POST', path, body });
    if (response.status !== 201) throw new Error(`the pod was refused: ${response.body}`);
    const { uid } = (JSON.parse(response.body) as { metadata: { uid: string } }).metadata;
    const pod = new SimulatedPod({ name, uid }, template, { hash, createdAtMs: timeline.nowMs });
    this.#pods.set(uid, pod);
    if (this.#options.isUnschedulable === true) {
      this.#call(pod.unschedulablePatch(this.#nowText));
      return;
    }
    const late = faults.maybeInject('PodStartsLate', name);
    const typicalMs = this.#options.swarm.startMs * (0.5 + this.#chance.next());
    const startMs = late === undefined ? typicalMs : faults.duration(late, 1_000, 40_000);
    this.#later(startMs, `${name} starts`, () => this.#run(pod));
    this.#scheduleFaults(pod);
  }

  /** Schedules the faults that may end a new pod. */
  #scheduleFaults(pod: SimulatedPod): void {
    const { faults } = this.#options.world;
    const evicted = faults.maybeInject('PodEvicted', pod.name);
    if (evicted !== undefined)
      this.#later(faults.duration(evicted, 0, 20_000), 'a pod is evicted', () => this.#evict(pod));
    const vanishes = faults.maybeInject('PodVanishes', pod.name);
    if (vanishes !== undefined)
      this.#later(faults.duration(vanishes, 0, 20_000), 'a node is lost', () => this.lose(pod.uid));
    const preempted = faults.maybeInject('PodPreempted', pod.name);
    if (preempted !== undefined)
      this.#later(faults.duration(preempted, 0, 20_000), 'a more urgent pod needs the node', () => this.#preempt(pod));
    const spot = faults.maybeInject('SpotNodeLost', pod.name);
    if (spot !== undefined)
      this.#later(faults.duration(spot, 0, 20_000), 'a spot node is taken back', () => this.#takeSpotNode(pod, spot));
  }

  #preempt(pod: SimulatedPod): void {
    if (pod.isActive) this.#stop(pod, 'preempted');
    this.wake();
  }

  /** Reclaims a spot node. Its pod is asked to stop, and has only the notice period, whatever its grace period is. */
  #takeSpotNode(pod: SimulatedPod, fault: string): void {
    if (!pod.isActive) return;
    this.#stop(pod, 'on a spot node that was lost');
    this.wake();
    const { faults } = this.#options.world;
    const noticeMs = faults.lasts(fault, faults.size(`${fault}/notice`, 500, 30_000));
    this.#later(noticeMs, 'the spot node is off', () => this.#kill(pod));
  }

  /** The node runs out of memory: the containers are killed, and the pod remains as a failed one. */
  #evict(pod: SimulatedPod): void {
    if (!pod.isActive) return;
    pod.hasEnded = true;
    this.#recordStopReason(pod, 'evicted');
    this.#kill(pod);
    this.#writePodStatus(pod);
  }

  #run(pod: SimulatedPod): void {
    if (!pod.isActive || pod.worker !== undefined) return;
    const { fleet, swarm, world } = this.#options;
    const { concurrency: slots, rolloutAtMs } = swarm;
    const isOld = rolloutAtMs !== undefined && pod.image === firstImage;
    const queues = [...queuesOf(swarm).keys()];
    pod.worker = fleet.startWorker({ podUid: pod.uid, queues, slots, prefetch: slots, isOld }, this);
    pod.readyAtMs = world.timeline.nowMs;
    this.#writePodStatus(pod);
  }

  /** Stops a pod as a ReplicaSet and a kubelet do: it is asked first, and killed after its grace period. */
  #stop(pod: SimulatedPod, why: PodStopReason): void {
    this.#recordStopReason(pod, why);
    const { timeline, oracle } = this.#options.world;
    pod.requestedAtMs = timeline.nowMs;
    this.#call(pod.deletionPatch(this.#nowText));
    if (pod.worker === undefined) {
      this.#remove(pod);
      return;
    }
    oracle.coverage.add(pod.worker.busy > 0 ? 'Busy pod' : 'Idle pod', 'Asked to stop');
    timeline.trace('kubelet', () => `asks ${pod.name} to stop, which has ${pod.worker?.busy ?? 0} tasks`);
    pod.worker.drain(pod.drainMs, () => this.#checkExit(pod));
    this.#later(pod.graceMs, `the grace of ${pod.name} is over`, () => {
      this.#checkExit(pod);
      this.#kill(pod);
    });
  }

  #recordStopReason(pod: SimulatedPod, why: PodStopReason): void {
    if ((pod.worker?.busy ?? 0) > 0) pod.busyStopReason ??= why;
  }

  /**
   * Adds to the coverage whether a busy pod finished its tasks. Unfinished ones are requeued by the worker or an
   * operator, or else their run would never end.
   */
  #count({ busyStopReason: wentBusy }: SimulatedPod, { unfinishedTexts }: SimulatedWorker): void {
    if (wentBusy === undefined) return;
    this.#options.world.oracle.coverage.add(
      `${busyPod} ${wentBusy}`,
      unfinishedTexts.length > 0 ? requeuedItsTasks : finishedItsTasks,
    );
  }

  #checkExit({ worker, requestedAtMs, name }: SimulatedPod): void {
    const { judge, world } = this.#options;
    if (worker === undefined || requestedAtMs === undefined) return;
    judge.onWorkerExit({ name, busy: worker.busy, afterMs: world.timeline.nowMs - requestedAtMs });
  }

  #kill(pod: SimulatedPod): void {
    if (pod.worker?.actor.isDead === false) pod.worker.kill();
  }

  #remove(pod: SimulatedPod): void {
    if (pod.exists) this.#deleteObject(pod, () => undefined);
  }

  /** Deletes the pod's object. */
  #deleteObject(pod: SimulatedPod, then: () => void): void {
    pod.isDeletedByCluster = true;
    this.#call(pod.deletion, () => {
      pod.exists = false;
      this.wake();
      then();
    });
  }

  #later(ms: number, what: string, run: () => void): void {
    this.#options.world.timeline.in(ms, this.#actor, what, run);
  }

  /** Writes the status that the pod has when the API server is reachable, which may be long after it changed. */
  #writePodStatus(pod: SimulatedPod): void {
    const { apiServer } = this.#options.world;
    if (apiServer.isUp) this.#call(pod.statusPatch, () => this.wake());
    else this.#later(apiRetryMs, 'calls the API server again', () => this.#writePodStatus(pod));
  }

  /**
   * Retries until the API server accepts the request or says that the object is gone, as controllers and kubelets do.
   */
  #call(request: KubeRequest, then: () => void = () => undefined): void {
    const { api, apiServer } = this.#options.world;
    if (!apiServer.isUp) {
      this.#later(apiRetryMs, 'calls the API server again', () => this.#call(request, then));
      return;
    }
    const { status, body } = api.handle(request);
    if (status >= 300 && status !== 404) throw new Error(`${request.method} ${request.path}: ${body}`);
    then();
  }
}
