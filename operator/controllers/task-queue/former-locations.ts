// When the `connection` or `queueName` of a TaskQueue changes, its pools follow at once. This module has the tasks in
// the old broker queue moved, unless others still use that queue, and counts those that remain for `status.movedFrom`.
import { defined } from '#core/base/defined.ts';
import { maxFormerLocations, type TaskQueue, type TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { keyOf } from '#io/kube/object.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import { failureOf, stateForQueues, type OpenConnection } from '../../connections/connection-state.ts';
import { heldEtasIn, takenFromQueues } from '../../maintenance/depths/depth-reading.ts';
import { queueNameGroup } from '../../observed/object-groups.ts';
import { podUidGroup } from '../../observed/reflectors.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import { namesakesInGroup, queuesOnWire, wireNameOf } from '../../observed/task-queues.ts';
import { isLivePod } from '../../observed/workers/pod-facts.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { MoveSchedule, type Consumer } from './move-schedule.ts';
import { moveDeadLetters, moveWaitingTasks, sharesRecords, type OpenLocation } from './move-tasks.ts';

export type FormerLocation = NonNullable<TaskQueueStatus['movedFrom']>[number];
type Deps = Pick<ControllerDeps, 'config' | 'connections' | 'reflectors' | 'depths' | 'log' | 'nowMs'>;

/** How often the messages in a former location are moved and counted. */
export const recountIntervalMs = 5_000;

interface Drain {
  readonly queue: TaskQueue;
  readonly location: FormerLocation;
  readonly schedule: MoveSchedule;
}

export class FormerLocations {
  /** The drains of the latest pass, by the key of their TaskQueue. */
  readonly #drains = new Map<string, readonly Drain[]>();

  /**
   * Moves the tasks of the queue's former locations, and returns these with the number of tasks that remain in each. A
   * location is dropped when a TaskQueue names it again, its Secret is deleted, or it belongs to another namespace.
   */
  async drain(queue: TaskQueue, deps: Deps): Promise<readonly FormerLocation[]> {
    const earlier = this.#drains.get(keyOf(queue)) ?? [];
    const drains = locationsOf(queue, deps.nowMs()).map((location) => {
      const known = earlier.find((each) => idOf(each.location) === idOf(location));
      return { queue, location, schedule: known?.schedule ?? new MoveSchedule(Date.parse(location.at)) };
    });
    this.#drains.set(keyOf(queue), drains);
    return (await Promise.all(drains.map((drain) => drainLocation(drain, deps)))).flat();
  }

  forget(key: string): void {
    this.#drains.delete(key);
  }
}

function idOf({ connection, queueName, at }: FormerLocation): string {
  return `${connection}/${queueName}/${at}`;
}

function locationsOf(queue: TaskQueue, nowMs: number): readonly FormerLocation[] {
  const { connection, queueName, movedFrom = [] } = queue.status ?? {};
  const isMoved = connection !== queue.spec.connection || queueName !== wireNameOf(queue);
  if (!isMoved || connection === undefined || queueName === undefined) return movedFrom;
  return [{ connection, queueName, at: formatConditionTime(nowMs) }, ...movedFrom].slice(0, maxFormerLocations);
}

async function drainLocation(drain: Drain, deps: Deps): Promise<FormerLocation[]> {
  const { connection, queueName, at } = drain.location;
  const ref = { namespace: drain.queue.metadata.namespace, name: connection };
  if (queuesOnWire(deps.reflectors, ref, queueName).length > 0) return [];
  const state = stateForQueues(deps.connections.get(ref), [queueName]);
  if (state.state === 'Opening') return [drain.location];
  if (state.state === 'Failed')
    return ['ConnectionNotFound', 'ConnectionTaken'].includes(state.failure.reason)
      ? []
      : [{ connection, queueName, at }];
  const from = { connection: state.connection, queueName };
  if (namesakesOf(from, deps).includes('Same')) return [];
  const waiting = await moveAndCount(from, drain, deps).catch(() => undefined);
  const reading = deps.depths.get(ref);
  // The countdowns that an old pod holds return to this queue when that pod stops.
  const mayHaveHeld = reading === undefined || heldEtasIn(reading, queueName) > 0;
  const isOver = !mayHaveHeld && drain.schedule.isOver(waiting, deps.nowMs());
  return isOver ? [] : [{ connection, queueName, at, ...defined({ waiting }) }];
}

async function moveAndCount(from: OpenLocation, drain: Drain, deps: Deps): Promise<number> {
  const { queue, schedule } = drain;
  const messages = from.connection.broker.contentsOf(from.queueName).waiting;
  const warn = (err: unknown): void =>
    deps.log.warn({ ...from.connection.ref, queue: from.queueName, err }, 'could not move tasks; trying again');
  // The count has a time limit, so it comes first: a move from a silent broker would hang.
  let waiting = await messages.count();
  schedule.observe(waiting, await consumerOf(from, drain, deps), deps.nowMs());
  const to = await targetOf(from, queue, deps);
  if (to !== undefined) await moveDeadLetters(from, to).catch(warn);
  if (to !== undefined && schedule.isDue(deps.nowMs())) {
    const hasMoved = await moveWaitingTasks(from, to).catch(warn);
    schedule.recordMove(hasMoved === true, deps.nowMs());
    waiting = await messages.count();
  }
  return waiting + (to !== undefined && sharesRecords(from, to) ? 0 : await messages.countScheduled());
}

/**
 * The queue's current location, if tasks may be moved there now. The status must have that location first, or a second
 * change would leave no trace of where the tasks went. The namespace must be entitled to both queues.
 */
async function targetOf(from: OpenLocation, queue: TaskQueue, deps: Deps): Promise<OpenLocation | undefined> {
  const { metadata, spec, status } = queue;
  const isReady = status?.observedGeneration === metadata.generation && conditionOf(queue, 'Ready')?.status === 'True';
  const state = deps.connections.get({ namespace: metadata.namespace, name: spec.connection });
  if (!isReady || state.state !== 'Ready' || namesakesOf(from, deps).includes('Unknown')) return undefined;
  const to = { connection: state.connection, queueName: wireNameOf(queue) };
  for (const { connection, queueName } of [from, to]) {
    await connection.queueClaims?.check([queueName]);
    if (stateForQueues({ state: 'Ready', connection }, [queueName]).state !== 'Ready') return undefined;
  }
  return to;
}

/**
 * For each TaskQueue of any namespace with this name in its broker, whether it is the same queue. A failed connection
 * of another namespace does not count, or any tenant could stop the move. Any two namespaces can share a virtual host
 * of RabbitMQ, also under different operators, so there the status of the TaskQueue decides.
 */
function namesakesOf({ connection, queueName }: OpenLocation, deps: Deps): readonly ('Same' | 'Other' | 'Unknown')[] {
  const inGroup = namesakesInGroup(deps, connection.ref.namespace, queueName);
  return deps.reflectors.taskQueues.group(queueNameGroup(queueName)).map((queue) => {
    if (!inGroup.includes(queue)) return compareVirtualHost(queue, connection);
    const { namespace } = queue.metadata;
    const state = deps.connections.get({ namespace, name: queue.spec.connection });
    if (state.state === 'Ready') return brokerOf(state.connection) === brokerOf(connection) ? 'Same' : 'Other';
    const isOwn = namespace === connection.ref.namespace && failureOf(state)?.reason !== 'ConnectionNotFound';
    return state.state === 'Opening' || isOwn ? 'Unknown' : 'Other';
  });
}

function compareVirtualHost({ status }: TaskQueue, { virtualHost }: OpenConnection): 'Same' | 'Other' {
  return virtualHost !== undefined && status?.claim?.virtualHost === virtualHost ? 'Same' : 'Other';
}

function brokerOf({ virtualHost, rulesLocation }: OpenConnection): string {
  return virtualHost ?? rulesLocation;
}

/** On Redis, a worker shows only by the messages that it holds. A pod that is stopping takes no more. */
async function consumerOf(from: OpenLocation, { queue, location }: Drain, deps: Deps): Promise<Consumer> {
  const { reflectors } = deps;
  const { broker, ref } = from.connection;
  const { hasConsumers } = broker.transferOf(from.queueName);
  if (hasConsumers !== undefined) {
    if (!(await hasConsumers())) return 'None';
    const pools = poolsNaming(reflectors, ref.namespace, [queue.metadata.name]);
    const pods = pools.flatMap((pool) => reflectors.pods.group(keyOf(pool)));
    return pods.some(({ metadata }) => (metadata.creationTimestamp ?? '') <= location.at) ? 'Pool' : 'External';
  }
  const { taken, servedElsewhere } = deps.depths.get(ref) ?? {};
  if (servedElsewhere?.has(from.queueName) === true) return 'External';
  if (taken === undefined) return 'Unknown';
  const holders = takenFromQueues(taken, [from.queueName]).map(({ podUid }) => podUid);
  return holders.some((uid) => reflectors.pods.group(podUidGroup(uid)).some(isLivePod)) ? 'Pool' : 'None';
}
