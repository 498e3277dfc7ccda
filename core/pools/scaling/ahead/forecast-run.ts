// Forecasts which tasks of one run will become due when, and in which queues, from its timers and the timings of
// earlier runs. Pools with `startAhead` use the forecast to start pods before the tasks arrive.
import { outermostOf } from '#core/runs/canvas/prerequisites.ts';
import { isLoop, stepAt, type Plan, type PlanStep, type TaskStep } from '#core/runs/canvas/plan.ts';
import { lowerMedianOf } from '#core/runs/history/step-times.ts';
import { expiresAtMs } from '#core/runs/workflow/publish/expiry.ts';
import { forEachSlot } from '#core/runs/workflow/state/layout.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import { expectedMissOf, type CachedRun } from './expected-cache-miss.ts';
import { noForecast, type EndingWork, type ExpectedWork, type Forecast } from './expected-work.ts';
import {
  beginsWithMap,
  begunMembersOf,
  mapsAround,
  maxConcurrentMembers,
  withinMap,
  type BegunMembers,
} from './map-members.ts';
import { containsWait, RunTimeline, type TimelineRun, type Moment } from './run-timeline.ts';

export interface ForecastRun extends CachedRun {
  readonly workflow: string;
  /** The run id. Absent for a run of a CronWorkflow that has not begun. */
  readonly run48?: string;
  readonly maxParallel?: number | undefined;
  readonly deadlineMs?: number | undefined;
  /** Returns the queue of the task in a state slot, or undefined if no pool with `startAhead` serves it. */
  readonly queueOf: (slot: number) => string | undefined;
}

export interface RunForecast extends Forecast {
  /** From this time on the forecast is outdated, even if the run has not changed. */
  readonly staleAtMs: number;
}

/** Maximum number of entries of expected work per run. The nearest ones are kept. */
const maxEntries = 300;

/** Computes the forecast of a run. Nothing is expected from a run that is going to fail. */
export function forecastRun(run: ForecastRun, nowMs: number): RunForecast {
  if (isFailing(run)) return { ...noForecast, staleAtMs: Infinity };
  const forecast = new ForecastBuilder(run, nowMs);
  const begun = begunMembersOf(run);
  for (const step of run.plan.steps) {
    if (step.kind !== 'Task') continue;
    if (step.map === -1) forecast.addTask(step);
    else forecast.addMembers(step, begun.get(step.index));
  }
  return forecast.build();
}

function isFailing({ plan, state, states }: TimelineRun): boolean {
  if (!states.includes('Failed')) return false;
  let isFound = false;
  forEachSlot(plan, state.maps, (step, _member, slot) => {
    isFound ||= states[slot] === 'Failed' && step.role === 'Member' && !isTolerated(plan, step);
  });
  return isFound;
}

/** Whether an element around a failed step lets the run continue. */
function isTolerated(plan: Plan, { parent }: PlanStep): boolean {
  if (parent === -1) return false;
  const outer = stepAt(plan, parent);
  return outer.onFailure === 'Continue' || (isLoop(outer) && outer.loop.kind === 'Retry') || isTolerated(plan, outer);
}

function laterOf(untilMs: number | undefined, end: Moment | undefined): number | undefined {
  return untilMs === undefined || end === undefined ? undefined : Math.max(untilMs, end.atMs);
}

function withExpiry(work: ExpectedWork, step: TaskStep): ExpectedWork {
  const afterMs = (expiresAtMs(step, work.atMs) ?? Infinity) - work.atMs;
  return afterMs > 0 && afterMs < (work.expiresAfterMs ?? Infinity) ? { ...work, expiresAfterMs: afterMs } : work;
}

interface WorkEntry {
  readonly slot: number;
  readonly begin: Moment;
  readonly end: Moment | undefined;
  readonly tasks: number;
  /** Distinguishes the id of this entry from other entries of the same step. */
  readonly mark: string;
}

class ForecastBuilder {
  readonly #run: ForecastRun;
  readonly #nowMs: number;
  readonly #timeline: RunTimeline;
  /** Keyed by time and queue, so that the members of a group form one entry. */
  readonly #expected = new Map<string, ExpectedWork>();
  readonly #ending = new Map<string, EndingWork>();
  #staleAtMs = Infinity;

  constructor(run: ForecastRun, nowMs: number) {
    this.#run = run;
    this.#nowMs = nowMs;
    this.#timeline = new RunTimeline(run, nowMs);
  }

  addTask(step: TaskStep): void {
    const { index: slot } = step;
    const begin = this.#timeline.beginOf(step);
    const end = this.#timeline.endOf(slot);
    if (begin === undefined) return;
    const { attempt } = readSlot(this.#run.state.slots, slot);
    if (this.#timeline.stateOf(slot) === 'Active' && begin.atMs <= this.#nowMs) this.#addEnding(slot, end, 1);
    else this.#addExpected(step, { slot, begin, end, tasks: 1, mark: attempt === 0 ? '' : `/${attempt}` });
  }

  addMembers(step: TaskStep, begun: BegunMembers | undefined): void {
    const map = outermostOf(this.#run.plan, step);
    const end = this.#timeline.endOf(map.index);
    if (begun === undefined) {
      this.#addFirstMembers(step, this.#timeline.beginOf(map), end);
      return;
    }
    if (begun.active > 0) this.#addEnding(step.index, end, begun.active);
    for (const [second, { slot, ticks, tasks }] of begun.timers) {
      const begin = this.#timeline.at(ticks);
      if (begin.atMs > this.#nowMs) this.#addExpected(step, { slot, begin, end: undefined, tasks, mark: `@${second}` });
    }
  }

  build(): RunForecast {
    const expected = [...this.#expected.values()].sort((one, other) => one.atMs - other.atMs).slice(0, maxEntries);
    return { expected, ending: [...this.#ending.values()], staleAtMs: this.#staleAtMs };
  }

  #addFirstMembers(step: TaskStep, mapBegin: Moment | undefined, end: Moment | undefined): void {
    const { plan } = this.#run;
    if (step.role === 'LinkError' || withinMap(plan, step).some(({ when }) => when !== undefined)) return;
    const isFirst = beginsWithMap(plan, step);
    if (!isFirst && containsWait(plan, outermostOf(plan, step))) return;
    const begin = isFirst ? this.#timeline.delayed(step, mapBegin) : this.#timeline.after(mapBegin, step, 'after');
    if (begin === undefined) return;
    const maps = mapsAround(plan, step);
    const isCounted = isFirst && maps.every(({ over }) => over.from !== 'Input');
    const tasks = Math.min(maxConcurrentMembers(maps), isCounted ? Infinity : this.#typicalTasksOf(step));
    this.#staleAtMs = Math.min(this.#staleAtMs, begin.atMs);
    this.#addExpected(step, { slot: step.index, begin, end, tasks, mark: '' });
  }

  /** No pod starts for a task whose result the cache will probably have. */
  #addExpected(step: TaskStep, entry: WorkEntry): void {
    const miss = expectedMissOf(this.#run, step, { slot: entry.slot, atMs: entry.begin.atMs });
    if (miss === 'Certain') this.#addSent(step, entry);
    // Uses the lowest task count of earlier runs, because the first run of a map had no cache hits and so far more
    // tasks than later ones.
    const [fewest = 1] = this.#timeline.pastOf(step, 'tasks');
    if (miss === 'Likely')
      this.#addSent(step, { ...entry, tasks: Math.min(entry.tasks, this.#run.past.length > 1 ? fewest : 1) });
  }

  #addSent(step: TaskStep, { slot, begin, end, tasks, mark }: WorkEntry): void {
    const { index, task, name = task } = step;
    const { workflow, run48, beginsAtMs, deadlineMs = Infinity, maxParallel = Infinity } = this.#run;
    const queue = this.#run.queueOf(slot);
    if (queue === undefined || tasks === 0 || begin.atMs >= beginsAtMs + deadlineMs) return;
    const key = `${begin.atMs} ${queue}`;
    const known = this.#expected.get(key) ?? {
      id: `${workflow}/${index}${mark}`,
      work: `step ${name} of Workflow ${workflow}`,
      workflow,
      queue,
      source: this.#sourceOf(begin),
      atMs: begin.atMs,
      isLate: begin.isLate,
      tasks: 0,
      untilMs: begin.atMs + 1,
      ...(run48 === undefined ? {} : { step: { run: run48, step: index, task } }),
    };
    const untilMs = laterOf(known.untilMs, end);
    this.#expected.set(key, { ...withExpiry(known, step), tasks: Math.min(maxParallel, known.tasks + tasks), untilMs });
  }

  #typicalTasksOf(step: TaskStep): number {
    return lowerMedianOf(this.#timeline.pastOf(step, 'tasks')) ?? 1;
  }

  #sourceOf({ isEstimated }: Moment): ExpectedWork['source'] {
    if (isEstimated) return 'History';
    return this.#run.run48 === undefined ? 'Schedule' : 'Timer';
  }

  #addEnding(slot: number, end: Moment | undefined, tasks: number): void {
    if (end === undefined) return;
    const { atMs, isLate } = end;
    this.#staleAtMs = Math.min(this.#staleAtMs, atMs);
    const queue = this.#run.queueOf(slot);
    if (queue === undefined) return;
    const key = `${atMs} ${queue}`;
    const all = tasks + (this.#ending.get(key)?.tasks ?? 0);
    this.#ending.set(key, { queue, atMs, isLate, tasks: all, workflow: this.#run.workflow });
  }
}
