// Part of `kubectl arpeggio why`: explains which limit stops the operator from starting the canvases that clients have
// sent to a TaskQueue, and gives the command that helps.
import { limits } from '#core/base/limits.ts';
import { patchCommand } from '../suggested-commands.ts';
import { listQueuesCommand } from '../runs/why-routing.ts';
import { conditionOf, type Cause, type ObservedQueue } from '../why.ts';

/** Returns undefined if no limit holds the queue's canvases back. */
export function canvasLimitCause(queue: ObservedQueue): Cause | undefined {
  const { metadata, spec } = queue;
  const { status, reason, message } = conditionOf(queue, 'TakesCanvases') ?? {};
  if (status !== 'False' || reason === 'Paused') return undefined;
  const subject = `TaskQueue ${metadata.name}`;
  const sentence = `${reason === 'SealKeyMissing' ? subject : `new canvases in ${subject} have to wait`}: ${message}`;
  if (reason !== 'MaxRunning')
    return { cause: 'CanvasQueueFull', sentence, command: listQueuesCommand(metadata.namespace) };
  const doubled = 2 * (spec.canvases?.maxRunning ?? Infinity);
  const maxRunning = doubled > limits.runningCanvases ? null : doubled;
  return { cause: 'MaxRunning', sentence, command: patchCommand('taskqueues', metadata, { canvases: { maxRunning } }) };
}
