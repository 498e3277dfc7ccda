// Remembers, for the Workflow's status, what each task of a run last reported, which worker has it, and the error of
// its last failed attempt. None of this is stored in Redis.
import { stepAt, type Plan } from '#core/runs/canvas/plan.ts';
import { briefFailure, type Failure } from '#core/runs/workflow/state/failure.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import type { AttemptReport, LastErrors, Observation } from '#core/runs/workflow/decide/observation.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import type { WorkersBySlot } from '#core/runs/workflow/status/task-locations.ts';

/** Maximum number of map members that are remembered. A map may have 100,000. */
const maxMembers = 100;

/** The latest reports, workers and errors of one run's tasks, by state slot. */
export class TaskReports {
  readonly #plan: Plan;
  readonly #reports: LatestBySlot<AttemptReport>;
  readonly #workers: LatestBySlot<{ readonly attempt: number; readonly worker: string }>;
  readonly #lastErrors: LatestBySlot<{ readonly attempt: number; readonly failure: Failure }>;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.#reports = new LatestBySlot(plan.steps.length);
    this.#workers = new LatestBySlot(plan.steps.length);
    this.#lastErrors = new LatestBySlot(plan.steps.length);
  }

  get bySlot(): ReadonlyMap<number, AttemptReport> {
    return this.#reports.all;
  }

  get workers(): WorkersBySlot {
    return this.#workers.all;
  }

  get lastErrors(): LastErrors {
    return this.#lastErrors.all;
  }

  /** Records observations. Those about an attempt that is no longer the newest are ignored. */
  recordAll(seen: readonly Observation[], { slots, maps }: Pick<RunState, 'slots' | 'maps'>): void {
    for (const each of seen) {
      const at = taskSlotOf(this.#plan, maps, each);
      if (at === undefined) continue;
      const { attempt } = readSlot(slots, at);
      if (each.attempt !== attempt) continue;
      if (each.worker !== undefined && !this.#isNamedForCache(each))
        this.#workers.set(at, { attempt, worker: each.worker });
      if (each.seen === 'Reported') this.#reports.set(at, { ...each.report, attempt });
      if ('error' in each) this.#lastErrors.set(at, { attempt, failure: each.error });
      if ('failure' in each) this.#lastErrors.set(at, { attempt, failure: briefFailure(each.failure) });
    }
  }

  /** Forgets everything before another round, because its attempts are counted from 0 again. */
  clear(): void {
    this.#reports.clear();
    this.#workers.clear();
    this.#lastErrors.clear();
  }

  /** Every success of a cached task names its worker, so there the name does not indicate a long-running task. */
  #isNamedForCache({ seen, step }: Observation): boolean {
    return seen === 'Succeeded' && 'cache' in stepAt(this.#plan, step);
  }
}

/**
 * The latest report about each task of a run, by state slot. It has every step of the plan, but only the most recent
 * members of maps, so that a wide run does not fill the memory.
 */
class LatestBySlot<T> {
  readonly #planned: number;
  readonly #values = new Map<number, T>();
  /** State slots of members, in the order of their latest reports. */
  readonly #members = new Set<number>();

  /** `planned` is the number of steps in the plan. Their state slots come first. */
  constructor(planned: number) {
    this.#planned = planned;
  }

  get all(): ReadonlyMap<number, T> {
    return this.#values;
  }

  set(slot: number, value: T): void {
    this.#values.set(slot, value);
    if (slot < this.#planned) return;
    this.#members.delete(slot);
    this.#members.add(slot);
    const [oldest] = this.#members;
    if (this.#members.size <= maxMembers || oldest === undefined) return;
    this.#members.delete(oldest);
    this.#values.delete(oldest);
  }

  clear(): void {
    this.#values.clear();
    this.#members.clear();
  }
}
