import type { TaskQueue } from '#core/resources/task-queue.ts';
import { keyOf, nameOf } from '#io/kube/object.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { RunningController } from '../../control/controller.ts';
import type { QueueFlows } from '../../depths/queue-flows.ts';
import { queuesOf, wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { dropRules } from './queue-rules.ts';
import type { QueueFactsWatch } from './queue-facts-watch.ts';
import type { ValueStoreWatch } from './value-store-watch.ts';

/** Has TaskQueues looked at whenever something may have changed for them. Returns functions that end this. */
export function wakeQueues(
  running: RunningController,
  deps: ControllerDeps & {
    readonly facts: QueueFactsWatch;
    readonly flows: QueueFlows;
    readonly stores: ValueStoreWatch;
  },
): readonly (() => void)[] {
  const { reflectors, connections, depths, stalled, facts, flows, stores } = deps;
  return [
    facts.follow((ref) => enqueueOfConnection(deps, running, ref)),
    stores.follow((ref) => enqueueOfConnection(deps, running, ref)),
    reflectors.taskQueues.subscribe(({ key, object, previous }) => {
      running.enqueue(key);
      if (object === undefined && previous !== undefined) void dropRules(previous, deps);
      if (object?.metadata.generation !== previous?.metadata.generation)
        enqueueNeighbours(deps, running, [object, previous]);
    }),
    connections.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    depths.subscribe(({ ref, queues }) => enqueueOnWire(deps, running, { ref, queues })),
    flows.subscribe((change) => enqueueOnWire(deps, running, change)),
    stalled.subscribe(({ ref, queueName }) => enqueueOnWire(deps, running, { ref, queues: new Set([queueName]) })),
    reflectors.workerPools.subscribe(({ key, object, previous }) => {
      if (object?.metadata.generation !== previous?.metadata.generation)
        enqueueServed(deps, running, nameOf(key).namespace);
    }),
  ];
}

function enqueueOfConnection({ reflectors }: ControllerDeps, running: RunningController, ref: ConnectionRef): void {
  for (const queue of queuesOf(reflectors, ref)) running.enqueue(keyOf(queue));
}

function enqueueOnWire(
  { reflectors }: ControllerDeps,
  running: RunningController,
  { ref, queues }: { readonly ref: ConnectionRef; readonly queues: ReadonlySet<string> },
): void {
  for (const queue of queues.size === 0 ? [] : queuesOf(reflectors, ref)) {
    if (queues.has(wireNameOf(queue))) running.enqueue(keyOf(queue));
  }
}

/** Queues whose condition depends on the WorkerPools of their namespace. */
function enqueueServed(deps: ControllerDeps, running: RunningController, namespace: string): void {
  for (const { ref, queueName } of deps.stalled.in(namespace))
    enqueueOnWire(deps, running, { ref, queues: new Set([queueName]) });
  for (const queue of deps.reflectors.taskQueues.group(namespace))
    if (queue.spec.canvases !== undefined || queue.spec.weight !== undefined) running.enqueue(keyOf(queue));
}

/**
 * A queue's routes and name are compared with those of the others in its namespace. In other namespaces, a TaskQueue may
 * name the same queue of a shared broker.
 */
function enqueueNeighbours(
  { reflectors }: ControllerDeps,
  running: RunningController,
  versions: readonly (TaskQueue | undefined)[],
): void {
  const changed = versions.filter((version) => version !== undefined);
  const [names, namespaces] = [changed.map(wireNameOf), changed.map(({ metadata }) => metadata.namespace)];
  for (const other of reflectors.taskQueues.list())
    if (namespaces.includes(other.metadata.namespace) || names.includes(wireNameOf(other)))
      running.enqueue(keyOf(other));
}
