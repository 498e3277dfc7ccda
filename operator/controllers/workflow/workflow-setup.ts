// Creates the Workflow controller, and subscribes it to every change that affects Workflows and CanvasRuns (runs
// without a Workflow object): their specs, routes, connections, templates, schedules and stalled queues.
import { isSameJson } from '#core/base/same-json.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf, nameOf, type KubeObject } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import { hasOwnResults } from '../../observed/app-result-backend.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { RunningController } from '../../control/controller.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { causeOfStall } from '../../observed/diagnoses/stall-cause.ts';
import { homeGroup, workflowGroups } from '../../observed/object-groups.ts';
import { releaseOfTemplate, templateHashOf } from '../../observed/releases/release.ts';
import { canHavePods } from '../../observed/workers/worker-groups.ts';
import { recordIfDeleted, recordOrphan } from './deleted-runs.ts';
import { OrphanedRuns } from './orphaned-runs.ts';
import { RunLimits } from './run-limits.ts';
import { onListed } from './scheduled-runs.ts';
import { UsedRoutes } from './used-routes.ts';
import { WorkflowController } from './workflow.ts';
import { WorkflowAdmission } from './workflow-admission.ts';
import { isLive } from './workflow-settings.ts';
import { WorkflowStatusWriter } from './workflow-status-writer.ts';

/** How many Workflows are reconciled concurrently. Each needs a few requests to the API server. */
const concurrency = 32;

/** Creates the controller and the subscriptions that trigger it. */
export function createWorkflowController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, engines } = deps;
  const routes = new Map<string, UsedRoutes>();
  let running: RunningController | undefined;
  const enqueue = (key: string): void => running?.enqueue(key);
  const { enqueueLive, reroute, enqueueOn, close } = workflowWakers(deps, enqueue);
  const orphanedRuns = new OrphanedRuns({ ...deps, onOrphan: (run, home) => recordOrphan(run, home, deps) });
  engines.onOpen(({ ref }, engine) => {
    enqueueOn(ref);
    orphanedRuns.watch(ref, engine);
  });
  const admission = new WorkflowAdmission(deps, enqueue);
  const changed = (key: string): void => {
    admission.onWorkflowChange(key);
    enqueue(key);
  };
  const runLimits = new RunLimits(deps, enqueue);
  const controller = new WorkflowController({
    ...deps,
    admission,
    runLimits,
    enqueue,
    writer: new WorkflowStatusWriter(deps),
    routesOf: (namespace) => routes.getOrInsertComputed(namespace, () => new UsedRoutes(namespace, reflectors)),
  });
  const subscriptions = [close, () => runLimits.close()];
  return {
    controller,
    concurrency,
    wire: (controllerLoop) => {
      running = controllerLoop;
      subscriptions.push(
        ...onSpecChange(deps, routes, reroute),
        onConnectionChange(deps, enqueueOn),
        ...onBlockingChange(deps, enqueueLive),
        ...onCanvasRunChange(deps, changed, enqueueOn),
        deps.canvasRuns.onLoaded(({ namespace }) => orphanedRuns.searchSoon(namespace)),
        onNewTemplate(deps, enqueue),
        onListed(reflectors, enqueue),
        deps.partition.onGain((namespaces) => runLimits.onGain(namespaces)),
        reflectors.workflows.subscribe((change) => runLimits.onWorkflowChange(change)),
        onWorkflowChange(deps, changed, orphanedRuns),
      );
    },
    close: () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      return Promise.resolve();
    },
  };
}

/**
 * Reports a namespace when it is being deleted, or when its unresponsive workers, stalled queues or moved queues change
 * in a way that shows in Workflow status. A stalled queue that is not paused and whose pool can run its pods shows in
 * no Workflow, however long its messages wait.
 */
function onBlockingChange(
  { stalled, stuckPools, reflectors, silent, deletedNamespaces }: ControllerDeps,
  changed: (namespace: string) => void,
): readonly (() => void)[] {
  return [
    silent.subscribe(({ namespace }) => changed(namespace)),
    deletedNamespaces.subscribe(changed),
    // A run fails or is held when its release is undone. The pool waits for that before it restores older pods.
    reflectors.workerPools.subscribe(({ key, object, previous }) => {
      if (object && previous && releaseStateOf(object) !== releaseStateOf(previous)) changed(nameOf(key).namespace);
    }),
    reflectors.deployments.subscribe(({ key, object, previous }) => {
      if (object && previous && releaseOfTemplate(object, object) !== releaseOfTemplate(previous, previous))
        changed(nameOf(key).namespace);
    }),
    reflectors.taskQueues.subscribe(({ key, object, previous }) => {
      if (!isSameJson(object?.status?.movedFrom ?? [], previous?.status?.movedFrom ?? []))
        changed(nameOf(key).namespace);
    }),
    stalled.subscribe((queue) => {
      if (causeOfStall({ reflectors, stuckPools }, queue) !== undefined) changed(queue.ref.namespace);
    }),
    stuckPools.subscribe((namespace) => {
      if (stalled.in(namespace).length > 0) changed(namespace);
    }),
  ];
}

function releaseStateOf(pool: WorkerPool): string {
  const { workload, template } = { ...pool.status };
  return [templateHashOf(pool.spec), canHavePods(pool), workload?.templateHash, template?.state].join();
}

/** When a template is created, enqueues the Workflows that may be waiting for it. */
function onNewTemplate({ reflectors }: ControllerDeps, enqueue: (key: string) => void): () => void {
  return reflectors.workflowTemplates.subscribe(({ key, previous }) => {
    if (previous !== undefined) return;
    for (const workflow of reflectors.workflows.group(nameOf(key).namespace))
      if ((workflow.status?.state ?? 'TemplateNotFound') === 'TemplateNotFound') enqueue(keyOf(workflow));
  });
}

function onWorkflowChange(
  deps: ControllerDeps,
  changed: (key: string) => void,
  orphanedRuns: OrphanedRuns,
): () => void {
  return deps.reflectors.workflows.subscribe((change) => {
    const { key, object, previous } = change;
    changed(key);
    // A search reads all live runs, and ended Workflows are deleted all the time. Deleting one of those leaves no new
    // orphan, because its run already counted as one.
    // A Workflow that ends without its key leaves one too, because no driver has stopped its tasks.
    const isLeft = object === undefined || (previous?.status?.state === 'SealKeyMissing' && !isLive(object));
    if (isLeft && previous !== undefined && isLive(previous)) orphanedRuns.searchSoon(nameOf(key).namespace);
    recordIfDeleted(change, deps);
  });
}

function onCanvasRunChange(
  { canvasRuns }: ControllerDeps,
  changed: (key: string) => void,
  loaded: (ref: ConnectionRef) => void,
): readonly (() => void)[] {
  return [canvasRuns.subscribe(({ key }) => changed(key)), canvasRuns.onLoaded(loaded)];
}

function onConnectionChange(
  { connections, engines }: ControllerDeps,
  changed: (ref: ConnectionRef) => void,
): () => void {
  return connections.subscribe((ref) => {
    const ready = connections.listReady();
    engines.keepOnly(ready);
    // Engines are opened for all connections, even those without a Workflow, to clean up runs whose Workflow was
    // deleted while no operator was watching.
    for (const connection of ready) engines.get(connection);
    changed(ref);
  });
}

/** Reports a namespace when a change affects the routes of its runs. Of a status, only a pool's result backend does. */
function onSpecChange(
  { reflectors }: ControllerDeps,
  routes: ReadonlyMap<string, UsedRoutes>,
  changed: (namespace: string) => void,
): readonly (() => void)[] {
  const listener =
    <T extends KubeObject>(
      affectsRuns: (used: UsedRoutes, versions: readonly T[]) => boolean,
      ofStatus?: (object: T) => boolean,
    ) =>
    ({ key, object, previous }: Change<T>): void => {
      const versionOf = (each?: T): string => [each?.metadata.generation, each && ofStatus?.(each)].join();
      if (versionOf(object) === versionOf(previous)) return;
      const { namespace } = nameOf(key);
      const used = routes.get(namespace);
      const versions = [object, previous].filter((each) => each !== undefined);
      if (used !== undefined && affectsRuns(used, versions)) changed(namespace);
    };
  return [
    reflectors.taskQueues.subscribe(listener((used, versions) => used.onQueueChange(versions))),
    reflectors.workerPools.subscribe(listener((used, versions) => used.onPoolChange(versions), hasOwnResults)),
  ];
}

/** Functions that enqueue groups of live Workflows. */
interface WorkflowWakers {
  /** Enqueues all live Workflows of a namespace. */
  readonly enqueueLive: (namespace: string) => void;
  /** Like `enqueueLive`, and also lets runs that have no route look one up again. */
  readonly reroute: (namespace: string) => void;
  /** Enqueues the Workflows whose run is stored on a connection, or that may be waiting for it. */
  readonly enqueueOn: (ref: ConnectionRef) => void;
  readonly close: () => void;
}

/**
 * Helpers that enqueue all live Workflows and CanvasRuns (runs without a Workflow object) of a namespace or a
 * connection for reconciliation, after a change that may affect them all.
 */
function workflowWakers(deps: ControllerDeps, enqueue: (key: string) => void): WorkflowWakers {
  const live = new GroupWaker((group) => {
    const workflows = liveIn(group, deps);
    for (const workflow of workflows) enqueue(keyOf(workflow));
    return workflows.length;
  }, deps.timers);
  const blocked = new GroupWaker((namespace) => deps.engines.reroute(namespace), deps.timers);
  return {
    enqueueLive: (namespace) => live.wake(namespace),
    reroute: (namespace) => {
      for (const waker of [blocked, live]) waker.wake(namespace);
    },
    enqueueOn: ({ namespace, name }) => {
      blocked.wake(namespace);
      for (const home of [name, undefined]) live.wake(homeGroup(namespace, home));
    },
    close: () => {
      for (const waker of [blocked, live]) waker.close();
    },
  };
}

function liveIn(group: string, { reflectors, canvasRuns }: ControllerDeps): readonly CachedWorkflow[] {
  const runsInGroup = canvasRuns.list().filter((each) => workflowGroups(each).includes(group));
  return [...reflectors.workflows.group(group), ...runsInGroup].filter(isLive);
}
