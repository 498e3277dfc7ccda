// The first step of reconciling a WorkerPool: collects its queues, pods, demand and workers' reports from the
// operator's in-memory caches into one snapshot. It makes no requests.
import { isEjected, type StoredEjection } from '#core/tasks/attempts/ejection.ts';
import { defined } from '#core/base/defined.ts';
import { fail, type Result } from '#core/base/result.ts';
import type { RemoteControlStatus } from '#core/resources/worker-pool/remote-control.ts';
import type { StartPhase } from '#core/resources/worker-pool/start-phases.ts';
import type { StartupStatus } from '#core/resources/worker-pool/startup-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { startsForExpiring } from '#core/pools/scaling/ahead/expiring-work.ts';
import type { QueueCapacity } from '#core/pools/scaling/ahead/expected-load.ts';
import { type Demand, sumDemand } from '#core/pools/scaling/demand.ts';
import { queueOutageText } from '#core/reports/why/queues/unavailable-queue.ts';
import { keyOf } from '#io/kube/object.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import type { WrongClocks } from '#core/resources/worker-pool/wrong-clocks.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { CauseReport } from '#core/reports/why/why.ts';
import { wrongClocksOf } from '../../observed/workers/wrong-clocks.ts';
import { withoutMatchingRoutes, withoutServedQueues, type Concerns } from '../../conditions/settings-safe.ts';
import type { GpuFacts } from '../../conditions/gpus-usable.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import type { UnresponsiveFacts } from '../../conditions/unresponsive-pods.ts';
import { failureOf, stateForQueues, type ConnectionState } from '../../connections/connection-state.ts';
import { connectionIn } from '../../desired/connection-volume.ts';
import { type DepthReading, narrowToPods } from '../../maintenance/depths/depth-reading.ts';
import { describeCutOffPod } from '../../observed/diagnoses/cut-off-pod.ts';
import { mayKnowUnknownTask } from '../../observed/workers/worker-groups.ts';
import { podUidGroup, poolKeyOf } from '../../observed/reflectors.ts';
import { poolsSharingWork } from '../../observed/serving-pools.ts';
import { observeStartup } from './pool-startup.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { LastTaskTimes } from '../../observed/workers/last-task-times.ts';
import type { Deployment, Pod } from '../../observed/observed-objects.ts';
import { isLivePod, podFactsOf } from '../../observed/workers/pod-facts.ts';
import { queuesOf as taskQueuesOf, routedQueueOf, wireNameOf } from '../../observed/task-queues.ts';
import type { TaskTimes } from '../../observed/workers/task-times.ts';
import { workerPodsOf, type WorkerPod } from '../../observed/workers/worker-pods.ts';
import {
  findDemand,
  findQueueCapacities,
  findQueueLimits,
  isAdaptive,
  type DemandSources,
  type ServingPool,
} from './pool-demand.ts';
import type { QueueLimits } from './queue-loads.ts';
import { type PoolQueues, queuesOfPool } from '../../observed/pool-queues.ts';
import type { ReplacementReport } from '#core/resources/worker-pool/replaced-processes.ts';

/** Everything that was observed about a pool at one moment. */
export interface PoolObservation {
  readonly queues: Result<PoolQueues, PoolProblem>;
  /** Absent when the queues have no common connection. */
  readonly connection?: ConnectionState;
  readonly deployment?: Deployment;
  /** The current `spec.replicas` of the Deployment. */
  readonly currentReplicas: number;
  readonly pods: readonly PodFacts[];
  /** The names of the pods whose workers report to the broker. Absent while unknown. */
  readonly reporting?: ReadonlySet<string>;
  /** The reporting pods whose processes cannot start a task yet. */
  readonly loading?: ReadonlySet<string>;
  /** The pods whose workers have stopped reporting. They are not in `pods`. */
  readonly unresponsive?: UnresponsiveFacts;
  /** Present for a pool with an accelerator, unless its check is off. */
  readonly gpus?: GpuFacts;
  /** Describes a draining pod that is cut off from Redis. */
  readonly cutOff?: CauseReport;
  readonly startup?: StartupStatus;
  /** What each pod that is not ready waits for, by its name. */
  readonly startPhases?: ReadonlyMap<string, StartPhase>;
  /** By the name of the pod. */
  readonly replacements?: ReadonlyMap<string, ReplacementReport>;
  readonly wrongClocks?: WrongClocks;
  readonly remoteControl?: RemoteControlStatus | undefined;
  /** The concerns that its Celery workers have reported about their settings. Absent until one has reported. */
  readonly concerns?: Concerns;
  /** The work that the pool should scale for. Absent while unknown. */
  readonly demand?: Demand;
  /** The part of that work that is known, while the depth of a queue is not. */
  readonly partialDemand?: Demand;
  /** Its live pods with the number of tasks that each has claimed. Absent while unknown. */
  readonly workers?: readonly WorkerPod[];
  /** The busy and free slots of its workers. Absent while unknown. */
  readonly slots?: { readonly busy: number; readonly free: number; readonly closedForSuspects?: number };
  /** The leases of its workers. Absent while unknown. */
  readonly leases?: readonly WorkerLease[];
  /** The slots of its pods that no task may use at present. Absent if there are none. */
  readonly closedSlots?: number;
  /** The latest ejection of each live pod that has had one. Absent while unknown. */
  readonly ejections?: ReadonlyMap<Pod, StoredEjection>;
  /** When one of its pods last had a task. Absent if this operator has seen none. */
  readonly lastTaskAtMs?: number;
  readonly continuesCanvases?: boolean | undefined;
  /** Describes the first of its queues that is unavailable. */
  readonly queueOutage?: string;
  /** Present for a pool that may start pods ahead, while its queues can be read. */
  readonly outlook?: PoolOutlook;
  /** Present for a pool with the adaptive policy, while its queues can be read. */
  readonly queueLimits?: QueueLimits;
}

/** What `startAhead` needs to know besides the forecast. */
interface PoolOutlook {
  readonly capacities: ReadonlyMap<string, QueueCapacity>;
  /** How many messages workers have taken from its queues so far. */
  readonly takenEver: number;
  /** Whether the operator has loaded all runs of the connection. */
  readonly areRunsKnown: boolean;
}

type Deps = Pick<ControllerDeps, 'reflectors' | 'connections' | 'depths' | 'stuckPools' | 'probedPools' | 'config'> & {
  readonly silent?: ControllerDeps['silent'];
  readonly taskTimes: Pick<TaskTimes, 'meanOf'>;
  readonly lastTasks: Pick<LastTaskTimes, 'atMsOf'>;
  /** The fraction of each queue's messages that is due, as `EtaSampler` estimates it. */
  readonly dueFractions?: ReadonlyMap<string, number>;
};

/** Collects everything that a decision about the pool needs. */
export function observePool(pool: WorkerPool, deployment: Deployment | undefined, deps: Deps): PoolObservation {
  const { reflectors } = deps;
  const key = keyOf(pool);
  const queues = queuesOf(pool, deps);
  const pods = reflectors.pods.group(key);
  const work = queues.ok
    ? observeWork(pool, queues.value, { pods, deps })
    : observeWithoutQueues(pool, deployment, deps);
  return {
    queues,
    ...(deployment === undefined ? {} : { deployment }),
    currentReplicas: deployment?.spec?.replicas ?? 0,
    ...observeStartup(pool, pods.filter(isLivePod), work.leases ?? [], deps.config.showResults),
    continuesCanvases: continuesCanvases(pool, pods, work.leases),
    remoteControl: remoteControlOf(pool, deps),
    ...work,
  };
}

/** Whether the pool's image is known to have a worker, which continues worker-driven runs. Undefined until then. */
function continuesCanvases(
  { metadata, spec, status = {} }: WorkerPool,
  pods: readonly Pod[],
  leases: readonly WorkerLease[] = [],
): boolean | undefined {
  if (spec.runtime === 'Celery' || spec.image === undefined) return true;
  const uids = new Set(pods.map((pod) => pod.metadata.uid));
  if (leases.some(({ podUid }) => uids.has(podUid))) return true;
  return status.observedGeneration === metadata.generation ? status.continuesCanvases : undefined;
}

/** The pool's status stands in until the operator has read Redis. */
function remoteControlOf(pool: WorkerPool, deps: Deps): RemoteControlStatus | undefined {
  if (pool.spec.runtime !== 'Celery') return undefined;
  const queues = queuesOf(pool, deps);
  const found = queues.ok ? deps.depths.remoteControl.get(queues.value.ref)?.get(pool.metadata.uid) : undefined;
  if (found === undefined) return pool.status?.remoteControl;
  return Object.keys(found).length === 0 ? undefined : found;
}

/** Fails for a queue that reaches another namespace's keys, so that no pod template gets its name. */
function queuesOf(pool: WorkerPool, { reflectors, connections }: Deps): Result<PoolQueues, PoolProblem> {
  const find = (name: string) => reflectors.taskQueues.get(`${pool.metadata.namespace}/${name}`);
  const queues = queuesOfPool(pool, find);
  if (!queues.ok) return queues;
  const { ref, queueNames } = queues.value;
  const state = stateForQueues(connections.get(ref), queueNames);
  if (state.state === 'Ready') return queues;
  const failure = failureOf(state);
  const refused = pool.spec.queues.find((name) => find(name)?.status?.claim?.isRefused);
  if (failure?.reason !== 'ConnectionTaken' && refused === undefined) return queues;
  const why = failure?.message ?? `TaskQueue ${refused} overlaps with the keys of another namespace`;
  return fail({ reason: 'ConnectionNotReady', ...reportCause('ConnectionNotReady', { connection: ref.name }, why) });
}

/**
 * A pool whose TaskQueues are all deleted has no work. Its pods may still run tasks, which only the connection that they
 * mount can tell.
 */
function observeWithoutQueues(
  pool: WorkerPool,
  deployment: Deployment | undefined,
  deps: Deps,
): Partial<PoolObservation> {
  const { reflectors, connections, depths } = deps;
  const { namespace } = pool.metadata;
  const name = connectionIn(deployment);
  const hasQueue = pool.spec.queues.some((queue) => reflectors.taskQueues.get(`${namespace}/${queue}`) !== undefined);
  if (hasQueue || name === undefined) return {};
  const demand = { waiting: 0, held: 0, inFlight: 0 };
  if (deployment?.spec?.replicas === 0) return { demand };
  const connection = connections.get({ namespace, name });
  const reading = depths.get({ namespace, name });
  const workers = reading && workerPodsOf(reflectors.pods.group(keyOf(pool)), reading);
  return { connection, ...(workers && { workers, demand }) };
}

function observeWork(
  pool: WorkerPool,
  queues: PoolQueues,
  { pods, deps }: { pods: readonly Pod[]; deps: Deps },
): Partial<PoolObservation> {
  const { connections, depths, reflectors, config } = deps;
  const connection = connections.get(queues.ref);
  const wholeReading = depths.get(queues.ref);
  if (wholeReading === undefined) return { connection };
  const podUids = pods.map(({ metadata }) => metadata.uid ?? '');
  const reading = narrowToPods(wholeReading, podUids);
  const sharingPools = poolsSharingWork(reflectors, pool.metadata.namespace, pool.spec.queues).flatMap((other) => {
    const served = queuesOf(other, deps);
    return served.ok && other.metadata.deletionTimestamp === undefined ? [{ pool: other, queues: served.value }] : [];
  });
  const sources = sourcesOf(wholeReading, deps);
  const demand = findDemand({ pool, queues }, sharingPools, sources);
  const unknownTasks = { ref: queues.ref, reports: reading.unknown ?? [] };
  const needsOnePod =
    deps.probedPools.has(keyOf(pool)) ||
    (unknownTasks.reports.length > 0 &&
      mayKnowUnknownTask(pool, unknownTasks, { reflectors, defaultImage: config.workerImage }));
  const slots = slotsOf(pods, reading);
  const reporting = reportingPods(pods, reading.leases);
  const seen = {
    concerns: concernsOf(pods, reading, queues, deps),
    reporting,
    queueOutage: describeOutage(queues, reading),
    cutOff: describeCutOffPod(pods, deps.silent?.get(queues.ref)),
    loading: reportingPods(
      pods,
      reading.leases.filter(({ isLoading }) => isLoading === true),
    ),
    slots,
    closedSlots: closedSlotsOf(reading, demand),
    ejections: ejectionsOf(pods, reading),
    wrongClocks: wrongClocksOf(pods, reading.leases, pool.status?.wrongClocks),
    workers: workerPodsOf(pods, reading),
    leases: reading.leases,
    replacements: replacementsOf(pods, reading),
    lastTaskAtMs: deps.lastTasks.atMsOf(keyOf(pool)),
    outlook: outlookOf({ pool, queues }, sharingPools, sources),
    queueLimits: isAdaptive(pool) ? findQueueLimits({ pool, queues }, sharingPools, sources) : undefined,
  };
  const known = needsOnePod ? atLeastOne(demand) : demand;
  const isComplete = queues.queueNames.every((queue) => reading.waiting.has(queue));
  return { connection, ...defined(seen), ...defined(isComplete ? { demand: known } : { partialDemand: known }) };
}

function describeOutage({ queueNames }: PoolQueues, { outages }: DepthReading): string | undefined {
  const found = [...(outages ?? [])].find(([name]) => queueNames.includes(name));
  return found && queueOutageText(...found);
}

function sourcesOf(reading: DepthReading, deps: Deps): DemandSources {
  const { reflectors, dueFractions, taskTimes, stuckPools } = deps;
  return {
    reading,
    dueFractions,
    poolKeyOf: (podUid) => reflectors.pods.group(podUidGroup(podUid)).map(poolKeyOf)[0],
    remoteControlOf: (other) => remoteControlOf(other, deps),
    taskMsOf: (other) => taskTimes.meanOf(other),
    stuckOf: (key) => {
      const running = stuckPools.get(key)?.running;
      return running === undefined
        ? undefined
        : { running, requested: reflectors.deployments.get(key)?.spec?.replicas ?? 0 };
    },
  };
}

function outlookOf(
  own: ServingPool,
  sharingPools: readonly ServingPool[],
  sources: DemandSources,
): PoolOutlook | undefined {
  if (own.pool.spec.autoscaling?.startAhead === undefined && !startsForExpiring(own.pool.spec, undefined))
    return undefined;
  const { takenEver, scheduled } = sources.reading;
  return {
    capacities: findQueueCapacities(own, sharingPools, sources),
    takenEver: own.queues.queueNames.reduce((sum, queue) => sum + (takenEver?.get(queue) ?? 0), 0),
    areRunsKnown: scheduled !== undefined,
  };
}

/** Demands one pod, for a task that the other pools do not know or for a query about the app's routes. */
function atLeastOne(demand: Demand | undefined): Demand | undefined {
  return demand === undefined || sumDemand(demand) > 0 ? demand : { ...demand, waiting: 1 };
}

function reportingPods(pods: readonly Pod[], leases: readonly WorkerLease[]): ReadonlySet<string> {
  const reportingUids = new Set(leases.map(({ podUid }) => podUid));
  return new Set(
    pods.filter(({ metadata }) => reportingUids.has(metadata.uid ?? '')).map(({ metadata }) => metadata.name),
  );
}

/** The union of the concerns of all its workers, which differ during a rollout. */
function concernsOf(
  pods: readonly Pod[],
  { leases }: DepthReading,
  { ref }: PoolQueues,
  { reflectors }: Deps,
): Concerns | undefined {
  const podUids = new Set(pods.filter(isLivePod).map(({ metadata }) => metadata.uid));
  const reported = leases.flatMap(({ podUid, concerns }) =>
    podUids.has(podUid) && concerns ? [Object.entries(concerns)] : [],
  );
  if (reported.length === 0) return undefined;
  const byReason = Map.groupBy(reported.flat(), ([reason]) => reason);
  const all = [...byReason].map(([reason, found]) => [reason, [...new Set(found.flatMap(([, what]) => what))]]);
  const served = new Set(taskQueuesOf(reflectors, ref).map(wireNameOf));
  const concerns = withoutServedQueues(Object.fromEntries(all) as Concerns, served);
  return withoutMatchingRoutes(concerns, () => reflectors.taskQueues.group(ref.namespace).map(routedQueueOf));
}

/**
 * Undefined while a ready worker has not reported yet, because the sum would count its slots as zero. A cordoned worker
 * has no free slots.
 */
function slotsOf(pods: readonly Pod[], { leases, cordoned, ejections }: DepthReading): PoolObservation['slots'] {
  const leaseByPod = new Map(leases.map((lease) => [lease.podUid, lease]));
  const hasNotReported = (pod: Pod): boolean => !leaseByPod.has(pod.metadata.uid ?? '') && podFactsOf(pod).isReady;
  if (pods.filter(isLivePod).some(hasNotReported)) return undefined;
  const poolLeases = pods.flatMap(({ metadata }) => leaseByPod.get(metadata.uid ?? '') ?? []);
  // Tasks that a worker holds for later use no slot, although its lease counts them. A batch uses one.
  const busyOf = ({ busy, slots, room = slots, done }: WorkerLease): number =>
    Math.min(done?.batchSize === undefined ? busy : done.running, room);
  const busy = poolLeases.reduce((sum, lease) => sum + busyOf(lease), 0);
  const uncordoned = poolLeases.filter(
    ({ podUid }) => cordoned?.has(podUid) !== true && !isEjected(ejections?.get(podUid)),
  );
  const freeOf = (lease: WorkerLease): number =>
    Math.max(0, (lease.room ?? lease.slots) - busyOf(lease) - (lease.loadingSlots ?? 0));
  const closedForSuspects = poolLeases
    .filter(({ isolatesSuspect }) => isolatesSuspect)
    .reduce((sum, { slots, room = slots }) => sum + Math.max(0, slots - room), 0);
  const free = uncordoned.reduce((sum, lease) => sum + freeOf(lease), 0);
  return { busy, free, ...(closedForSuspects === 0 ? {} : { closedForSuspects }) };
}

function replacementsOf(pods: readonly Pod[], { leases }: DepthReading): ReadonlyMap<string, ReplacementReport> {
  return new Map(
    leases.flatMap(({ podUid, replaced }) => {
      const pod = replaced && pods.find(({ metadata }) => metadata.uid === podUid);
      return replaced === undefined || pod === undefined ? [] : [[pod.metadata.name, replaced] as const];
    }),
  );
}

function ejectionsOf(pods: readonly Pod[], { ejections }: DepthReading): ReadonlyMap<Pod, StoredEjection> {
  return new Map(
    pods.filter(isLivePod).flatMap((pod) => {
      const ejection = ejections?.get(pod.metadata.uid ?? '');
      return ejection === undefined ? [] : [[pod, ejection] as const];
    }),
  );
}

/**
 * A suspect, which is a task that may have killed its worker, runs alone and closes the pod's other slots. The idle
 * slots of an ejected pod count only while there is work, so that the pool can still scale to zero.
 */
function closedSlotsOf({ leases, ejections }: DepthReading, demand: Demand | undefined): number | undefined {
  const hasWork = demand !== undefined && sumDemand(demand) > 0;
  // A restart waits for the running tasks, which may take hours. Without any, it is quicker than a new pod.
  const staysOut = ({ podUid, busy }: WorkerLease): boolean => {
    const state = ejections?.get(podUid)?.state;
    return state === 'Ejected' || (state === 'Restarting' && busy > 0);
  };
  // `withGpus` counts the slots of a pod that has lost a GPU. One whose server is down counts like a starting pod.
  const closed = leases
    .filter(({ gpu, downServer }) => gpu?.hasStopped !== true && downServer === undefined)
    .map((lease) => (hasWork && staysOut(lease) ? { ...lease, room: lease.busy } : lease))
    .reduce((sum, { slots, room = slots }) => sum + Math.max(0, slots - room), 0);
  return closed === 0 ? undefined : closed;
}
