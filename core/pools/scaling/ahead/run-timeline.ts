// Estimates when each element of a run will begin and end, from the run's state, its countdowns and etas, and the
// timings of earlier runs with the same steps. `forecast-run.ts` turns these times into expected work.
import { membersOf } from '#core/runs/canvas/members.ts';
import { prerequisitesOf } from '#core/runs/canvas/prerequisites.ts';
import { stepAt, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import {
  pastValues,
  timingKeysOf,
  lowerMedianOf,
  type RunStepTimes,
  type StepTimes,
} from '#core/runs/history/step-times.ts';
import { isDone, isOver, type ElementState } from '#core/runs/workflow/evaluate/element-state.ts';
import { clusterStartOf, type RunState } from '#core/runs/workflow/state/run-state.ts';
import { readSlot, slotStateAt, tickMs } from '#core/runs/workflow/state/slots.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';

/** A run that is in progress or will begin. Times are milliseconds by the operator's clock. */
export interface TimelineRun {
  readonly plan: Plan;
  readonly state: RunState;
  /** Indexed by state slot. Empty for a run that has not begun. */
  readonly states: readonly ElementState[];
  readonly roundsAt: readonly number[];
  readonly beginsAtMs: number;
  /** The timings of earlier runs with the same steps. */
  readonly past: readonly RunStepTimes[];
}

export interface Moment {
  readonly atMs: number;
  /** Whether the time is estimated from the timings of earlier runs. */
  readonly isEstimated: boolean;
  /** Whether an earlier step is taking longer than in any past run, so that this is only the earliest possible time. */
  readonly isLate: boolean;
}

/** The begin and end times of the elements outside maps. Undefined means unknown or never. */
export class RunTimeline {
  readonly #run: TimelineRun;
  readonly #nowMs: number;
  readonly #times: TaskTimes;
  readonly #begins = new Map<number, Moment | undefined>();
  readonly #ends = new Map<number, Moment | undefined>();

  constructor(run: TimelineRun, nowMs: number) {
    this.#run = run;
    this.#nowMs = nowMs;
    this.#times = new TaskTimes(run.plan, run.state, run.roundsAt);
    // Computes each element after its prerequisites. Otherwise the recursion over a long chain would overflow the
    // stack.
    for (const step of run.plan.steps) {
      if (step.map !== -1) continue;
      if (step.kind === 'Task' || step.kind === 'Map') this.endOf(step.index);
      else if ('order' in step) for (const member of step.order ?? []) this.endOf(member);
    }
  }

  stateOf(slot: number): ElementState {
    return this.#run.states[slot] ?? 'Waiting';
  }

  /** Converts a time from a state slot, in ticks since the run began. */
  at(ticks: number): Moment {
    return { atMs: this.#run.beginsAtMs + ticks * tickMs, isEstimated: false, isLate: false };
  }

  /** When an element is due or was due, after its countdown or eta. */
  beginOf(step: PlanStep): Moment | undefined {
    if (!this.#begins.has(step.index)) this.#begins.set(step.index, this.#findBegin(step));
    return this.#begins.get(step.index);
  }

  endOf(index: number): Moment | undefined {
    if (!this.#ends.has(index)) this.#ends.set(index, this.#findEnd(stepAt(this.#run.plan, index)));
    return this.#ends.get(index);
  }

  /** Adds the countdown or eta of a task. */
  delayed(step: PlanStep, ready: Moment | undefined): Moment | undefined {
    if (ready === undefined || step.kind !== 'Task') return ready;
    const { countdownMs = 0, etaMs = -Infinity } = step;
    const { beginsAtMs, state } = this.#run;
    return { ...ready, atMs: Math.max(ready.atMs + countdownMs, beginsAtMs + etaMs - clusterStartOf(state)) };
  }

  /**
   * Adds the time that earlier runs typically took to `from`. Once that time has passed, only the slower runs count.
   */
  after(from: Moment | undefined, step: PlanStep, field: 'took' | 'after'): Moment | undefined {
    const times = this.pastOf(step, field).map((seconds) => Math.max(tickMs, Math.round(seconds * 1_000)));
    const typical = lowerMedianOf(times);
    if (from === undefined || typical === undefined) return undefined;
    const elapsedMs = this.#nowMs - from.atMs;
    const ms = typical > elapsedMs ? typical : lowerMedianOf(times.filter((each) => each > elapsedMs));
    if (ms === undefined) return { atMs: this.#nowMs, isEstimated: true, isLate: true };
    return { atMs: from.atMs + ms, isEstimated: true, isLate: from.isLate };
  }

  pastOf({ index }: PlanStep, field: keyof StepTimes): readonly number[] {
    const { plan, past } = this.#run;
    return past.length === 0 ? [] : pastValues(past, timingKeysOf(plan)[index] ?? index, field);
  }

  /** Whether the element's condition has not been evaluated yet, so that it is unknown whether it will run. */
  #isUndecided({ when, index }: PlanStep): boolean {
    const { slots, admitted } = this.#run.state;
    return when !== undefined && !admitted.has(index) && slotStateAt(slots, index) === 'Waiting';
  }

  #readyTimeOf(step: PlanStep): Moment | undefined {
    const { plan } = this.#run;
    const prerequisites = prerequisitesOf(plan, step);
    if (prerequisites.length > 0) return step.role === 'LinkError' ? undefined : this.#lastEndOf(prerequisites);
    return step.parent === -1 ? this.at(0) : this.beginOf(stepAt(plan, step.parent));
  }

  #findBegin(step: PlanStep): Moment | undefined {
    const state = this.stateOf(step.index);
    if (isOver(state) || this.#isUndecided(step)) return undefined;
    if (state === 'Waiting') return this.delayed(step, this.#readyTimeOf(step));
    const slot = readSlot(this.#run.state.slots, step.index);
    return this.at(slot.state === 'Scheduled' || slot.attempt > 0 ? slot.atTicks : this.#times.dueAt(step, 0));
  }

  #findEnd(step: PlanStep): Moment | undefined {
    const state = this.stateOf(step.index);
    if (isOver(state)) return isDone(state) ? this.at(this.#times.endOf(step.index, 0)) : undefined;
    if (containsWait(this.#run.plan, step)) return undefined;
    if (step.kind === 'Task' || step.kind === 'Map') return this.after(this.beginOf(step), step, 'took');
    if (this.#isUndecided(step)) return undefined;
    const members = membersOf(step);
    return members.length === 0 ? this.beginOf(step) : this.#lastEndOf(members);
  }

  #lastEndOf(elements: readonly number[]): Moment | undefined {
    let atMs = -Infinity;
    let isEstimated = false;
    let isLate = false;
    for (const index of elements) {
      const end = this.endOf(index);
      if (end === undefined) return undefined;
      atMs = Math.max(atMs, end.atMs);
      isEstimated ||= end.isEstimated;
      isLate ||= end.isLate;
    }
    return { atMs, isEstimated, isLate };
  }
}

/** Whether a step is a wait, or a map or loop with one. Nobody can predict when a signal comes. */
export function containsWait({ steps, hasWaits }: Plan, step: PlanStep): boolean {
  if (hasWaits !== true) return false;
  return (step.kind === 'Map' ? steps.slice(step.each, step.each + step.width) : [step]).some(
    ({ kind }) => kind === 'Wait',
  );
}
