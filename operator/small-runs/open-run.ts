import type { JsonText } from '#core/base/json-text.ts';
import type { Plan } from '#core/canvas/plan.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import { decideHere, type Decision } from '#core/workflow/decide/decide.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import { evaluate } from '#core/workflow/evaluate/evaluate.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
import type { Publish } from '#core/workflow/state/advance.ts';
import { initialState } from '#core/workflow/state/initial-state.ts';
import { isInFlight, slotBytes, slotStateAt, tickMs, ticksSince, writeSlot } from '#core/workflow/state/slots.ts';
import type { Moment } from '#core/workflow/state/slots.ts';
import type { SmallState } from '#io/objectless/small-state.ts';
import { settingsOf, showsResult } from '../controllers/workflow/workflow-settings.ts';
import { GivenOfRun } from '../runs/given-ids/given-of-run.ts';
import type { HoldingRun } from '../runs/given-ids/given-ids.ts';
import type { Host } from '../runs/guest-runs.ts';
import { isRoute, type Route, type RoutesOfTurn } from '../runs/ports/route.ts';
import { Outbox } from '../runs/run/outbox.ts';
import { ReportedTasks } from '../runs/run/reported-tasks.ts';
import { firstAttempt } from './small-routes.ts';

export interface OpenParts {
  /** As it was when its canvas came, without a status. */
  readonly workflow: ObjectlessRun;
  readonly plan: Plan;
  readonly state: SmallState;
}

export interface OpenPorts extends Pick<Host, 'payloadLimits' | 'givenIds' | 'revoked' | 'telemetry' | 'tracing'> {
  readonly storeClock: Pick<Host['storeClock'], 'nowMs' | 'latestMs'>;
  readonly showResults: boolean;
  /** The routes of runs with this default queue. */
  readonly routesOf: (defaultQueue: string | undefined) => RoutesOfTurn;
}

/** Most runs never have a message in an outbox, and share this one. */
const noOutbox = new Outbox();
const judge = () => 'Holds' as const;

/** A small run with its plan, and with what follows from its state. It is ahead of the store while a write is under way. */
export class OpenRun {
  readonly workflow: ObjectlessRun;
  readonly plan: Plan;
  readonly given: GivenOfRun;
  readonly reported: ReportedTasks;
  readonly isLost: boolean;
  view: RunView;
  rev: number;
  outbox = noOutbox;
  /** The slots of tasks in flight whose messages went ahead of others. */
  ahead: readonly number[] = [];
  /** When it last took a turn, by the operator's clock. */
  usedAtMs = 0;
  readonly #run: HoldingRun;
  readonly #ports: OpenPorts;
  readonly #kept: Map<number, JsonText>;
  #workers: SmallState['workers'];
  #reports: SmallState['reports'];

  constructor(run: HoldingRun, { workflow, plan, state }: OpenParts, ports: OpenPorts) {
    [this.#run, this.#ports, this.workflow, this.plan] = [run, ports, workflow, plan];
    [this.rev, this.isLost, this.#kept, this.#workers] = [state.rev, state.isLost, new Map(state.kept), state.workers];
    this.#reports = state.reports;
    this.given = new GivenOfRun(run, ports);
    this.reported = new ReportedTasks({ key: run.identity, settings: settingsOf(workflow) }, ports);
    if (state.outbox.length > 0) this.#ownOutbox().take(state.outbox);
    const slots = new Uint8Array(plan.steps.length * slotBytes);
    slots.set(state.slots);
    const known = { ...initialState(state.begunAtMs), slots, kept: this.#kept };
    const evaluation = evaluate(plan, known, {
      nowTicks: ticksSince(state.begunAtMs, ports.storeClock.nowMs()),
      judge,
    });
    this.view = { plan, state: known, evaluation, payloadLimits: ports.payloadLimits };
  }

  get routes(): RoutesOfTurn {
    return this.#ports.routesOf((this.workflow.spec as WorkflowSpec).defaultQueue);
  }

  get moment(): Required<Moment> {
    const [{ storeClock }, { begunAtMs }] = [this.#ports, this.view.state];
    const nowTicks = ticksSince(begunAtMs, storeClock.nowMs());
    return { nowTicks, msSince: Math.max(0, storeClock.latestMs() - begunAtMs - nowTicks * tickMs) };
  }

  /** Characters of the results that it keeps. */
  get keptLength(): number {
    let length = 0;
    for (const text of this.#kept.values()) length += text.length;
    return length;
  }

  /** Its state as it is to be stored next. */
  get state(): SmallState {
    const { state, evaluation } = this.view;
    const queues = new Map<number, string>();
    for (const { index } of this.plan.steps) {
      const queue = evaluation.states[index] === 'Active' ? this.routeOf(index)?.taskQueue : undefined;
      if (queue !== undefined) queues.set(index, queue);
    }
    const outbox = this.outbox.isEmpty ? [] : this.outbox.texts;
    const { begunAtMs, slots } = state;
    return {
      rev: this.rev,
      begunAtMs,
      slots,
      kept: this.#kept,
      outbox,
      queues,
      workers: this.#workers,
      reports: this.#reports,
      isLost: this.isLost,
    };
  }

  routeOf(slot: number): Route | undefined {
    const step = this.plan.steps[slot];
    const found = step?.kind === 'Task' ? this.routes.find(step, firstAttempt) : undefined;
    return found !== undefined && isRoute(found) ? found : undefined;
  }

  decide(seen: readonly Observation[]): Decision {
    const { plan, state, payloadLimits } = this.view;
    const { nowTicks, msSince } = this.moment;
    const context = { nowTicks, msSince, run48: this.#run.identity.run48, run: this.workflow.metadata, payloadLimits };
    const decision = decideHere(plan, state, seen, context);
    for (const { at, keep } of decision.records) if (keep !== undefined) this.#kept.set(at, keep);
    for (const news of seen) if (news.step < plan.steps.length) this.#note(news);
    if (this.ahead.length > 0) this.ahead = this.ahead.filter((at) => isInFlight(slotStateAt(state.slots, at)));
    this.view = { plan, state, evaluation: decision.evaluation, payloadLimits };
    return decision;
  }

  notePublished(publishes: readonly Publish[]): void {
    const { plan, state, payloadLimits } = this.view;
    for (const { at, slot, dispatch } of publishes) {
      writeSlot(state.slots, at, slot);
      if (dispatch.by === 'Outbox') this.#ownOutbox().add(dispatch.entry);
      else if (dispatch.goesFirst === true) this.ahead = [...this.ahead, at];
    }
    const evaluation = evaluate(plan, state, { nowTicks: this.moment.nowTicks, judge });
    this.view = { plan, state, evaluation, payloadLimits };
  }

  /** The maps may be shared with other runs, so they are replaced. */
  #note(news: Observation): void {
    const { step, attempt, worker } = news;
    if (worker !== undefined && this.#workers.get(step)?.worker !== worker)
      this.#workers = new Map(this.#workers).set(step, { attempt, worker });
    if (news.seen === 'Reported' && this.#ports.showResults && showsResult(this.workflow))
      this.#reports = new Map(this.#reports).set(step, { ...news.report, attempt });
  }

  #ownOutbox(): Outbox {
    if (this.outbox === noOutbox) this.outbox = new Outbox();
    return this.outbox;
  }
}
