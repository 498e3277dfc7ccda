import { formatDuration } from '#core/base/format-duration.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import type { WhyContext } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Invocation } from '../invocation.ts';
import type { Column } from '../table.ts';
import { currentStatusOf, showObjectList } from './list-objects.ts';

/**
 * The `kubectl arpeggio queues` command: prints a table of TaskQueues with how many tasks wait, for how long, and why.
 */
export async function showQueues(call: Invocation): Promise<number> {
  return showObjectList<TaskQueue & KubeObject>(call, 'queue', queueColumns);
}

export function queueColumns(
  contextIn: (namespace: string) => WhyContext,
  nowMs: number,
): readonly Column<TaskQueue>[] {
  const current = (queue: TaskQueue) => currentStatusOf(queue, contextIn);
  return [
    { title: 'QUEUE', of: ({ metadata }) => metadata.name },
    { title: 'WAITING', of: (queue) => waitingText(current(queue)) },
    { title: 'RUNNING', of: (queue) => current(queue)?.inFlight },
    { title: 'LATER', of: (queue) => current(queue)?.scheduled, isWide: true },
    { title: 'PARKED', of: (queue) => current(queue)?.parked, isWide: true },
    { title: 'MERGED', of: (queue) => current(queue)?.merged, isWide: true },
    { title: 'OLDEST', of: (queue) => ageOf(current(queue)?.oldestSince, nowMs) },
    { title: 'IN', of: (queue) => current(queue)?.rateIn },
    { title: 'OUT', of: (queue) => current(queue)?.rateOut },
    { title: 'WORKERS', of: (queue) => current(queue)?.workers },
    { title: 'DEAD', of: (queue) => current(queue)?.dead },
    { title: 'CALLED', of: ({ status }) => status?.queueName, isWide: true },
    { title: 'WHY', of: (queue) => formatWhyOnOneLine(whyQueue(queue, contextIn(queue.metadata.namespace))) },
  ];
}

/** While the broker's messages are not counted, the tasks that the operator holds back are only a lower bound. */
function waitingText({ waiting, held = 0 }: TaskQueue['status'] = {}): number | string | undefined {
  if (waiting !== undefined) return waiting + held;
  return held === 0 ? undefined : `${held}+`;
}

export function ageOf(since: string | undefined, nowMs: number): string | undefined {
  if (since === undefined) return undefined;
  const seconds = Math.max(0, Math.floor((nowMs - Date.parse(since)) / 1_000));
  return seconds === 0 ? '0s' : formatDuration(seconds * 1_000);
}
