import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { MOST_CANVASES } from '#io/brokers/canvas-broker.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { Requeue, RunningController } from '../../control/controller.ts';
import { isRunning } from '../../objectless/object-places.ts';
import { queuesOf, queuesOnWire, wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { isLive } from '../workflow/workflow-settings.ts';
import { CanvasLoads, queueKeyOf, type Room } from './canvas-loads.ts';
import { CanvasPortsRegistry } from './canvas-ports.ts';
import { takeCanvases, type Intake } from './take-canvas.ts';

/** How many Workflow objects of a queue are made at once. */
const objectsAtOnce = 8;
const lookAgainMs = 250;
/** Canvases that come in quick succession are taken together, which costs much less for each. */
const gatherMs = 20;

/** Makes a run of each message in the TaskQueues whose messages are canvases. */
export function createCanvasQueueController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, connections, objectless } = deps;
  const ports = new CanvasPortsRegistry(connections, deps.ports.resultsOn);
  const loads = new CanvasLoads(deps);
  const memory = { made: new Set<string>(), noted: new Set<string>() };
  /** The keys of the queues that had no room when they were last looked at. */
  const full = new Set<string>();
  const stops: (() => void)[] = [];
  let running: RunningController | undefined;
  return {
    controller: {
      name: 'canvas-queue',
      reconcile: async (key, signal) => {
        full.delete(key);
        const queue = reflectors.taskQueues.get(key);
        if (queue === undefined || !takesCanvases(queue)) return undefined;
        const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
        const open = ports.get(ref);
        full.add(key);
        const wasLoaded = objectless.isLoaded(ref);
        const room = await loads.roomIn(queue);
        const isCounted = wasLoaded && objectless.isLoaded(ref);
        if (open === undefined || !isCounted || room.runs <= 0 || signal.aborted) return undefined;
        full.delete(key);
        return takeSome(queue, { room, loads, wake: () => running?.enqueue(key) }, { ...open, ...memory, deps });
      },
    },
    concurrency: 8,
    wire: (controllerLoop) => {
      running = controllerLoop;
      stops.push(
        ...wakes(deps, controllerLoop, { loads, full }),
        connections.subscribe(() => ports.closeUnused()),
      );
    },
    close: () => {
      for (const stop of stops) stop();
      ports.close();
      return Promise.resolve();
    },
  };
}

async function takeSome(
  queue: TaskQueue,
  { room, loads, wake }: { readonly room: Room; readonly loads: CanvasLoads; readonly wake: () => void },
  intake: Intake,
): Promise<Requeue | undefined> {
  const hasPlaces = room.places > 0;
  const makesObjects = hasPlaces && makesObjectsAtOnce(queue);
  const most = Math.min(room.runs, makesObjects ? Math.min(room.places, objectsAtOnce) : MOST_CANVASES);
  const waiting = await intake.canvases.oldest(wireNameOf(queue), most);
  if (waiting.length === 0) {
    if (!makesObjects) intake.canvases.onMessage?.(wireNameOf(queue), wake);
    return lookAgain(queue, intake.deps);
  }
  try {
    const taken = await takeCanvases(queue, waiting, { ...intake, hasPlaces });
    if (taken.includes('Waits')) return { requeueAfterMs: lookAgainMs };
    return { requeueAfterMs: makesObjects || waiting.length === MOST_CANVASES ? 0 : gatherMs };
  } finally {
    if (makesObjects) loads.recount(keyOf(queue));
  }
}

/**
 * A queue is looked at when its depth changes. If the last reading still counts the messages that were taken since, a new
 * message in their place is no change.
 */
function lookAgain(queue: TaskQueue, { depths }: ControllerDeps): Requeue | undefined {
  const reading = depths.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
  return (reading?.waiting.get(wireNameOf(queue)) ?? 0) === 0 ? undefined : { requeueAfterMs: lookAgainMs };
}

/** A queue is looked at when it, its depth or its connection changes, and when a run of it makes room for another. */
function wakes(
  { reflectors, connections, depths, objectless, share }: ControllerDeps,
  running: RunningController,
  { loads, full }: { readonly loads: CanvasLoads; readonly full: ReadonlySet<string> },
): readonly (() => void)[] {
  const { taskQueues, workflows } = reflectors;
  const wakeAllOf = (ref: ConnectionRef): void => {
    for (const queue of queuesOf(reflectors, ref)) if (takesCanvases(queue)) running.enqueue(keyOf(queue));
  };
  const recount = (key: string | undefined, wakes: boolean): void => {
    if (key !== undefined) loads.recount(key);
    if (key !== undefined && wakes) running.enqueue(key);
  };
  return [
    share.onGain((namespaces) => loads.workflows.doubt(namespaces)),
    taskQueues.subscribe(({ key, object, previous }) => {
      if (object?.metadata.generation !== previous?.metadata.generation) recount(key, true);
    }),
    connections.subscribe(wakeAllOf),
    depths.subscribe(({ ref, queues }) => {
      for (const queue of [...queues].flatMap((name) => queuesOnWire(reflectors, ref, name)))
        if (takesCanvases(queue)) running.enqueue(keyOf(queue));
    }),
    workflows.subscribe(({ object, previous }) => {
      const hasEnded =
        previous !== undefined &&
        [isRunning, isLive].some((is) => is(previous) && (object === undefined || !is(object)));
      for (const each of [object, previous]) recount(each && queueKeyOf(each), hasEnded);
    }),
    workflows.expected.subscribe((gone: Workflow) => recount(queueKeyOf(gone), true)),
    objectless.onLoaded(wakeAllOf),
    objectless.onFewerSmall((key) => {
      if (full.has(key)) running.enqueue(key);
    }),
    objectless.subscribe((change) => {
      loads.note(change);
      const { object, previous } = change;
      const key = previous !== undefined && (object === undefined || !isRunning(object)) && queueKeyOf(previous);
      if (typeof key === 'string' && full.has(key)) running.enqueue(key);
    }),
  ];
}

function makesObjectsAtOnce({ spec }: TaskQueue): boolean {
  return spec.canvases?.workflowAfter === undefined;
}

function takesCanvases({ spec, metadata }: TaskQueue): boolean {
  return spec.canvases !== undefined && metadata.deletionTimestamp === undefined;
}
