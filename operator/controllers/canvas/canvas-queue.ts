import { limits } from '#core/base/limits.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { canvasDefaults } from '#core/resources/task-queue.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue, RunningController } from '../../control/controller.ts';
import { queuesOf, wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { isLive } from '../workflow/workflow-settings.ts';
import { CanvasPortsRegistry } from './canvas-ports.ts';
import { sentCanvasOf } from './canvas-workflow.ts';
import { deleteSurplus } from './delete-surplus.ts';
import { knownWorkflows } from './known-workflows.ts';
import { takeCanvases } from './take-canvas.ts';

/** How many messages of a queue are taken at once. */
const atOnce = 8;
const lookAgainMs = 250;

/** Makes a Workflow of each message in the TaskQueues whose messages are canvases. */
export function createCanvasQueueController(deps: ControllerDeps): ControllerSetup {
  const { reflectors, connections, depths } = deps;
  const ports = new CanvasPortsRegistry(connections);
  const made = new Set<string>();
  const allWorkflows = knownWorkflows(reflectors.workflows);
  const stops: (() => void)[] = [];
  return {
    controller: {
      name: 'canvas-queue',
      reconcile: async (key, signal) => {
        const queue = reflectors.taskQueues.get(key);
        if (queue === undefined || !takesCanvases(queue)) return undefined;
        const { namespace } = queue.metadata;
        const open = ports.get({ namespace, name: queue.spec.connection });
        const maxRunning = mostRunning(queue);
        await deleteSurplus(queue, madeOf(queue, reflectors.workflows.list()), deps);
        const sent = madeOf(queue, await allWorkflows());
        let running = sent.filter(isRunning).length;
        const most = Math.min(maxRunning, running + limits.runningCanvases - sent.filter(isLive).length);
        while (open !== undefined && running < most && !signal.aborted) {
          const waiting = await open.canvases.oldest(wireNameOf(queue), Math.min(atOnce, most - running));
          if (waiting.length === 0) return lookAgain(queue, deps);
          const taken = await takeCanvases(queue, waiting, { ...open, deps, made });
          running += taken.filter((each) => each === 'Workflow').length;
          if (taken.includes('Waits')) return { requeueAfterMs: lookAgainMs };
        }
        return undefined;
      },
    },
    concurrency: 8,
    wire: (running) => {
      stops.push(
        ...wakes(deps, running),
        connections.subscribe(() => ports.closeUnused()),
      );
      stops.push(
        depths.subscribe(({ ref, queues }) => {
          for (const queue of queues.size === 0 ? [] : queuesOf(reflectors, ref))
            if (takesCanvases(queue) && queues.has(wireNameOf(queue))) running.enqueue(keyOf(queue));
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

/**
 * A queue is looked at when its depth changes. If the last reading still counts the messages that were taken since, a new
 * message in their place is no change.
 */
function lookAgain(queue: TaskQueue, { depths }: ControllerDeps): Requeue | undefined {
  const reading = depths.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
  return (reading?.waiting.get(wireNameOf(queue)) ?? 0) === 0 ? undefined : { requeueAfterMs: lookAgainMs };
}

/** A queue is looked at when it or its connection changes, and when a Workflow of it makes room for another. */
function wakes({ reflectors, connections }: ControllerDeps, running: RunningController): readonly (() => void)[] {
  const { taskQueues, workflows } = reflectors;
  const wakeQueueOf = (workflow: Workflow): void => {
    const canvas = sentCanvasOf(workflow);
    if (canvas !== undefined) running.enqueue(`${workflow.metadata.namespace}/${canvas.queue}`);
  };
  return [
    taskQueues.subscribe(({ key, object, previous }) => {
      if (object?.metadata.generation !== previous?.metadata.generation) running.enqueue(key);
    }),
    connections.subscribe((ref) => {
      for (const queue of queuesOf(reflectors, ref)) if (takesCanvases(queue)) running.enqueue(keyOf(queue));
    }),
    workflows.subscribe(({ object, previous }) => {
      if (previous !== undefined && isRunning(previous) && (object === undefined || !isRunning(object)))
        wakeQueueOf(previous);
    }),
    workflows.expected.subscribe(wakeQueueOf),
  ];
}

function mostRunning({ spec }: TaskQueue): number {
  return spec.paused === true ? 0 : (spec.canvases?.maxRunning ?? canvasDefaults.maxRunning);
}

function takesCanvases({ spec, metadata }: TaskQueue): boolean {
  return spec.canvases !== undefined && metadata.deletionTimestamp === undefined;
}

/** The Workflows that were made of this queue's messages. */
function madeOf({ metadata }: TaskQueue, workflows: readonly Workflow[]): readonly Workflow[] {
  return workflows.filter(
    (each) => each.metadata.namespace === metadata.namespace && sentCanvasOf(each)?.queue === metadata.name,
  );
}

/** A run that only waits for a countdown or an eta needs no worker, so it keeps no other from running. */
function isRunning(workflow: Workflow): boolean {
  return isLive(workflow) && workflow.status?.nextDueAt === undefined;
}
