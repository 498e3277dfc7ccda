// Reports the warnings and refusals of canvases that have no Workflow, as Events of the TaskQueue that took them.
import { truncateText } from '#core/base/truncate.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { recordCanvasWarnings } from '../canvas-runs/promotion-steps.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';

/**
 * Maximum number of distinct warnings of one kind for a queue. They may differ for each canvas, and each costs a write.
 */
const maxWarningsPerKind = 20;
export const maxReasonLength = 900;

interface WarningContext {
  readonly queue: TaskQueue;
  readonly deps: ControllerDeps;
  readonly recordedWarnings: Set<string>;
}

export function warnOnce(warnings: readonly string[], { queue, deps, recordedWarnings }: WarningContext): void {
  if (warnings.length === 0) return;
  const newWarnings = warnings.filter((note) => recordIfNew(recordedWarnings, `${keyOf(queue)} note `, note));
  recordCanvasWarnings({ resource: resources.taskQueues, regarding: queue }, newWarnings, deps);
}

/**
 * Logs a rejected canvas and records an Event. Many clients never read a result, and there is no Workflow that would
 * show it.
 */
export function warnOfRefusal(id: string, why: string, { queue, deps, recordedWarnings }: WarningContext): void {
  deps.log.warn({ taskQueue: keyOf(queue), taskId: truncateText(id, maxReasonLength), why }, 'a canvas was refused');
  if (!recordIfNew(recordedWarnings, `${keyOf(queue)} refusal `, why)) return;
  deps.events.recordEvent({
    resource: resources.taskQueues,
    regarding: queue,
    type: 'Warning',
    action: 'Create',
    reason: 'CanvasRefused',
    message: `a canvas was refused and will not run: ${why}`,
  });
}

/** Records the text and returns true, unless it was seen before or there are too many of its kind. */
function recordIfNew(recordedWarnings: Set<string>, kind: string, text: string): boolean {
  if (
    recordedWarnings.has(kind + text) ||
    [...recordedWarnings].filter((each) => each.startsWith(kind)).length >= maxWarningsPerKind
  )
    return false;
  recordedWarnings.add(kind + text);
  return true;
}
