// Helpers with which the forecast of a run (which tasks become due when, for `startAhead`) handles steps inside maps:
// how many of their members are active or wait for a timer, and how many can start at once.
import { prerequisitesOf } from '#core/runs/canvas/prerequisites.ts';
import { stepAt, type MapStep, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { staticItemCountOf } from '#core/runs/history/run-shape.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { distanceFromCurrentPass, forEachCurrentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { retriesAt, slotStateAt, tickMs, ticksAt } from '#core/runs/workflow/state/slots.ts';
import type { TimelineRun } from './run-timeline.ts';

/** The members of a step whose timers expire within the same second. */
export interface MemberTimers {
  /** The state slot of one of them. */
  readonly slot: number;
  ticks: number;
  tasks: number;
}

/** The members of a step within a map. */
export interface BegunMembers {
  /** The number of members that are due or running. */
  active: number;
  /** Keyed by the second, and by whether the members are retries, which may go to another queue. */
  readonly timers: Map<string, MemberTimers>;
}

/**
 * Returns, by step, the members of those steps within maps that have a member which no longer waits for other steps.
 */
export function begunMembersOf(run: TimelineRun): ReadonlyMap<number, BegunMembers> {
  const { plan, state, states } = run;
  const begun = new Map<number, BegunMembers>();
  if (state.maps.size === 0) return begun;
  forEachTaskSlot(plan, state.maps, ({ index, map }, member, slot) => {
    if (map === -1 || (states[slot] ?? 'Waiting') === 'Waiting') return;
    if (distanceFromCurrentPass(plan, state, { step: index, member }) > 0) return;
    const members = membersIn(begun, index);
    if (states[slot] !== 'Active') return;
    if (slotStateAt(state.slots, slot) === 'Scheduled')
      addTimer(members, { slot, ticks: ticksAt(state.slots, slot), tasks: 1 }, retriesAt(state.slots, slot) > 0);
    else members.active += 1;
  });
  if (plan.hasLoops === true) addNextPasses(run, begun);
  return begun;
}

/** The entry of a step, which is added if it is missing. */
function membersIn(begun: Map<number, BegunMembers>, step: number): BegunMembers {
  return begun.getOrInsertComputed(step, () => ({ active: 0, timers: new Map<string, MemberTimers>() }));
}

/** Adds the first tasks of each pass that waits for the pause of its `repeat`, or the backoff of its `retry`. */
function addNextPasses({ plan, state, states }: TimelineRun, begun: Map<number, BegunMembers>): void {
  for (const test of plan.steps.filter(({ kind }) => kind === 'LoopTest')) {
    forEachCurrentSlotOf(plan, state, test, (_test, _member, at) => {
      if (states[at] !== 'Waiting' || slotStateAt(state.slots, at) !== 'Scheduled') return;
      for (const step of firstTasksOfPass(plan, test)) {
        const ticks = ticksAt(state.slots, at) + Math.ceil((step.countdownMs ?? 0) / tickMs);
        const innerMaps = mapsAround(plan, step).filter(({ index }) => index > test.parent);
        const isCounted = innerMaps.every(({ over }) => over.from !== 'Input');
        const tasks = isCounted ? maxConcurrentMembers(innerMaps) : 1;
        addTimer(membersIn(begun, step.index), { slot: step.index, ticks, tasks }, false);
      }
    });
  }
}

/** The tasks that are certain to be due when a pass of the loop with this test begins. */
function firstTasksOfPass(plan: Plan, { parent: loop, index: test }: PlanStep): readonly TaskStep[] {
  const isFirst = (step: PlanStep): boolean =>
    step.index === loop ||
    (step.when === undefined && prerequisitesOf(plan, step).length === 0 && isFirst(stepAt(plan, step.parent)));
  return plan.steps.slice(loop + 1, test).flatMap((step) => (step.kind === 'Task' && isFirst(step) ? [step] : []));
}

function addTimer({ timers }: BegunMembers, { slot, ticks, tasks }: MemberTimers, isRetry: boolean): void {
  const key = `${Math.floor((ticks * tickMs) / 1_000)}${isRetry ? 'r' : ''}`;
  const known = timers.get(key) ?? { slot, ticks, tasks: 0 };
  known.ticks = Math.min(known.ticks, ticks);
  known.tasks += tasks;
  timers.set(key, known);
}

/** Returns a step within a map and its enclosing elements, up to but excluding the outermost map. */
export function withinMap(plan: Plan, step: PlanStep): readonly PlanStep[] {
  return step.map === -1 ? [] : [step, ...withinMap(plan, stepAt(plan, step.parent))];
}

/** Whether a step within a map is due as soon as the outermost map is. */
export function beginsWithMap(plan: Plan, step: PlanStep): boolean {
  return withinMap(plan, step).every((each) => prerequisitesOf(plan, each).length === 0);
}

/** Returns the maps that enclose a step, innermost first. */
export function mapsAround(plan: Plan, { map }: PlanStep): readonly MapStep[] {
  const outer = map === -1 ? undefined : stepAt(plan, map);
  return outer?.kind === 'Map' ? [outer, ...mapsAround(plan, outer)] : [];
}

/**
 * Returns how many members the maps allow to start at once. `Infinity` if that depends on the result of an earlier
 * step.
 */
export function maxConcurrentMembers(maps: readonly MapStep[]): number {
  const counts = maps.map((map) => {
    const members = Math.ceil((staticItemCountOf(map) ?? Infinity) / (map.chunk ?? 1));
    return Math.min(members, map.maxParallel ?? Infinity);
  });
  return counts.includes(0) ? 0 : counts.reduce((all, count) => all * count, 1);
}
