import type { KeyRules } from '../traffic/key-rules.ts';
import type { QueueLoad } from './share-demand.ts';

/** What a reading says of a queue's lines. */
export interface LinesLoad {
  readonly parked: number;
  readonly startable: number;
  readonly fullKeys: number;
  readonly needsWorker?: true;
}

export interface KeyedQueue {
  readonly rules: Pick<KeyRules, 'maxInFlight' | 'everyMs'>;
  /** Undefined until the queue is first sorted. */
  readonly lines: LinesLoad | undefined;
  /** Of the pools that serve the queue, the least. */
  readonly tasksPerSlot: number;
}

/**
 * The load of a queue with `perKey` or `unique`, without the tasks that wait for their key, their debounce or their
 * survivor. Whether a message does is known only after it is sorted.
 */
export function startingByKey(load: QueueLoad, { rules, lines, tasksPerSlot }: KeyedQueue): QueueLoad {
  if (lines === undefined) return { ...load, waiting: 0, held: 0 };
  const inFlight = [...load.inFlight.values()].reduce((sum, count) => sum + count, 0);
  // A key's place stays taken for a moment after its task has ended. Its pod is needed for the next task.
  const starts = lines.startable + Math.max(0, lines.fullKeys - inFlight);
  // A place is a slot that works through many tasks, so `tasksPerSlot` must not divide the places.
  const backlog = rules.maxInFlight === undefined ? starts : (starts + inFlight) * tasksPerSlot - inFlight;
  const waiting = Math.max(Math.min(lines.parked, Math.floor(backlog)), lines.needsWorker === true ? 1 : 0);
  // Nobody knows the keys of held tasks. The window sends enough of them to show what can begin.
  const isFree = rules.maxInFlight === undefined && rules.everyMs === undefined && lines.startable > lines.parked / 2;
  return { ...load, waiting, held: isFree ? load.held : 0 };
}
