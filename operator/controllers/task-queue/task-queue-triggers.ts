// The subscriptions of the TaskQueue controller. They enqueue a TaskQueue for reconciliation when its spec, connection,
// depth, pools or related queues change.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { RunningController } from '../../control/controller.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import type { QueueFlows } from '../../maintenance/depths/queue-flows.ts';
import { queueNameGroup, routeGroups } from '../../observed/object-groups.ts';
import { queuesOf, queuesOnWire, wireNameOf } from '../../observed/task-queues.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { dropRules } from './queue-rules.ts';

/** Subscribes to every change that affects a TaskQueue. Returns the functions that unsubscribe. */
export function subscribeTaskQueueTriggers(
  running: RunningController,
  deps: ControllerDeps & { readonly flows: QueueFlows },
): readonly (() => void)[] {
  const { reflectors, connections, depths, stalled, stuckPools, brokerFacts, flows, valueStoreProblems } = deps;
  const groups = new GroupWaker((group) => {
    const queues = reflectors.taskQueues.group(group);
    for (const queue of queues) running.enqueue(keyOf(queue));
    return queues.length;
  }, deps.timers);
  return [
    () => groups.close(),
    deps.canvasQueueLimits.subscribe((key) => running.enqueue(key)),
    brokerFacts.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    deps.appBindings.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    deps.redisServers.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    deps.redisMemoryVerdicts.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    deps.queueDiagnoses.subscribe((ref) => enqueueDiagnosed(deps, running, ref)),
    valueStoreProblems.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    reflectors.taskQueues.subscribe(({ key, object, previous }) => {
      running.enqueue(key);
      if (object?.metadata.generation === previous?.metadata.generation) return;
      if (previous !== undefined) void dropRules(previous, deps);
      for (const group of new Set([object, previous].flatMap(relatedQueueGroups))) groups.wake(group);
    }),
    connections.subscribe((ref) => enqueueOfConnection(deps, running, ref)),
    depths.subscribe(({ ref, queues }) => enqueueByQueueName(deps, running, { ref, queues })),
    flows.subscribe((change) => enqueueByQueueName(deps, running, change)),
    stalled.subscribe(({ ref, queueName }) => enqueueByQueueName(deps, running, { ref, queues: new Set([queueName]) })),
    stuckPools.subscribe((namespace) => {
      for (const { ref, queueName } of stalled.in(namespace))
        enqueueByQueueName(deps, running, { ref, queues: new Set([queueName]) });
    }),
    reflectors.workerPools.subscribe(({ object, previous }) => {
      if (isSameGeneration(object, previous)) return;
      for (const pool of [object, previous]) if (pool !== undefined) enqueueServed(deps, running, pool);
    }),
  ];
}

function isSameGeneration(pool: WorkerPool | undefined, previous: WorkerPool | undefined): boolean {
  return pool?.metadata.generation === previous?.metadata.generation;
}

function enqueueOfConnection({ reflectors }: ControllerDeps, running: RunningController, ref: ConnectionRef): void {
  for (const queue of queuesOf(reflectors, ref)) running.enqueue(keyOf(queue));
}

/** Enqueues the queues that have diagnoses, or had some. */
function enqueueDiagnosed(deps: ControllerDeps, running: RunningController, ref: ConnectionRef): void {
  const diagnosed = deps.queueDiagnoses.get(ref);
  for (const queue of queuesOf(deps.reflectors, ref))
    if (queue.status?.diagnoses !== undefined || diagnosed?.has(queue.metadata.name)) running.enqueue(keyOf(queue));
}

function enqueueByQueueName(
  { reflectors }: ControllerDeps,
  running: RunningController,
  { ref, queues }: { readonly ref: ConnectionRef; readonly queues: ReadonlySet<string> },
): void {
  for (const name of queues) for (const queue of queuesOnWire(reflectors, ref, name)) running.enqueue(keyOf(queue));
}

/** The conditions of a queue depend on the pools that serve it, or another TaskQueue for the same broker queue. */
function enqueueServed(deps: ControllerDeps, running: RunningController, { metadata, spec }: WorkerPool): void {
  for (const name of spec.queues) {
    const queue = deps.reflectors.taskQueues.get(`${metadata.namespace}/${name}`);
    if (queue === undefined) continue;
    const ref = { namespace: metadata.namespace, name: queue.spec.connection };
    enqueueByQueueName(deps, running, { ref, queues: new Set([wireNameOf(queue)]) });
  }
}

/**
 * The index groups of the TaskQueues that a change affects. A queue's routes and broker queue name are compared with
 * those of the others in its namespace. In other namespaces, a TaskQueue may name the same queue of a shared broker,
 * and the older one sets the rules.
 */
function relatedQueueGroups(queue: TaskQueue | undefined): readonly string[] {
  return queue === undefined ? [] : [queueNameGroup(wireNameOf(queue)), ...routeGroups(queue)];
}
