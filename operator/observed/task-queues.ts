// Lookups and accessors for TaskQueues in the watch cache. A queue's wire name is its name in the broker:
// `spec.queueName`, or by default the name of the TaskQueue.
import { mergeNamespaceGroups } from '#core/resources/assign-namespaces.ts';
import { largeValueThresholdOf } from '#core/resources/task-queue/large-values.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { RoutedQueue } from '#core/queues/routing/route-table.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Config } from '../config.ts';
import { queueRefusalOf, type ConnectionRef, type OpenConnection } from '../connections/connection-state.ts';
import { connectionGroup, movedGroup, queueNameGroup, wireGroup } from './object-groups.ts';
import type { Reflectors } from './reflectors.ts';

/** The TaskQueues that use a connection. */
export function queuesOf({ taskQueues }: Pick<Reflectors, 'taskQueues'>, ref: ConnectionRef): readonly TaskQueue[] {
  return taskQueues.group(connectionGroup(ref));
}

/** The TaskQueues of a connection, without those whose key belongs to another namespace. */
export function usableQueuesOf(
  reflectors: Pick<Reflectors, 'taskQueues'>,
  connection: OpenConnection,
): readonly TaskQueue[] {
  const queues = queuesOf(reflectors, connection.ref);
  if (connection.queueClaims === undefined) return queues;
  return queues.filter((queue) => !queueRefusalOf(connection, wireNameOf(queue)));
}

/** The TaskQueues of a connection that have this wire name. */
export function queuesOnWire(
  { taskQueues }: Pick<Reflectors, 'taskQueues'>,
  ref: ConnectionRef,
  queueName: string,
): readonly TaskQueue[] {
  return taskQueues.group(wireGroup(ref, queueName));
}

/**
 * The TaskQueues with this wire name that may use the same keys of a Redis as this namespace: its own, and those of its
 * group in `sharedConnections`. One operator serves all of these, so it knows their connections.
 */
export function namesakesInGroup(
  { reflectors, config }: { readonly reflectors: Reflectors; readonly config: Pick<Config, 'sharedConnections'> },
  namespace: string,
  queueName: string,
): readonly TaskQueue[] {
  const group = mergeNamespaceGroups(config.sharedConnections)(namespace);
  return reflectors.taskQueues
    .group(queueNameGroup(queueName))
    .filter((each) => group.includes(each.metadata.namespace));
}

/** The queue's name in the broker. */
export function wireNameOf({ metadata, spec }: TaskQueue): string {
  return spec.queueName ?? metadata.name;
}

/** Whether a task of this broker queue may be in another one, because a TaskQueue is moving to it or has left it. */
export function isMoving(reflectors: Pick<Reflectors, 'taskQueues'>, ref: ConnectionRef, name: string): boolean {
  const isArriving = ({ status }: TaskQueue): boolean => {
    const { connection = ref.name, queueName = name, movedFrom = [] } = status ?? {};
    return connection !== ref.name || queueName !== name || movedFrom.some(({ waiting = 0 }) => waiting > 0);
  };
  const left = reflectors.taskQueues.group(movedGroup(ref.namespace)).flatMap(({ status }) => status?.movedFrom ?? []);
  return (
    queuesOnWire(reflectors, ref, name).some(isArriving) ||
    left.some(({ connection, queueName }) => connection === ref.name && queueName === name)
  );
}

/** Converts a TaskQueue to the input of the route table. */
export function routedQueueOf(queue: TaskQueue): RoutedQueue {
  const { connection, routes = [], tasks, largeValues } = queue.spec;
  const valuesAbove = largeValueThresholdOf(largeValues);
  return { name: queue.metadata.name, queueName: wireNameOf(queue), connection, routes, tasks, valuesAbove };
}

/** Whether the object is not being deleted. */
export function isLive({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp === undefined;
}

/**
 * Of two TaskQueues with the same wire name, the older keeps it. If both were created in the same second, they are
 * ordered by name.
 */
export function isOlder(one: TaskQueue, other: TaskQueue): boolean {
  return ageKey(one) < ageKey(other);
}

function ageKey({ metadata }: TaskQueue): string {
  return `${metadata.creationTimestamp} ${metadata.name} ${metadata.namespace}`;
}

/** The distinct wire names of a connection's queues. */
export function wireNamesOf(...[reflectors, ref]: Parameters<typeof queuesOf>): readonly string[] {
  return [...new Set(queuesOf(reflectors, ref).map(wireNameOf))];
}
