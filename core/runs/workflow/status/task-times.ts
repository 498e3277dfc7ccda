// Reconstructs when the steps of a run became due and when they ended. A state slot (the stored state of one task) has
// only the time of its last change, so a step's due time is derived from the end times of its dependencies.
import { isHandler } from '#core/runs/canvas/members.ts';
import { stepAt, type Plan, type PlanStep, isLoop } from '#core/runs/canvas/plan.ts';
import { nthIn } from '#core/runs/workflow/state/map-instance.ts';
import { previousTestOf } from '#core/runs/workflow/state/passes.ts';
import { membersAt } from '../state/map-instance.ts';
import { slotOf } from '../state/layout.ts';
import { clusterStartOf, type RunState } from '../state/run-state.ts';
import { dueTicks, hasEnded, slotStateAt, tickMs, ticksAt } from '../state/slots.ts';

type TimedState = Pick<RunState, 'slots' | 'maps' | 'begunAtMs' | 'clockOffsetMs'>;

/** The due and end times of the steps of one run. All times are ticks since the run began. */
export class TaskTimes {
  readonly #plan: Plan;
  readonly #state: TimedState;
  readonly #roundsAt: readonly number[];
  /** For each step, the one before it in its chain; -1 if there is none. */
  readonly #before: Int32Array;
  /** When each composite ended, by state slot. */
  readonly #ends = new Map<number, number>();
  #endBeforeFinally: number | undefined;

  /** `roundsAt` has the times at which rounds 1, 2, … began. */
  constructor(plan: Plan, state: TimedState, roundsAt: readonly number[]) {
    this.#plan = plan;
    this.#state = state;
    this.#roundsAt = roundsAt;
    this.#before = new Int32Array(plan.steps.length).fill(-1);
    for (const step of plan.steps) {
      if (step.kind !== 'Chain') continue;
      step.members.forEach((member, at) => (this.#before[member] = step.members[at - 1] ?? -1));
    }
  }

  /**
   * When the task could first start in its round: its dependencies had ended, and its countdown or eta had passed. Call
   * it only for tasks that are due or were sent.
   */
  dueAt(step: PlanStep, member: number): number {
    const at = slotOf(this.#plan, this.#state.maps, step.index, member);
    const changed = hasEnded(slotStateAt(this.#state.slots, at)) ? ticksAt(this.#state.slots, at) : Infinity;
    const round = this.#roundsAt.findLast((begin) => begin <= changed) ?? 0;
    const free = Math.max(this.#dependenciesEnd(step, member), round);
    if (step.kind !== 'Task') return free;
    const { countdownMs = 0, etaMs } = step;
    const eta = etaMs === undefined ? 0 : dueTicks(clusterStartOf(this.#state), etaMs);
    return Math.max(free + Math.ceil(countdownMs / tickMs), eta);
  }

  /** False for a step that was restored from a checkpoint, which gives it the start of its round in place of its end. */
  isKnownEnd(ticks: number): boolean {
    const roundsAt = this.#roundsAt;
    return roundsAt.length === 0 || ![0, ...roundsAt.slice(0, -1)].includes(ticks);
  }

  /** When the last task of the run ended, those of `finally` included. */
  get lastEnd(): number {
    return this.#plan.finally.reduce((end, index) => Math.max(end, this.endOf(index, 0)), this.#endOfAll());
  }

  /** When the last task within the element ended. 0 if none has. */
  endOf(index: number, member: number): number {
    const step = stepAt(this.#plan, index);
    const at = slotOf(this.#plan, this.#state.maps, index, member);
    const known = this.#ends.get(at);
    if (known !== undefined) return known;
    const own = hasEnded(slotStateAt(this.#state.slots, at)) ? ticksAt(this.#state.slots, at) : 0;
    const end = Math.max(own, this.#endOfMembers(step, member));
    if (step.kind !== 'Task') this.#ends.set(at, end);
    return end;
  }

  #endOfMembers(step: PlanStep, member: number): number {
    if (step.kind === 'Task') return 0;
    const { count, at } = membersAt(this.#plan, this.#state.maps, { step: step.index, member });
    let end = 0;
    for (let nth = 0; nth < count; nth += 1) {
      const inner = at(nth);
      end = Math.max(end, this.endOf(inner.step, inner.member));
    }
    return end;
  }

  #dependenciesEnd(step: PlanStep, member: number): number {
    const { index, role, parent, dependsOn } = step;
    if (parent === -1) return role === 'Finally' ? this.#beginOfFinally() : 0;
    if (isHandler(this.#plan, step)) return this.endOf(parent, member);
    const before = this.#before[index] ?? -1;
    if (before !== -1) return this.endOf(before, member);
    if (dependsOn !== undefined)
      return Math.max(
        ...dependsOn.map((each) => this.endOf(each, member)),
        this.#dependenciesEnd(stepAt(this.#plan, parent), member),
      );
    const above = stepAt(this.#plan, parent);
    if (above.kind !== 'Chord' || above.body !== index) return this.#beginOfMembers(above, member);
    return above.header.reduce((end, each) => Math.max(end, this.endOf(each, member)), 0);
  }

  #beginOfFinally(): number {
    return (this.#endBeforeFinally ??= this.#endOfAll());
  }

  /** A later pass of a loop begins when the test of the one before it ends. */
  #beginOfMembers(step: PlanStep, member: number): number {
    const { maps } = this.#state;
    const at = { step: step.index, member };
    if (!isLoop(step) || nthIn(this.#plan, maps, at) === 0) return this.#dependenciesEnd(step, member);
    const test = previousTestOf(this.#plan, maps, at);
    return this.endOf(test.step, test.member);
  }

  /** When the last task before those of `finally` ended. */
  #endOfAll(): number {
    const handlers = this.#plan.steps.filter(
      ({ role, map }) => map === -1 && (role === 'Link' || role === 'LinkError'),
    );
    return handlers.reduce((end, { index }) => Math.max(end, this.endOf(index, 0)), this.endOf(0, 0));
  }
}
