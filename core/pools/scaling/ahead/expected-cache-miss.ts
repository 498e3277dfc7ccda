// Predicts whether a future step with `cache` will miss the cache and so need a worker. Predictive scaling
// (`startAhead`) uses this to avoid starting pods for tasks whose results will come from the cache.
import { sourceTasksOf } from '#core/tasks/cache/call-sources.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { pastValues, timingKeysOf } from '#core/runs/history/step-times.ts';
import { forEachSlotOf } from '#core/runs/workflow/state/layout.ts';
import { isCachedAt, readSlot } from '#core/runs/workflow/state/slots.ts';
import type { TimelineRun } from './run-timeline.ts';

/** What the cache has for a step that is not due yet. */
export interface CacheOutlook {
  /** From this time on, the cache has no entry that the step could use. */
  readonly untilMs: number;
  /**
   * Whether the entry is for exactly this call. Otherwise the call's arguments are not known yet, and the entry is the
   * task's newest one.
   */
  readonly isExact: boolean;
}

export interface CachedRun extends TimelineRun {
  readonly noCache?: boolean | undefined;
  /** Keyed by step. Default: nothing is known about the cache. */
  readonly outlooks?: ReadonlyMap<number, CacheOutlook> | undefined;
}

/** `Likely`: some of the step's calls will probably be sent. Undefined: no pod should start for the step. */
export type ExpectedMiss = 'Certain' | 'Likely' | undefined;

/** The first run of a step always misses the cache, and so says nothing about the next. */
const minRuns = 2;

/** Predicts whether a task that is due at `atMs` will miss the cache and be sent to a worker. */
export function expectedMissOf(
  run: CachedRun,
  step: TaskStep,
  { slot, atMs }: { slot: number; atMs: number },
): ExpectedMiss {
  // A failure creates no cache entry, so a retry is always sent.
  if (step.cache === undefined || run.noCache === true || readSlot(run.state.slots, slot).attempt > 0) return 'Certain';
  const { untilMs, isExact } = run.outlooks?.get(step.index) ?? { untilMs: Infinity, isExact: false };
  if (atMs >= untilMs) return 'Certain';
  return !isExact && isMissLikely(run, step, atMs) ? 'Likely' : undefined;
}

/**
 * A miss is likely if the step ran in most earlier runs. It is also likely if the step takes the result of a cached
 * step that misses now, and ran at least as often as that step.
 */
function isMissLikely(run: CachedRun, step: TaskStep, atMs: number): boolean {
  const ran = runsOf(run, step);
  if (ran >= minRuns && ran * 2 > run.past.length) return true;
  const sources = sourceTasksOf(run.plan, step).filter((each) => each.cache !== undefined && runsOf(run, each) <= ran);
  return sources.some((each) => wasSent(run, each) || hasNoEntry(run, each, atMs));
}

/** Counts the earlier runs in which a task of the step was sent. */
function runsOf({ plan, past }: CachedRun, { index, map }: TaskStep): number {
  return pastValues(past, timingKeysOf(plan)[index] ?? index, map === -1 ? 'took' : 'tasks').length;
}

function wasSent({ plan, state }: CachedRun, step: TaskStep): boolean {
  let isFound = false;
  forEachSlotOf(plan, state.maps, step, (_step, _member, slot) => {
    isFound ||= !isCachedAt(state.slots, slot) && sentStates.has(readSlot(state.slots, slot).state);
  });
  return isFound;
}

const sentStates: ReadonlySet<string> = new Set(['Published', 'Running', 'Retrying', 'Succeeded']);

function hasNoEntry({ outlooks }: CachedRun, { index }: TaskStep, atMs: number): boolean {
  return atMs >= (outlooks?.get(index)?.untilMs ?? Infinity);
}
