import { limits } from '#core/base/limits.ts';
import type { CanvasBound } from '#core/resources/takes-canvases-reasons.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { freePlaces } from '../../objectless/object-places.ts';

/** Some of the live runs of one queue for canvases. */
export interface Load {
  running: number;
  live: number;
  /** Runs without an object that are getting a Workflow, and those that wait for a place for one. */
  wanted: number;
  owed: number;
  /** Those that wait for the operator's memory. */
  unadmitted: number;
  /** The size of the messages of runs without an object, unless their canvas is large. */
  bytes: number;
  /** The size of the large canvases. */
  largeBytes: number;
}

export interface Loads {
  readonly objects: Load;
  /** The engine's runs without an object. */
  readonly objectless: Load;
  /** Whether a live run that the engine does not have is owed a Workflow. */
  readonly owesRecords: boolean;
}

export interface Room {
  /** How many more canvases may begin. */
  readonly runs: number;
  /** How many more runs the engine takes. The last batch may exceed that. Without any, only small canvases are taken. */
  readonly engineRuns: number;
  /** How many of them may get their Workflow at once. */
  readonly places: number;
  /** The bound that keeps canvases in the queue, if one is reached. */
  readonly bound: CanvasBound | undefined;
  /** Whether runs that have left the queue wait for memory. */
  readonly lacksMemory: boolean;
}

export function noLoad(): Load {
  return { running: 0, live: 0, wanted: 0, owed: 0, unadmitted: 0, bytes: 0, largeBytes: 0 };
}

/** `Inner` canvases begin on the place of their sender's run, and may fill the engine's bounds a second time. */
export function roomOf(queue: TaskQueue, loads: Loads, kind: 'Any' | 'Inner'): Room {
  const { objects, objectless } = loads;
  const { maxRunning = Infinity } = queue.spec.canvases ?? {};
  const runs = kind === 'Inner' ? Infinity : maxRunning - objects.running - objectless.running;
  const { engineRuns, bound } = engineRoomOf(loads, kind === 'Inner' ? 2 : 1);
  const lacksMemory = objects.unadmitted + objectless.unadmitted > 0;
  const places = Math.min(engineRuns, placesOf(queue, loads, lacksMemory));
  // Only the engine counts the runs that are running.
  const needsEngine = maxRunning !== Infinity;
  return {
    runs: needsEngine ? Math.min(runs, engineRuns) : runs,
    engineRuns,
    places,
    bound: runs <= 0 ? 'MaxRunning' : bound,
    lacksMemory,
  };
}

function engineRoomOf({ objects, objectless }: Loads, times: number): Pick<Room, 'engineRuns' | 'bound'> {
  const engineRuns = times * limits.runningCanvases - objects.live - objectless.live;
  if (engineRuns <= 0) return { engineRuns: 0, bound: 'TooManyRuns' };
  const isHeavy =
    objectless.bytes >= times * limits.liveObjectlessBytes ||
    objects.largeBytes + objectless.largeBytes >= times * limits.liveLargeCanvasBytes;
  return isHeavy ? { engineRuns: 0, bound: 'TooManyBytes' } : { engineRuns, bound: undefined };
}

/** A written `maxRunning` bounds the runs themselves, so each of them has a place. */
function placesOf(queue: TaskQueue, { objects, objectless, owesRecords }: Loads, lacksMemory: boolean): number {
  if (queue.spec.canvases?.maxRunning !== undefined) return Infinity;
  // Runs that are owed a Workflow come first. And a small run begins also while a Workflow would wait for memory.
  if (objectless.owed > 0 || owesRecords || lacksMemory) return 0;
  return Math.max(0, freePlaces(queue, objects) - objectless.wanted);
}
