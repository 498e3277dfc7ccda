// The TaskQueue controller. It declares the queue in the broker, stores its pause and limits for workers, and writes
// its conditions and message counts to status.
import { defined } from '#core/base/defined.ts';
import { claimOf } from '#core/connection/key-overlaps.ts';
import type { QueueClaim } from '#core/resources/task-queue/queue-claim.ts';
import type { TaskQueue, TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import { findRouteConflict } from '#core/queues/routing/route-conflicts.ts';
import { diagnosesInStatus } from '#core/reports/why/backlog/diagnoses-in-status.ts';
import { leftBehindText } from '#core/reports/why/queues/left-behind.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { keyOf } from '#io/kube/object.ts';
import { buildConditions, formatConditionTime, type Verdict } from '../../conditions/condition-list.ts';
import { findHeaderWarnings, findKeyRulesProblem } from '../../conditions/keyed-queue-problems.ts';
import { judgeTakesCanvases } from '../../conditions/takes-canvases.ts';
import { judgeTaskQueueReady, type TaskQueueFacts } from '../../conditions/task-queue-ready.ts';
import {
  type ConnectionFailure,
  type ConnectionState,
  failureOf,
  type OpenConnection,
  stateForQueues,
  queueRefusalOf,
} from '../../connections/connection-state.ts';
import type { Requeue } from '../../control/controller.ts';
import { QueueFlows } from '../../maintenance/depths/queue-flows.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { routeGroups } from '../../observed/object-groups.ts';
import { isLive, isOlder, queuesOnWire, routedQueueOf, wireNameOf } from '../../observed/task-queues.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import { servingWorkers } from '../../observed/workers/serving-workers.ts';
import { causeOfStall } from '../../observed/diagnoses/stall-cause.ts';
import { isServedByPool } from '../../observed/diagnoses/unserved-queues.ts';
import { recountIntervalMs, FormerLocations, type FormerLocation } from './former-locations.ts';
import {
  bindingWarningsOf,
  mismatchRecheckIntervalMs,
  QueueDeclarer,
  type DeclarationFindings,
} from './queue-declarer.ts';
import {
  clientLimitWarningsOf,
  countUntrackedInFlight,
  messagesKeptOf,
  redisServersOf,
  withoutOutdatedConditions,
} from './queue-facts.ts';
import { statusCountsOf } from './queue-status-counts.ts';
import { storeRules } from './queue-rules.ts';
import { QueueStatusWriter } from './queue-status-writer.ts';
import { subscribeTaskQueueTriggers } from './task-queue-triggers.ts';

/** How long until a failure to declare a queue or store its rules is retried. */
const retryIntervalMs = 5_000;
/** How long until it is verified that the stored rules are still there. */
const verifyRulesAfterMs = 2_000;

/** Creates the controller and the subscriptions that trigger it. */
export function createTaskQueueController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, depths, timers } = deps;
  const { taskQueues } = reflectors;
  const writer = new QueueStatusWriter(deps);
  const declarer = new QueueDeclarer();
  const stops = [] as (() => void)[];
  const formerLocations = new FormerLocations();
  const flows = new QueueFlows({
    depths,
    workersOf: (ref, { leases }) => servingWorkers(reflectors, ref, leases),
    nowMs: () => timers.nowMs(),
  });
  return {
    controller: {
      name: 'task-queue',
      reconcile: async (key): Promise<Requeue | undefined> => {
        const queue = taskQueues.get(key);
        if (queue?.metadata.deletionTimestamp !== undefined || queue === undefined) {
          writer.forget(key);
          formerLocations.forget(key);
          return undefined;
        }
        const claim = await claimQueue(queue, deps);
        const stored = (await declarer.prepare(queue, deps)) ?? (await storeRules(queue, deps));
        const declared = declarer.findingsOf(queue, deps);
        const found = { claim, stored, declared, movedFrom: await formerLocations.drain(queue, deps) };
        // No event says that the operator has a key again.
        const forKey = deps.sealKeys.whyMissing === undefined ? undefined : { requeueAfterMs: retryIntervalMs };
        return requeueFor(found, (await writer.write(queue, statusOf(queue, { ...deps, flows }, found))) ?? forKey);
      },
    },
    concurrency: 8,
    wire: (running) => {
      stops.push(...subscribeTaskQueueTriggers(running, { ...deps, flows }));
    },
    close: () => {
      for (const stop of stops) stop();
      flows.close();
      return Promise.resolve();
    },
  };
}

/** What a reconcile has learned from the brokers. */
interface BrokerFindings {
  readonly claim: TaskQueueStatus['claim'];
  readonly stored: ConnectionFailure | 'Stored' | undefined;
  readonly declared: DeclarationFindings;
  readonly movedFrom: readonly FormerLocation[];
}

function requeueFor({ stored, declared, movedFrom }: BrokerFindings, later: Requeue | undefined): Requeue | undefined {
  if (stored !== undefined) return { requeueAfterMs: stored === 'Stored' ? verifyRulesAfterMs : retryIntervalMs };
  if (movedFrom.length > 0) return { requeueAfterMs: Math.min(recountIntervalMs, later?.requeueAfterMs ?? Infinity) };
  // No event says that a pod of the queue has become ready.
  if (declared.lacksBindings === true) return { requeueAfterMs: retryIntervalMs };
  return (
    later ??
    ((declared.difference ?? declared.bindingRefusal) === undefined
      ? undefined
      : { requeueAfterMs: mismatchRecheckIntervalMs })
  );
}

function statusOf(
  queue: TaskQueue,
  deps: ControllerDeps & { readonly flows: QueueFlows },
  { claim, stored, declared, movedFrom }: BrokerFindings,
): TaskQueueStatus {
  const { connections, depths, brokerFacts, flows, nowMs } = deps;
  const { namespace, generation } = queue.metadata;
  const ref = { namespace, name: queue.spec.connection };
  const queueName = wireNameOf(queue);
  const state = stateForQueues(connections.get(ref), [queueName]);
  const facts = brokerFacts.get(ref);
  const redisServers = redisServersOf(queue, state, deps.redisServers.get(ref));
  const verdict = judgeTaskQueueReady({
    ...factsOf(queue, state, deps),
    // A write that fails on a failing connection only repeats that cause, with less detail.
    ...(typeof stored === 'object' && failureOf(state) === undefined ? { connectionState: stored } : {}),
    ...defined({ difference: declared.difference }),
    warnings: [
      ...bindingWarningsOf(queueName, declared),
      ...clientLimitWarningsOf(redisServers),
      ...leftBehindWarningsOf(namespace, movedFrom, deps),
      ...warningsOf(state, queueName),
      ...headerWarningsOf(queue, deps),
      ...valueStoreWarningsOf(queue, deps),
    ],
  });
  const judgedAt = { generation, now: formatConditionTime(nowMs()) };
  const hold = deps.canvasQueueLimits.get(keyOf(queue));
  const numbers = statusCountsOf(queue, queueName, {
    reading: depths.get(ref),
    elsewhere: countUntrackedInFlight(facts, queueName),
    hold,
    flow: flows.get(ref, queueName),
    nowMs: nowMs(),
  });
  const takes = judgeTakesCanvases(queue.spec, hold, numbers.waiting, deps.sealKeys.whyMissing);
  const memory = deps.redisMemoryVerdicts.get(ref);
  const verdicts = [withValueStore(verdict, state), messagesKeptOf(queue, state, facts), takes, memory].filter(
    (each) => each !== undefined,
  );
  const conditions = buildConditions(withoutOutdatedConditions(queue, state), verdicts, judgedAt);
  return {
    observedGeneration: generation,
    queueName,
    connection: ref.name,
    ...(movedFrom.length === 0 ? {} : { movedFrom: [...movedFrom] }),
    ...(conditions.length === 0 ? {} : { conditions: [...conditions] }),
    ...defined({ redisServers, claim, lacksBindings: declared.lacksBindings || undefined }),
    ...numbers,
    ...diagnosesInStatus(deps.queueDiagnoses.get(ref)?.get(queue.metadata.name)?.diagnoses, numbers),
  };
}

function factsOf(queue: TaskQueue, state: ConnectionState, deps: ControllerDeps): TaskQueueFacts {
  const { reflectors } = deps;
  const others = routeGroups(queue)
    .flatMap((group) => reflectors.taskQueues.group(group))
    .filter(isLive);
  const routed = routedQueueOf(queue);
  const namesake = olderDuplicateOf(queue, deps);
  const routeConflict = findRouteConflict(routed, others.map(routedQueueOf));
  const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
  const valueStoreProblem = routed.valuesAbove === undefined ? undefined : deps.valueStoreProblems.get(ref);
  return {
    queueName: routed.queueName,
    connection: queue.spec.connection,
    connectionState: failureOf(state) ?? (state.state === 'Opening' ? 'Opening' : 'Ready'),
    ...(namesake === undefined ? {} : { namesake: namesake.metadata.name }),
    ...(routeConflict === undefined ? {} : { routeConflict }),
    takesCanvases: queue.spec.canvases !== undefined,
    ...conflictingPoolOf(queue, deps),
    ...poolIgnoringWeightOf(queue, state, deps),
    isPaused: queue.spec.paused === true,
    lacksValueStore:
      routed.valuesAbove !== undefined && state.state === 'Ready' && state.connection.settings.values === undefined,
    ...defined({ valueStoreProblem }),
    ...stallOf(queue, deps),
    ...readFactsOf(queue, deps),
  };
}

function leftBehindWarningsOf(
  namespace: string,
  movedFrom: readonly FormerLocation[],
  { connections }: ControllerDeps,
): readonly ConnectionFailure[] {
  const isOpening = (name: string): boolean => connections.get({ namespace, name }).state === 'Opening';
  return movedFrom
    .filter(({ connection, waiting }) => (waiting === undefined ? !isOpening(connection) : waiting > 0))
    .map((location) => ({ reason: 'TasksLeftBehind', message: leftBehindText(location) }));
}

function warningsOf(state: ConnectionState, queueName: string): readonly ConnectionFailure[] {
  if (state.state !== 'Ready') return [];
  return [state.connection.queueClaims?.problemOf(queueName), state.warning].filter((each) => each !== undefined);
}

/** Without `largeValues`, only some steps of a queue use the store, so any other problem of the queue comes first. */
function valueStoreWarningsOf({ metadata, spec }: TaskQueue, deps: ControllerDeps): readonly ConnectionFailure[] {
  const problem = deps.valueStoreProblems.get({ namespace: metadata.namespace, name: spec.connection });
  if (problem === undefined || spec.largeValues !== undefined || spec.canvases !== undefined) return [];
  const message = `steps that have binary: true or get a large value cannot use the store: ${problem}`;
  return [{ reason: 'ValueStoreUnavailable', message }];
}

function withValueStore(ready: Verdict | undefined, state: ConnectionState): Verdict | undefined {
  if (ready?.reason !== 'ValueStoreUnavailable' || state.state !== 'Ready') return ready;
  const {
    ref,
    settings: { values },
  } = state.connection;
  const cause =
    values !== undefined && 'claim' in values
      ? { reason: 'VolumeUnavailable', name: values.claim }
      : { reason: 'ObjectStoreUnavailable', connection: ref.name };
  return { ...ready, causes: [cause] };
}

function headerWarningsOf(queue: TaskQueue, { depths }: ControllerDeps): readonly ConnectionFailure[] {
  const { metadata, spec } = queue;
  if (spec.unique === undefined) return [];
  const { keyQueues } = depths.get({ namespace: metadata.namespace, name: spec.connection }) ?? {};
  return findHeaderWarnings(spec, keyQueues?.get(wireNameOf(queue)));
}

/** The facts that come from the latest depth reading. */
function readFactsOf(
  queue: TaskQueue,
  { depths, reflectors }: Pick<ControllerDeps, 'depths' | 'reflectors'>,
): Pick<TaskQueueFacts, 'isFull' | 'outage' | 'priorityLists' | 'keyRulesProblem'> {
  const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
  const queueName = wireNameOf(queue);
  const { full, outages, lists, keyQueues, failingMaintenance } = depths.get(ref) ?? {};
  const isServed = isServedByPool(reflectors, { ref, queueName });
  const isMaintenanceFailing = failingMaintenance?.has(queueName) === true;
  const keyRulesProblem = findKeyRulesProblem(queue.spec, {
    isServed,
    isMaintenanceFailing,
    keyQueues: keyQueues?.get(queueName),
  });
  return {
    isFull: full?.has(queueName) ?? false,
    priorityLists: lists?.get(queueName) ?? [],
    ...defined({ keyRulesProblem, outage: outages?.get(queueName) }),
  };
}

/** An older TaskQueue with the same queue name in the broker. */
function olderDuplicateOf(queue: TaskQueue, { reflectors }: Pick<ControllerDeps, 'reflectors'>): TaskQueue | undefined {
  const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
  return queuesOnWire(reflectors, ref, wireNameOf(queue)).find((other) => isLive(other) && isOlder(other, queue));
}

/** The first WorkerPool that wrongly serves a canvas queue. */
function conflictingPoolOf(
  { spec, metadata }: TaskQueue,
  { reflectors }: ControllerDeps,
): Pick<TaskQueueFacts, 'intruder'> {
  if (spec.canvases === undefined) return {};
  const intruder = poolsNaming(reflectors, metadata.namespace, [metadata.name]).find(isLive);
  return intruder === undefined ? {} : { intruder: intruder.metadata.name };
}

/** The first Celery pool that serves a queue with a weight, on a broker where Celery cannot apply weights. */
function poolIgnoringWeightOf(
  { spec, metadata }: TaskQueue,
  state: ConnectionState,
  { reflectors }: ControllerDeps,
): Pick<TaskQueueFacts, 'ignoresWeight'> {
  if ((spec.weight ?? 1) === 1 || state.state !== 'Ready') return {};
  const { canWeighForCelery, name: brokerName } = state.connection.broker.traits;
  if (canWeighForCelery) return {};
  const pools = poolsNaming(reflectors, metadata.namespace, [metadata.name]).filter(isLive);
  const pool = pools.find((each) => each.spec.runtime === 'Celery');
  return pool === undefined ? {} : { ignoresWeight: { pool: pool.metadata.name, brokerName } };
}

/**
 * Why no worker takes the waiting messages. Until the queue has been observed long enough, its current status says
 * whether it is stalled.
 */
function stallOf(queue: TaskQueue, deps: ControllerDeps): Pick<TaskQueueFacts, 'isUnserved' | 'brokenPool'> {
  const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
  const brokerQueue = { ref, queueName: wireNameOf(queue) };
  const wasStalled = ['NoWorkerPool', 'WorkerPoolStuck'].includes(conditionOf(queue, 'Ready')?.reason ?? '');
  const why = (deps.stalled.isStalled(brokerQueue) ?? wasStalled) ? causeOfStall(deps, brokerQueue) : undefined;
  return {
    isUnserved: why?.cause === 'NoWorkerPool',
    ...(why?.cause === 'PoolBroken' && { brokenPool: { pool: why.pool ?? '', detail: formatWhyOnOneLine(why) } }),
  };
}

/**
 * Computes `status.claim` of a TaskQueue, the record of the Redis keys that it uses. A queue keeps its claim while the
 * connection is down, because Redis may come back empty.
 */
export async function claimQueue(
  queue: TaskQueue,
  { connections }: Pick<ControllerDeps, 'connections'>,
): Promise<QueueClaim | undefined> {
  const state = connections.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
  const name = wireNameOf(queue);
  if (state.state === 'Opening' && queue.status?.queueName === name) return queue.status.claim;
  return state.state === 'Ready' ? claimOn(state.connection, queue) : claimOf(queue);
}

async function claimOn(connection: OpenConnection, queue: TaskQueue): Promise<QueueClaim | undefined> {
  const { claims, queueClaims, virtualHost = '' } = connection;
  const name = wireNameOf(queue);
  if (claims === undefined) return undefined;
  if (queueClaims?.isAccepted(queue) === false) await queueClaims.check([name]);
  const isRefused = queueRefusalOf(connection, name) !== undefined;
  const queueName = isRefused || queueClaims === undefined ? '' : name;
  return { locations: [...claims.locations], queueName, isRefused, virtualHost };
}
