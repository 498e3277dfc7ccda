import { causeIn } from './cause.ts';
import { describeCommand } from './commands.ts';
import { connectionTrouble, leftBehind, valueStoreTrouble } from './queue-trouble.ts';
import { behind, conditionOf, counted, holdsUp, tasksWait, waitingIn } from './why.ts';
import type { CauseName, QueueSeen, Surroundings, Why } from './why.ts';

const troubleByThemselves: ReadonlySet<CauseName> = new Set(['QueuePaused', 'PoolBroken', 'CanvasQueueFull']);

/** Why the tasks of a TaskQueue wait, or that none does. */
export function whyQueue(queue: QueueSeen, around: Surroundings = {}): Why {
  const trouble = queueTrouble(queue, around);
  if (trouble !== undefined) return trouble;
  if (queue.status?.conditions === undefined)
    return {
      sentence: `the operator has not looked at TaskQueue ${queue.metadata.name} yet`,
      command: 'kubectl arpeggio doctor',
    };
  const waiting = waitingIn(queue);
  if (waiting === undefined) return { sentence: `it is not known yet what waits in TaskQueue ${queue.metadata.name}` };
  return waiting === 0 ? restOf(queue) : behind(tasksWait(waiting), causeIn(queue, around));
}

/** What needs a person, if anything does. A pool that somebody has stopped counts only while tasks wait for it. */
export function queueTrouble(queue: QueueSeen, around: Surroundings = {}): Why | undefined {
  const own = connectionTrouble(queue) ?? leftBehind(queue);
  if (own !== undefined) return own;
  const cause = causeIn(queue, around);
  const waiting = waitingIn(queue) ?? 0;
  if (holdsUp(cause) && waiting > 0) return behind(tasksWait(waiting), cause);
  if (troubleByThemselves.has(cause.cause)) return cause;
  return valueStoreTrouble(queue) ?? shownTrouble(queue);
}

/** What the condition says, if it is more than a warning. */
function shownTrouble(queue: QueueSeen): Why | undefined {
  const { status, reason, message = '' } = conditionOf(queue, 'Ready') ?? {};
  if (status !== 'False' && reason !== 'KeysEvicted' && reason !== 'WorkerPoolStuck') return undefined;
  const { metadata } = queue;
  return { sentence: `TaskQueue ${metadata.name}: ${message}`, command: describeCommand('taskqueues', metadata) };
}

function restOf({ metadata, status = {} }: QueueSeen): Why {
  const { inFlight = 0, scheduled = 0, dead = 0 } = status;
  const parts = [
    `nothing waits in TaskQueue ${metadata.name}`,
    ...(inFlight === 0 ? [] : [`${counted(inFlight, 'task')} at work`]),
    ...(scheduled === 0 ? [] : [`${scheduled} for later`]),
    ...(dead === 0 ? [] : [counted(dead, 'dead letter')]),
  ];
  const command = dead === 0 ? {} : { command: `kubectl arpeggio dead list ${metadata.name} -n ${metadata.namespace}` };
  return { sentence: parts.join('; '), ...command };
}
