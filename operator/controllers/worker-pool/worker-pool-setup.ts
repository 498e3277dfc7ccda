// Creates the WorkerPool controller, and subscribes it to changes of pools, queues, pods, Deployments, connections and
// queue depths.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf, type KubeObject, nameOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { RunningController } from '../../control/controller.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import { Forecasts } from '../../forecast/forecasts.ts';
import { DeviceClaims } from '../../observed/device-claims.ts';
import { LastTaskTimes } from '../../observed/workers/last-task-times.ts';
import { podUidGroup, poolKeyOf } from '../../observed/reflectors.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { TaskTimes } from '../../observed/workers/task-times.ts';
import { queuesOf, queuesOnWire, wireNameOf } from '../../observed/task-queues.ts';
import { poolsSharingWork, poolsNaming } from '../../observed/serving-pools.ts';
import { isAdaptive } from './pool-demand.ts';
import { WorkerPoolController } from './worker-pool.ts';

/** A reconcile examines all pods of its pool, so changes of a large pool's pods are coalesced for this long per pod. */
const cooldownPerPodMs = 10;

/** Creates the controller and the subscriptions that trigger it. */
export function createWorkerPoolController(deps: ControllerDeps): ControllerSetup {
  const taskTimes = new TaskTimes(deps.depths, deps.reflectors, deps.telemetry);
  const lastTasks = new LastTaskTimes(deps);
  const forecasts = new Forecasts(deps);
  const expiringForecasts = new Forecasts(deps, 'Expiring');
  const deviceClaims = new DeviceClaims();
  const stops: (() => void)[] = [
    () => taskTimes.close(),
    lastTasks.close,
    () => forecasts.close(),
    () => expiringForecasts.close(),
  ];
  return {
    controller: new WorkerPoolController({ ...deps, taskTimes, lastTasks, forecasts, expiringForecasts, deviceClaims }),
    // The Kubernetes client has the same number of connections.
    concurrency: 32,
    wire: (running) => {
      forecasts.onChange = (key) => running.enqueue(key);
      expiringForecasts.onChange = forecasts.onChange;
      deps.expiredTasks.onChange = forecasts.onChange;
      deps.poolOutcomes.onChange = forecasts.onChange;
      deviceClaims.onChange = (namespace) => {
        for (const pool of deps.reflectors.workerPools.group(namespace))
          if (isAdaptive(pool) && acceleratorOf(pool) !== undefined) running.enqueue(keyOf(pool));
      };
      stops.push(...wireObjects(deps, running), ...wireConnections(deps, running), wireDepths(deps, running));
      stops.push(...wireOwned(deps, running));
    },
    close: () => {
      for (const stop of stops) stop();
      return Promise.resolve();
    },
  };
}

function wireObjects(
  { reflectors, stuckPools, probedPools, timers }: ControllerDeps,
  running: RunningController,
): (() => void)[] {
  const { workerPools, taskQueues } = reflectors;
  const enqueue = (pools: readonly KubeObject[]): number => {
    for (const pool of pools) running.enqueue(keyOf(pool));
    return pools.length;
  };
  const inNamespace = new GroupWaker((namespace) => enqueue(workerPools.group(namespace)), timers);
  const withRouteWarning = new GroupWaker((name) => enqueue(workerPools.group(name).filter(warnsOfRoutes)), timers);
  const aroundQueue = new GroupWaker((key) => {
    const { namespace, name } = nameOf(key);
    return enqueue(poolsSharingWork(reflectors, namespace, [name]));
  }, timers);
  return [
    ...[inNamespace, withRouteWarning, aroundQueue].map((waker) => () => waker.close()),
    workerPools.subscribe((change) => {
      running.enqueue(change.key);
      if (!isNewSpec(change) && verdictOf(change.object) === verdictOf(change.previous)) return;
      // Pools share the work on their queues, so one pool's spec changes the demand for the others. They also share verdicts.
      const names = new Set([change.object, change.previous].flatMap((pool) => pool?.spec.queues ?? []));
      for (const name of names) aroundQueue.wake(`${nameOf(change.key).namespace}/${name}`);
    }),
    taskQueues.subscribe(({ key, object, previous }) => {
      if (object?.status?.lacksBindings !== previous?.status?.lacksBindings) aroundQueue.wake(key);
    }),
    taskQueues.subscribe((change) => {
      if (!isNewSpec(change)) return;
      aroundQueue.wake(change.key);
      // `SettingsSafe` compares the routes of a pool's app with those of all TaskQueues.
      if (change.object?.spec.routes?.join() !== change.previous?.spec.routes?.join())
        withRouteWarning.wake(nameOf(change.key).namespace);
      if (change.previous === undefined) return;
      // Pools on other TaskQueues with its former broker queue name no longer share work with the pools on this queue.
      const ref = { namespace: change.previous.metadata.namespace, name: change.previous.spec.connection };
      const [sameNamed] = queuesOnWire(reflectors, ref, wireNameOf(change.previous));
      if (sameNamed !== undefined) aroundQueue.wake(keyOf(sameNamed));
    }),
    // Other pools do the work that a stuck pool cannot do.
    stuckPools.subscribe((namespace) => inNamespace.wake(namespace)),
    probedPools.subscribe((key) => running.enqueue(key)),
  ];
}

function wireOwned({ reflectors, timers }: ControllerDeps, running: RunningController): (() => void)[] {
  const { deployments, pods } = reflectors;
  const enqueue = (key: string): number => {
    running.enqueue(key);
    return pods.group(key).length;
  };
  const waker = new GroupWaker(enqueue, timers, cooldownPerPodMs);
  const onOwned = ({ object, previous }: Change<KubeObject>): void => {
    const owned = object ?? previous;
    if (owned !== undefined) waker.wake(poolKeyOf(owned));
  };
  return [deployments.subscribe(onOwned), pods.subscribe(onOwned), () => waker.close()];
}

function wireConnections(
  { connections, depths, reflectors, silent }: ControllerDeps,
  running: RunningController,
): (() => void)[] {
  return [connections, depths.remoteControl, silent].map((source) =>
    source.subscribe((ref) => {
      const names = queuesOf(reflectors, ref).map(({ metadata }) => metadata.name);
      for (const pool of poolsNaming(reflectors, ref.namespace, names)) running.enqueue(keyOf(pool));
    }),
  );
}

function wireDepths({ depths, reflectors }: ControllerDeps, running: RunningController): () => void {
  const { pods } = reflectors;
  return depths.subscribe(({ ref, queues, podUids }) => {
    for (const uid of podUids) {
      for (const pod of pods.group(podUidGroup(uid))) running.enqueue(poolKeyOf(pod));
    }
    const names = [...queues]
      .flatMap((name) => queuesOnWire(reflectors, ref, name))
      .map(({ metadata }) => metadata.name);
    for (const pool of poolsNaming(reflectors, ref.namespace, names)) running.enqueue(keyOf(pool));
  });
}

function warnsOfRoutes({ status }: WorkerPool): boolean {
  return status?.conditions?.some(({ reason }) => reason === 'RoutesDiffer') === true;
}

function verdictOf(pool: WorkerPool | undefined): string | undefined {
  return pool?.status?.releaseHealth?.verdict;
}

function isNewSpec({ object, previous }: Change<KubeObject>): boolean {
  return object?.metadata.generation !== previous?.metadata.generation;
}
