// Creates the controller that stores the state and result of each sent canvas where its Celery client reads them, and
// subscribes it to changes of runs and to revokes.
import { keyOf } from '#io/kube/object.ts';
import type { RunningController } from '../control/controller.ts';
import { queuesOf } from '../observed/task-queues.ts';
import type { ControllerDeps, ControllerSetup } from '../controllers/controller-deps.ts';
import { isLive } from '../controllers/workflow/workflow-settings.ts';
import { CanvasPortsRegistry } from './canvas-ports.ts';
import { CanvasResultController } from './canvas-result-controller.ts';
import { sentCanvasOf } from './canvas-workflow.ts';
import { RevokedCanvases } from './revoked-canvases.ts';

/** Creates a `CanvasResultController` and the subscriptions that trigger it. */
export function createCanvasResultController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, connections, canvasRuns } = deps;
  const { taskQueues, workflows } = reflectors;
  const ports = new CanvasPortsRegistry(connections, deps.ports.resultsOn);
  let running: RunningController | undefined;
  const revoked = new RevokedCanvases(deps, (namespace, names) => {
    for (const key of names.map((name) => `${namespace}/${name}`)) {
      if (canvasRuns.workflowAt(key) === undefined) continue;
      controller.markRevoked(key);
      running?.enqueue(key);
    }
  });
  const controller = new CanvasResultController({ ...deps, ports, revoked });
  /** Subscribes to revokes, but only on connections that have a canvas queue. */
  const listen = (namespace: string, name: string): void => {
    const ref = { namespace, name };
    const isNeeded = queuesOf(reflectors, ref).some(({ spec }) => spec.canvases !== undefined);
    const open = isNeeded ? ports.get(ref) : undefined;
    if (open !== undefined) revoked.listen(open);
  };
  const stops: (() => void)[] = [];
  return {
    controller,
    concurrency: 8,
    wire: (controllerLoop) => {
      running = controllerLoop;
      stops.push(
        ...onRunChange(deps, controller, controllerLoop),
        taskQueues.subscribe(({ object }) => {
          if (object?.spec.canvases !== undefined) listen(object.metadata.namespace, object.spec.connection);
        }),
        connections.subscribe(({ namespace, name }) => {
          ports.closeUnused();
          listen(namespace, name);
          for (const workflow of [...workflows.group(namespace), ...canvasRuns.list(), ...controller.listDeleted()])
            if (workflow.metadata.namespace === namespace && sentCanvasOf(workflow) !== undefined)
              controllerLoop.enqueue(keyOf(workflow));
        }),
      );
    },
    close: () => {
      for (const stop of stops) stop();
      ports.close();
      return Promise.resolve();
    },
  };
}

function onRunChange(
  { reflectors, canvasRuns }: ControllerDeps,
  controller: CanvasResultController,
  running: RunningController,
): readonly (() => void)[] {
  return [
    reflectors.workflows.subscribe(({ key, object, previous, whole }) => {
      const canvas = object ?? previous;
      if (canvas === undefined || sentCanvasOf(canvas) === undefined) return;
      if (object === undefined) controller.markDeleted(canvas, whole ?? reflectors.workflows.whole.peek(canvas));
      running.enqueue(key);
    }),
    canvasRuns.subscribe(({ key, object, previous }) => {
      // A finished CanvasRun is removed only after its result was stored for the client.
      if (object === undefined && previous !== undefined && isLive(previous)) controller.markDeleted(previous);
      running.enqueue(key);
    }),
  ];
}
