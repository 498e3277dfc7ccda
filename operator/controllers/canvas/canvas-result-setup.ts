import { keyOf } from '#io/kube/object.ts';
import type { RunningController } from '../../control/controller.ts';
import { queuesOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { isLive } from '../workflow/workflow-settings.ts';
import { CanvasPortsRegistry } from './canvas-ports.ts';
import { CanvasResultController, keysOfCanvases } from './canvas-result.ts';
import { sentCanvasOf } from './canvas-workflow.ts';
import { RevokedCanvases } from './revoked-canvases.ts';

/** The controller that shows canvases to the Celery clients that sent them, and the events that wake it. */
export function createCanvasResultController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, connections, objectless } = deps;
  const { taskQueues, workflows } = reflectors;
  const ports = new CanvasPortsRegistry(connections, deps.ports.resultsOn);
  let running: RunningController | undefined;
  const revoked = new RevokedCanvases(deps, (namespace, ids) => {
    for (const key of keysOfCanvases(deps, namespace, ids)) {
      controller.doubt(key);
      running?.enqueue(key);
    }
  });
  const controller = new CanvasResultController({ ...deps, ports, revoked });
  /** Only connections with a queue for canvases are listened to. */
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
          for (const workflow of [...workflows.group(namespace), ...objectless.list()])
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
  { reflectors, objectless }: ControllerDeps,
  controller: CanvasResultController,
  running: RunningController,
): readonly (() => void)[] {
  return [
    reflectors.workflows.subscribe(({ key, object, previous }) => {
      const canvas = object ?? previous;
      if (canvas === undefined || sentCanvasOf(canvas) === undefined) return;
      if (object === undefined) controller.noteDeleted(canvas);
      running.enqueue(key);
    }),
    objectless.subscribe(({ key, object, previous }) => {
      // An ended run leaves only after its client was told.
      if (object === undefined && previous !== undefined && isLive(previous)) controller.noteDeleted(previous);
      running.enqueue(key);
    }),
  ];
}
