// The parts that a WorkerPool adds to a simulated world: its Kubernetes objects, the cluster that runs its pods, a user
// who edits it, the readings of queue depths, and the checkers of scaling.
import { SOON_MS } from '#core/pools/scaling/starting-soon.ts';
import type { InFlightCount } from '#io/brokers/broker-depths.ts';
import { parseTag } from '#io/brokers/delivery-tag.ts';
import { messageId } from '#io/brokers/message-text.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { DepthRequest, DepthReader } from '#operator/maintenance/depths/depth-reader.ts';
import type { DepthReading } from '#operator/maintenance/depths/depth-reading.ts';
import type { TermPorts } from '#operator/term-ports.ts';
import type { WorkerFleet } from '../actors/worker-fleet.ts';
import { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Link } from '../kernel/link.ts';
import { KnownSlots, type SlotRange } from '../oracle/pools/known-slots.ts';
import type { KeyedQueueChecker } from '../oracle/keyed-queues/keyed-queue-checker.ts';
import { QueueLimitChecker } from '../oracle/pools/queue-limit-checker.ts';
import { PoolChecker } from '../oracle/pools/pool-checker.ts';
import { PreferenceChecker } from '../oracle/pools/preference-checker.ts';
import { ReleaseChecker } from '../oracle/pools/release-checker.ts';
import { StaleStatusChecker } from '../oracle/pools/stale-status-checker.ts';
import { Violation } from '../oracle/violation.ts';
import { WeightChecker } from '../oracle/pools/weight-checker.ts';
import { lateQueueMs, defaultQueueName } from '../queue-names.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { WorldContext } from '../world-context.ts';
import { SimulatedCluster } from './cluster.ts';
import {
  secondPoolName,
  unschedulablePoolName,
  poolCreation,
  poolName,
  poolEdit,
  autoscalingOf,
  queueCreation,
  queueEdit,
} from './pool-objects.ts';
import type { PoolBroker, PoolPorts } from './pool-ports.ts';
import type { PoolSwarmConfig } from './pool-config.ts';
import type { QueueLimits } from './queue-limits.ts';
import { queuesOf } from './queue-weights.ts';

/** The fraction of a pool's edits that also change its image. */
const rolloutFraction = 0.4;

/**
 * How stale an operator's count of slots may be: it recounts after 200 ms, and reserves permits for 250 ms. The latency
 * of `callsInFlight` calls is added to that.
 */
const slotsKnownForMs = 450;
const callsInFlight = 10;

interface DeploymentObject extends KubeObject {
  readonly spec: { readonly replicas: number };
  readonly status?: { readonly readyReplicas?: number };
}

/** Wraps the reader of queue depths, to plant a bug. */
export type DepthReaderWrapper = (read: DepthReader) => DepthReader;

interface PoolParts {
  readonly fleet: WorkerFleet;
  readonly plant: DepthReaderWrapper;
  /** Undefined in a world without a keyed queue. */
  readonly keys: KeyedQueueChecker | undefined;
}

export class PoolWorld implements PoolPorts {
  readonly checker: PoolChecker;
  readonly cluster: SimulatedCluster;
  /** Manages a second pool whose pods never run. */
  readonly #unschedulable: SimulatedCluster | undefined;
  /** Manages a second pool that serves the same queue. */
  readonly #secondCluster: SimulatedCluster | undefined;
  readonly #preference: PreferenceChecker;
  readonly #world: WorldContext;
  readonly #swarm: PoolSwarmConfig;
  readonly #chance: SeededRandom;
  readonly #images: SeededRandom;
  readonly #author = new Actor('author');
  readonly #wrapReader: DepthReaderWrapper;
  readonly #slots = new KnownSlots();
  readonly #ready = new Map<string, number>();
  /** The checker of each queue's limits. */
  readonly #limits: ReadonlyMap<string, QueueLimitChecker>;
  readonly #weights: ReadonlyMap<string, number>;
  readonly #keys: KeyedQueueChecker | undefined;
  /** Undefined unless the Workflows are applied with releases. */
  readonly #releases: ReleaseChecker | undefined;
  #editsLeft: number;

  constructor(world: WorldContext, swarm: PoolSwarmConfig, { fleet, plant, keys }: PoolParts) {
    this.#world = world;
    this.#swarm = swarm;
    this.#chance = world.chance.split('pool');
    this.#images = world.chance.split('images');
    this.#wrapReader = plant;
    this.#editsLeft = swarm.edits;
    this.#weights = queuesOf(swarm);
    this.#limits = new Map([...this.#weights.keys()].map((queue) => [queue, new QueueLimitChecker(world, queue)]));
    this.#keys = keys;
    this.#releases = swarm.appliedReleasesAtMs && new ReleaseChecker(world);
    if (keys !== undefined) keys.limits = this.#limits.get(defaultQueueName);
    this.checker = new PoolChecker(world, swarm, this.#limits);
    const options = { world, swarm, fleet, judge: this.checker };
    this.cluster = new SimulatedCluster(options);
    const isUnschedulable = world.faults.maybeInject('PoolHomeless', unschedulablePoolName) !== undefined;
    this.#unschedulable = isUnschedulable
      ? new SimulatedCluster({ ...options, name: unschedulablePoolName, isUnschedulable })
      : undefined;
    const isAlone = isUnschedulable || swarm.beside === undefined;
    this.#secondCluster = isAlone ? undefined : new SimulatedCluster({ ...options, name: secondPoolName });
    const second = swarm.beside === 'Before' ? poolName : secondPoolName;
    this.#preference = new PreferenceChecker(world, { swarm, judge: this.checker, second: isAlone ? '' : second });
  }

  /** Creates the objects, and connects the checkers to all changes of them. */
  begin(connection: string): void {
    const { api, oracle } = this.#world;
    const { onChanged } = api;
    const weights = new WeightChecker(this.#world, this.#weights, () => this.#areLimitsKnown);
    oracle.onPoll = () => weights.onPoll();
    oracle.onClaimed = (podUid, queue, isMerged, id) => {
      this.#releases?.onClaimed(id, this.cluster.pods.find(({ uid }) => uid === podUid)?.image ?? '');
      if (!isMerged) this.#limits.get(queue)?.onClaimed();
      weights.onClaimed(queue);
      if (this.cluster.hasPod(podUid)) this.checker.onClaimed();
    };
    api.onChanged = (type, object, before) => {
      onChanged(type, object, before);
      if (object.kind === 'Deployment') this.#clusterOf(object).wake();
      if (object.kind === 'Pod') this.#podChanged(type, object);
      if (object.metadata.name === unschedulablePoolName) return;
      if (object.kind === 'Deployment') this.#deploymentChanged(object as DeploymentObject);
      if (object.metadata.name === secondPoolName) return;
      if (object.kind === 'TaskQueue')
        this.#limits.get(object.metadata.name)?.onQueueWritten((object as { readonly spec: QueueLimits }).spec);
      this.checker.onObjectChanged(type, object);
    };
    if (this.#unschedulable !== undefined)
      this.#handle(poolCreation({ ...this.#swarm, minReplicas: 0 }, unschedulablePoolName));
    if (this.#secondCluster !== undefined) {
      const preference = this.#swarm.beside === 'Before' ? 20 : 5;
      this.#handle(poolCreation({ ...this.#swarm, minReplicas: 0 }, secondPoolName, preference));
    }
    this.#handle(poolCreation(this.#swarm, poolName, this.#secondCluster === undefined ? 0 : 10));
    this.#createQueues(connection);
    for (let i = 0; i < this.#swarm.edits; i += 1) this.#editLater();
    if (this.#swarm.rolloutAtMs !== undefined) this.#rollOutAt(this.#swarm.rolloutAtMs);
    this.#releaseWithWorkflows();
    this.#pause();
    this.#scaleToZero();
    const { checker: judge } = this;
    new StaleStatusChecker(this.#world, { lastReadAtMs: () => judge.lastReadAtMs, shown: () => judge.shown }).begin();
  }

  /** Creates the queues, in some worlds late, and schedules the edits of the default queue's limits. */
  #createQueues(connection: string): void {
    const { swarm, timeline } = this.#world;
    const [first, ...changes] = this.#swarm.limits ?? [];
    const createdAtMs = swarm.queueComesLate ? lateQueueMs : 0;
    timeline.at(createdAtMs, this.#author, 'creates the queue', () => {
      for (const [queue, weight] of this.#weights) {
        const limits = queue === defaultQueueName ? first?.limits : undefined;
        this.#handle(queueCreation(queue, connection, { ...limits, ...(weight === 1 ? {} : { weight }) }));
      }
    });
    this.#editsLeft += changes.length;
    for (const { atMs, limits } of changes) {
      timeline.at(createdAtMs + atMs, this.#author, 'edits the queue', () => {
        this.#editsLeft -= 1;
        this.#handle(queueEdit(limits));
      });
    }
  }

  #clusterOf({ metadata }: KubeObject): SimulatedCluster {
    const other = metadata.name === unschedulablePoolName ? this.#unschedulable : undefined;
    return (metadata.name === secondPoolName ? this.#secondCluster : other) ?? this.cluster;
  }

  #podChanged(type: string, object: KubeObject): void {
    for (const cluster of [this.cluster, this.#unschedulable, this.#secondCluster]) {
      if (type === 'DELETED') cluster?.deleted(object.metadata.uid ?? '');
      else cluster?.changed(object);
    }
  }

  #deploymentChanged({ metadata, spec, status }: DeploymentObject): void {
    this.#ready.set(metadata.name, status?.readyReplicas ?? 0);
    const ready = [...this.#ready.values()].reduce((sum, count) => sum + count, 0);
    this.#slots.recordReady(this.#world.timeline.nowMs, ready * this.#swarm.concurrency);
    this.#preference.onDeploymentWritten(metadata.name, spec.replicas);
  }

  /**
   * The range of slots that an operator may assume, and the number of requeued messages that it may not know of yet.
   */
  knowledgeOf(queue: string): { readonly slots: SlotRange; readonly handedBack: number } {
    const { timeline, swarm, broker } = this.#world;
    const ageMs = slotsKnownForMs + callsInFlight * swarm.latencyMs;
    const handedBack = broker.data.broker.countRequeuedWithin(queue, ageMs);
    return { slots: this.#slots.since(timeline.nowMs - ageMs), handedBack };
  }

  get isSettled(): boolean {
    const leading = this.#world.operators.filter(({ isLeading }) => isLeading);
    const isAuthorDone = this.#editsLeft === 0 && leading.length === 1;
    const hasSecondPoolPods = this.#secondCluster?.pods.some(({ exists, hasEnded }) => exists && !hasEnded) ?? false;
    return isAuthorDone && !hasSecondPoolPods && this.#areLimitsKnown && this.checker.isSettled(this.cluster.pods);
  }

  /** Whether workers read the current limits and weights of the queues. */
  get #areLimitsKnown(): boolean {
    return [...this.#limits.values()].every(({ isSettled }) => isSettled);
  }

  /** The violation to report if the pool does not settle. */
  get unsettled(): Violation {
    if (!this.#areLimitsKnown) return new Violation('P27', 'workers never read the limits that a queue has');
    return new Violation('P8', `the pool does not come to rest: ${this.checker.describe(this.cluster.pods)}`);
  }

  termPorts(client: Actor, linkTo: (server: FakeRedis) => Link): Pick<TermPorts, 'readDepths' | 'pollIntervalMs'> {
    const { broker, home } = this.#world;
    const toBroker = linkTo(broker);
    const toHome = broker === home ? toBroker : linkTo(home);
    return {
      pollIntervalMs: this.#swarm.pollIntervalMs,
      readDepths: this.#wrapReader((_, request) => this.#read(request, { client, toBroker, toHome })),
    };
  }

  brokerOver(toBroker: Link): PoolBroker {
    const { broker } = this.#world;
    return {
      records: {
        hasLease: (incarnation) =>
          toBroker.call('look for a lease', () =>
            [this.cluster, this.#secondCluster].some((each) => each?.hasLease(incarnation) === true),
          ),
        // No decision depends on the cause of a death.
        recordContainerEnds: () => Promise.resolve(),
        heldIds: (podUid) =>
          toBroker.call('read held ids', () =>
            broker.data.broker
              .heldWithTagPrefix('')
              .filter(({ tag }) => parseTag(tag)?.podUid === podUid)
              .flatMap(({ text }) => messageId(text) ?? []),
          ),
        cordon: (podUids, forMs) =>
          toBroker.call('rest', () => broker.change(({ broker: queues }) => queues.cordon(podUids, forMs))),
        uncordon: (podUids) =>
          toBroker.call('resume', () => broker.change(({ broker: queues }) => queues.uncordon(podUids))),
        setRules: (rules) =>
          toBroker.call('set rules', () => broker.change(({ broker: queues }) => queues.setRules(rules))),
        storeTaskLocations: (answers) =>
          toBroker.call('answer', () => broker.change(({ inquiries }) => inquiries.answer(answers))),
      },
      retire: (podUid, end, upTo) =>
        toBroker.call('retire', () => broker.change(({ broker: queues }) => queues.retire(podUid, end, upTo))),
      requeueFromUnresponsive: (podUid) =>
        toBroker.call('take back', () => broker.change(({ broker: queues }) => queues.requeueFromUnresponsive(podUid))),
      maintainKeyQueues: (queue) =>
        toBroker.call('tend lines', () => {
          const keyQueues = broker.change(({ broker: queues }) => queues.maintain(queue));
          return { ...keyQueues?.reading(SOON_MS), hasWorkLeft: false };
        }),
    };
  }

  async #read(
    request: DepthRequest,
    { client, toBroker, toHome }: { client: Actor; toBroker: Link; toHome: Link },
  ): Promise<DepthReading> {
    const [{ maxByKey, ...depths }, held] = await Promise.all([
      toBroker.call('read depths', () => this.#depths(request, client)),
      request.held === undefined ? toHome.call('read the ledger', () => this.#backlogCounts()) : request.held,
    ]);
    const reading = { ...depths, held: new Map(request.queues.map((queue) => [queue, held.get(queue) ?? 0])) };
    this.checker.read(client, reading, maxByKey?.(held.get(defaultQueueName) ?? 0));
    const reportedSlots = reading.leases.reduce((sum, { slots }) => sum + slots, 0);
    this.#slots.recordReported(this.#world.timeline.nowMs, reportedSlots);
    return reading;
  }

  async #depths({ queues, podUids }: DepthRequest, client: Actor) {
    const { faults, broker } = this.#world;
    if (faults.maybeInject('DepthsRefused', client.name) !== undefined) throw new Error('OOM command not allowed');
    const isUnknown = faults.maybeInject('TakenUnknown', client.name) !== undefined;
    const waiting = new Map(queues.map((queue) => [queue, broker.data.broker.count(queue)]));
    const leases = [this.cluster, this.#secondCluster].flatMap((each) => each?.leases(podUids) ?? []);
    const { broker: memoryBroker } = broker.data;
    const cordoned = new Map(
      podUids.map((uid) => [uid, memoryBroker.cordonMsOf(uid)] as const).filter(([, ms]) => ms > 0),
    );
    const taken = inFlightCountsOf(await memoryBroker.heldTags());
    const unknown = broker.data.inquiries.asked;
    const rules = memoryBroker.traffic.stored();
    const keyQueues = memoryBroker.depths(SOON_MS);
    const keyedDepths = { keyQueues, keyedQueues: new Set(keyQueues.keys()), maxByKey: this.#keys?.maxStartableSoon() };
    return { waiting, leases, cordoned, unknown, rules, ...keyedDepths, ...(isUnknown ? {} : { taken }) };
  }

  #backlogCounts(): ReadonlyMap<string, number> {
    const { oracle, home } = this.#world;
    const keys = oracle.cases.flatMap(({ uid }) => oracle.keyOf(uid) ?? []);
    const heldOf = (queue: string): number =>
      keys.reduce((sum, { uid, run48 }) => sum + home.data.runs.held(uid, run48, queue), 0);
    return new Map([...this.#weights.keys()].map((queue) => [queue, heldOf(queue)]));
  }

  #editLater(): void {
    const { swarm, timeline } = this.#world;
    const afterMs = this.#chance.between(1, swarm.faultsEndMs);
    const image = this.#images.happens(rolloutFraction) ? `worker:${this.#images.between(2, 1_000)}` : undefined;
    timeline.in(afterMs, this.#author, 'edits the pool', () => {
      const minReplicas = this.#chance.pick([0, 0, 1, 2]);
      this.#editsLeft -= 1;
      const maxReplicas = Math.max(1, minReplicas + this.#chance.between(0, 3));
      this.#handle(poolEdit({ autoscaling: { minReplicas, maxReplicas }, image }));
    });
  }

  #pause(): void {
    const { pause } = this.#swarm;
    if (pause === undefined) return;
    this.#editsLeft += 1;
    const { timeline } = this.#world;
    timeline.at(pause.fromMs, this.#author, 'pauses the pool', () => this.#handle(poolEdit({ paused: true })));
    timeline.at(pause.toMs, this.#author, 'lets the pool go on', () => {
      this.#editsLeft -= 1;
      this.#handle(poolEdit({ paused: false }));
    });
  }

  #scaleToZero(): void {
    const { scaledToZero } = this.#swarm;
    if (scaledToZero === undefined) return;
    this.#editsLeft += 1;
    const { timeline } = this.#world;
    timeline.at(scaledToZero.fromMs, this.#author, 'scales the pool to zero', () =>
      this.#handle(poolEdit({ autoscaling: null, replicas: 0 })),
    );
    timeline.at(scaledToZero.toMs, this.#author, 'turns autoscaling on again', () => {
      this.#editsLeft -= 1;
      this.#handle(poolEdit({ autoscaling: autoscalingOf(this.#swarm), replicas: null }));
    });
  }

  /** Schedules the new image, which is applied together with the Workflows or a little after them. */
  #rollOutAt(atMs: number): void {
    const lateMs = this.#images.split('release').pick([0, 0, 1_500]);
    this.#editsLeft += 1;
    this.#world.timeline.at(atMs + lateMs, this.#author, 'releases new tasks', () => {
      this.#editsLeft -= 1;
      this.#handle(poolEdit({ image: 'worker:1' }));
    });
  }

  #releaseWithWorkflows(): void {
    const { api, timeline } = this.#world;
    const { onChanged } = api;
    api.onChanged = (type, object, before) => {
      if (object.kind === 'Workflow' && before === undefined) this.#releases?.onWorkflowCreated(object);
      onChanged(type, object, before);
    };
    for (const [nth, atMs] of this.#swarm.appliedReleasesAtMs?.entries() ?? []) {
      this.#editsLeft += 1;
      timeline.at(atMs, this.#author, 'releases new code', () => {
        this.#editsLeft -= 1;
        this.#releases?.onReleased(`worker:${nth + 1}`);
        this.#handle(poolEdit({ image: `worker:${nth + 1}` }));
      });
    }
  }

  #handle(request: KubeRequest): void {
    const { status, body } = this.#world.api.handle(request);
    if (status >= 300) throw new Error(`${request.method} ${request.path}: ${body}`);
  }
}

function inFlightCountsOf(tags: readonly string[]): readonly InFlightCount[] {
  const counts = new Map<string, InFlightCount>();
  for (const { podUid, n, queue } of tags.flatMap((tag) => parseTag(tag) ?? [])) {
    const key = `${podUid}.${n}:${queue}`;
    counts.set(key, { podUid, incarnation: n, queue, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  return [...counts.values()];
}
