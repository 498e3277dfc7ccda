import { formatDuration } from '#core/base/format-duration.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { formatWhyOnOneLine } from '#core/why/combine-explanations.ts';
import { whyQueue } from '#core/why/queues/why-queue.ts';
import { isStale } from '#core/why/stale-status.ts';
import type { WhyContext } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Invocation } from '../invocation.ts';
import type { Column } from '../table.ts';
import { showObjectList } from './list-objects.ts';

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
  const current = ({ metadata, status }: TaskQueue): TaskQueue['status'] =>
    isStale(metadata, contextIn(metadata.namespace)) ? undefined : status;
  return [
    { title: 'QUEUE', of: ({ metadata }) => metadata.name },
    { title: 'WAITING', of: (queue) => sum(current(queue)?.waiting, current(queue)?.held) },
    { title: 'RUNNING', of: (queue) => current(queue)?.inFlight },
    { title: 'LATER', of: ({ status }) => status?.scheduled, isWide: true },
    { title: 'PARKED', of: ({ status }) => status?.parked, isWide: true },
    { title: 'MERGED', of: ({ status }) => status?.merged, isWide: true },
    { title: 'OLDEST', of: ({ status }) => ageOf(status?.oldestSince, nowMs) },
    { title: 'IN', of: ({ status }) => status?.rateIn },
    { title: 'OUT', of: ({ status }) => status?.rateOut },
    { title: 'WORKERS', of: ({ status }) => status?.workers },
    { title: 'DEAD', of: ({ status }) => status?.dead },
    { title: 'CALLED', of: ({ status }) => status?.queueName, isWide: true },
    { title: 'WHY', of: (queue) => formatWhyOnOneLine(whyQueue(queue, contextIn(queue.metadata.namespace))) },
  ];
}

/** Adds two optional counts. Undefined only if both are. */
function sum(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? (one ?? other) : one + other;
}

export function ageOf(since: string | undefined, nowMs: number): string | undefined {
  if (since === undefined) return undefined;
  const seconds = Math.max(0, Math.floor((nowMs - Date.parse(since)) / 1_000));
  return seconds === 0 ? '0s' : formatDuration(seconds * 1_000);
}
