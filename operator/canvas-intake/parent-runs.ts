// Finds the live runs whose tasks may have sent a canvas, from the parent and root task ids in its message. Intake uses
// it to recognize child canvases, which start even when their queue is full.
import { decodeTaskId } from '#core/base/task-id.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { RunDriver } from '../engine/driver/run-driver.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { sentCanvasOf } from './canvas-workflow.ts';
import { sendersOfMessage } from './read-canvas.ts';

type Deps = Pick<ControllerDeps, 'engines' | 'canvasRuns'>;

export interface ParentRun {
  readonly name: string;
  /** The TaskQueue through which the run's canvas was sent. Undefined for a Workflow that a user applied. */
  readonly queue: string | undefined;
}

/** The live runs of a namespace whose tasks may have sent this message, directly or through other tasks. */
export function parentRunsOf(
  text: string,
  namespace: string,
  deps: Deps,
  onSkipped?: () => void,
): readonly ParentRun[] {
  return sendersOfMessage(text, onSkipped).flatMap((id) => runOfTask(id, namespace, deps) ?? []);
}

function runOfTask(id: string, namespace: string, { engines, canvasRuns }: Deps): ParentRun | undefined {
  for (const engine of engines.engines()) {
    const run48 = decodeTaskId(engine.encodedIdOf(id))?.run48;
    if (run48 === undefined) continue;
    const found = runOfDriver(engine.findByRun48(run48), namespace, canvasRuns);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns undefined if the driver's run is in another namespace. */
function runOfDriver(
  driver: RunDriver | undefined,
  namespace: string,
  objectless: Deps['canvasRuns'],
): ParentRun | undefined {
  const workflow = driver && objectless.workflowAt(`${namespace}/${driver.run.settings.run.name}`);
  if (workflow === undefined || runUidOf(workflow) !== driver?.run.key.uid) return undefined;
  return { name: workflow.metadata.name, queue: sentCanvasOf(workflow)?.queue };
}
