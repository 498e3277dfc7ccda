// Part of `kubectl arpeggio why`: the faults of a TaskQueue's infrastructure. Its connection may be broken, its store
// for large values may be unavailable, or tasks may be stranded where the queue was before it moved.
import { defined } from '#core/base/defined.ts';
import { clientLimitMessage } from '#core/connection/redis-clients.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import { commandOfCauses } from '../status-causes.ts';
import { describeCommand, patchCommand } from '../suggested-commands.ts';
import { leftBehindText } from './left-behind.ts';
import { conditionOf, type Cause, type ObservedQueue } from '../why.ts';

/** With these reasons a queue is not ready, but its connection works. */
const stillServed: ReadonlySet<string> = new Set<TaskQueueReason>([
  'QueueFull',
  'RouteConflict',
  'TakenByWorkers',
  'QueueNameTaken',
  'ParkedWithoutPool',
  'SortingFails',
]);

export function connectionTrouble(queue: ObservedQueue): Cause | undefined {
  const { metadata, spec } = queue;
  const ready = conditionOf(queue, 'Ready');
  if (ready?.status !== 'False' || stillServed.has(ready.reason)) return undefined;
  const commands: Readonly<Record<string, string>> = {
    ConnectionNotFound: `kubectl get secrets -n ${metadata.namespace} --field-selector type=arpeggio.dev/connection`,
    ConnectionInvalid: `kubectl edit secret ${spec.connection} -n ${metadata.namespace}`,
  };
  return {
    cause: 'ConnectionNotReady',
    sentence: `TaskQueue ${metadata.name}: ${ready.message}`,
    command: commands[ready.reason] ?? describeCommand('taskqueues', metadata),
  };
}

/** Returns the cause if new pods cannot start, and running ones may be unable to store results. */
export function clientLimitCause({ metadata, status }: ObservedQueue): Cause | undefined {
  const server = status?.redisServers?.find(({ refusesClients }) => refusesClients);
  if (server === undefined) return undefined;
  const sentence = `the Redis at ${server.address} ${clientLimitMessage}`;
  return { cause: 'RedisRefusesClients', sentence, command: `kubectl arpeggio pools -n ${metadata.namespace}` };
}

/** Returns the cause if the store for large values does not work, so that tasks with a large result cannot finish. */
export function valueStoreProblem(queue: ObservedQueue): Cause | undefined {
  const { name, namespace } = queue.metadata;
  const ready = conditionOf(queue, 'Ready');
  if (ready?.reason !== 'ValueStoreUnavailable') return undefined;
  return {
    cause: 'ValueStoreUnavailable',
    sentence: `TaskQueue ${name}: ${ready.message}`,
    ...defined({ command: commandOfCauses(ready, namespace) }),
  };
}

/** Returns the cause if tasks wait in a former location of the queue. */
export function leftBehindCause({ metadata, status }: ObservedQueue): Cause | undefined {
  const location = status?.movedFrom?.find(({ waiting = 0 }) => waiting > 0);
  if (location === undefined) return undefined;
  return {
    cause: 'TasksLeftBehind',
    sentence: `TaskQueue ${metadata.name} has moved: ${leftBehindText(location)}`,
    command: patchCommand('taskqueues', metadata, { connection: location.connection, queueName: location.queueName }),
  };
}
