import { limits } from '#core/base/limits.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import type { Decision } from '#core/workflow/decide/decide.ts';
import { lacksGivenEnds } from '#core/workflow/small/small-rules.ts';
import { hasEnded, slotStateAt, tickMs, type SlotState } from '#core/workflow/state/slots.ts';
import { overdueAttempts } from '#core/workflow/status/overdue.ts';
import type { PushedMessage } from '#io/objectless/small-run-store.ts';
import type { Waits } from '#io/objectless/small-state.ts';
import type { Host } from '../runs/guest-runs.ts';
import { publicationsOf } from '../runs/run/publication.ts';
import { dueAttemptsOf, type DueAttempt } from '../runs/window/due-attempts.ts';
import type { OpenRun } from './open-run.ts';
import type { Grant, Place, PlaceKind, Places } from './places.ts';
import type { SmallRun } from './small-run.ts';

const kinds: Partial<Record<SlotState, PlaceKind>> = {
  Published: 'Sent',
  Running: 'Sent',
  Retrying: 'Resting',
  Scheduled: 'Scheduled',
};

/** The messages of small runs are short, and the window bounds their number. */
const unbounded = { outbox: { hasRoom: true }, supplies: { work: { covers: () => true } } } as const;

/** What one small run does within one write. It decides and builds its messages with the functions of the engine. */
export class SmallTurn {
  readonly run: SmallRun;
  readonly messages: PushedMessage[] = [];
  /** Old results under these ids must go before the messages do. */
  readonly givenIds: string[] = [];
  readonly #decision: Decision;
  readonly #decidedAtTicks: number;
  #published: readonly DueAttempt[] = [];
  #due: readonly DueAttempt[];
  #isUnusual: boolean;

  /** `isTakenUp`: the leader before may have meant to hand the run over for what is in its record. */
  constructor(run: SmallRun, isTakenUp: boolean) {
    const { open, inbox = [] } = run;
    this.run = run;
    run.inbox = undefined;
    this.#decidedAtTicks = open.moment.nowTicks;
    this.#decision = open.decide(inbox);
    const { attempts, blocked } = dueAttemptsOf(open.view, { routes: open.routes, suspended: false });
    this.#due = attempts;
    const { records, runAgain, hasMore } = this.#decision;
    const isBeyond = (isTakenUp || records.length > 0) && isBeyondLoop(open);
    this.#isUnusual = blocked !== undefined || runAgain.size > 0 || hasMore || isBeyond;
  }

  /** Whether the engine has to go on with the run. What this turn has decided is written first. */
  get isUnusual(): boolean {
    return this.#isUnusual;
  }

  /** Where the tasks of the run are now, how many have ended, and when time alone makes something due. */
  standing(places: Places<SmallRun>): { places: readonly Place[]; done: number; alarmAtMs: number | undefined } {
    const { open } = this.run;
    const { plan, state, evaluation } = open.view;
    // A run begins only when the store has taken it, because its canvas may be a copy of one that has run.
    const found =
      this.run.stage === 'New' ? [] : this.#due.map((each) => places.at('Held', each.route.queue, each.priority));
    let done = 0;
    for (const { index, kind, role } of plan.steps) {
      const stands = kind === 'Task' ? slotStateAt(state.slots, index) : 'Waiting';
      if (role === 'Member' && hasEnded(stands)) done += 1;
      found.push(...this.#placesOf(index, kinds[stands], places));
    }
    const { overdue, nextTicks = Infinity } = overdueAttempts(open.view, open.moment.nowTicks);
    this.#isUnusual ||= overdue.length > 0;
    const ticks = Math.min(nextTicks, evaluation.nextDueTicks ?? Infinity);
    // An array that has grown has room for more, and this one is kept.
    return {
      places: found.slice(),
      done,
      alarmAtMs: ticks === Infinity ? undefined : state.begunAtMs + ticks * tickMs,
    };
  }

  /** Undefined unless the run only waits. Call it when the run stands in its places. */
  get waits(): Waits | undefined {
    const { open, places, total, done, alarmIndex, alarmAtMs } = this.run;
    const onlyWaits = places.length > 0 && places.every(({ kind }) => kind === 'Held' || kind === 'Scheduled');
    if (!onlyWaits || !open.outbox.isEmpty) return undefined;
    const { plan, state, evaluation } = open.view;
    const tasks = plan.steps.flatMap((step) => {
      const isDue = evaluation.due.includes(step.index);
      if (step.kind !== 'Task' || !(isDue || slotStateAt(state.slots, step.index) === 'Scheduled')) return [];
      return [[step.task, step.queue ?? null, step.priority ?? null, isDue] as const];
    });
    const { defaultQueue } = open.workflow.spec as WorkflowSpec;
    return { tasks, defaultQueue, alarmAtMs: alarmIndex === -1 ? undefined : alarmAtMs, total, done };
  }

  /** Builds the messages for which the window has places. */
  publish({ place, count, ahead }: Grant<SmallRun>, { newTag, storeClock }: Host): void {
    const { open, identity, nowTicks } = this.run;
    const granted = this.#due
      .filter(({ route, priority }) => route.queue === place.queue && priority === place.priority)
      .slice(0, count)
      .map((attempt, at) => (at < ahead ? { ...attempt, goesFirst: true } : attempt));
    const publishing = {
      identity,
      nowTicks,
      view: open.view,
      reported: open.reported,
      given: open.given,
      ...unbounded,
    };
    const { publishes, unpublished, givenIds } = publicationsOf(publishing, granted, {
      stranded: [],
      newTag,
      storeClock,
    });
    open.notePublished(publishes);
    for (const { dispatch } of publishes) if (dispatch.by === 'Store') this.messages.push(dispatch);
    this.givenIds.push(...givenIds);
    this.#published = [...this.#published, ...granted.filter((each) => !unpublished.has(each))];
    this.#due = this.#due.filter(({ at }) => !granted.some((each) => each.at === at));
    this.#isUnusual ||= unpublished.size > 0;
  }

  /** Tells metrics and traces. Call it when the store has written the turn. */
  report(): void {
    const { open, identity, nowTicks } = this.run;
    const { before, records } = this.#decision;
    open.reported.report(
      { view: open.view, identity, nowTicks, begunAtMs: open.view.state.begunAtMs },
      { before, records, decidedAtTicks: this.#decidedAtTicks, published: this.#published },
      (slot) => open.routeOf(slot),
    );
  }

  #placesOf(slot: number, kind: PlaceKind | undefined, places: Places<SmallRun>): readonly Place[] {
    const { open } = this.run;
    if (kind === undefined || open.view.evaluation.due.includes(slot)) return [];
    const queue = open.routeOf(slot)?.queue;
    this.#isUnusual ||= queue === undefined;
    if (queue === undefined) return [];
    const isAhead = kind === 'Sent' && open.ahead.includes(slot);
    return isAhead ? [places.at(kind, queue), places.at('Ahead', queue)] : [places.at(kind, queue)];
  }
}

const usualEnds: ReadonlySet<SlotState> = new Set(['Succeeded', 'PassedOver']);

function isBeyondLoop({ view, keptLength }: OpenRun): boolean {
  const states = view.plan.steps.map(({ index }) => slotStateAt(view.state.slots, index));
  const hasFailed = states.some((state) => hasEnded(state) && !usualEnds.has(state));
  return hasFailed || keptLength > limits.smallRunBytes || lacksGivenEnds(view);
}
