// Records the metrics and trace spans of a run's tasks (published, ended, time in the queue, running time), after the
// store has acknowledged each write of the run's state.
import { noTelemetry, taskOutcomeOf, type NamespacedName, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import { errorTypeOfRun, errorTypeOfTask } from '#core/reports/telemetry/error-types.ts';
import { stepAt } from '#core/runs/canvas/plan.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { taskIdOf, type RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { SlotRecord } from '#core/runs/workflow/state/advance.ts';
import type { Decision } from '#core/runs/workflow/decide/decide.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { isInFlight, readSlot, slotStateAt, tickMs, type Slot } from '#core/runs/workflow/state/slots.ts';
import type { Route } from '../ports/route.ts';
import type { DueAttempt } from '../backpressure/due-attempts.ts';
import type { LiveRunOptions, LiveRunPorts } from './live-run-options.ts';
import { RunTrace, type TracedTask } from './run-trace.ts';

/** The part of the run that the telemetry reads. */
interface TelemetryRun {
  readonly view: RunView;
  readonly identity: RunIdentity;
  readonly begunAtMs: number;
  readonly nowTicks: number;
}

/** What one pass wrote. */
interface WrittenPass {
  /** The previous bytes of each recorded state slot. */
  readonly before: Decision['before'];
  /** When the decision was made. A short wait may be over before the store has replied. */
  readonly decidedAtTicks: number;
  readonly records: readonly SlotRecord[];
  readonly published: readonly DueAttempt[];
}

/** When tasks were published whose state slots no longer record it, in ticks. */
export type SentTimes = readonly (readonly [slot: number, atTicks: number])[];

interface EndedAttempt extends SlotRecord {
  /** The state slot while the attempt was in flight. */
  readonly former: Slot;
  readonly sentAtTicks: number | undefined;
}

/** Once a task is seen to run, its state slot no longer records when it was published, so this class remembers that. */
export class TaskTelemetry {
  /** Undefined when tracing is off. */
  readonly trace: RunTrace | undefined;
  readonly #namespace: string;
  readonly #telemetry: Telemetry;
  /** False when neither metrics nor traces are collected. A pass with thousands of tasks then costs nothing here. */
  readonly #isEnabled: boolean;
  #endedRound: number | undefined;
  readonly #sentAtTicks = new Map<number, number>();
  /** One shared object for each TaskQueue, because thousands of tasks have the same. */
  readonly #queues = new Map<string, NamespacedName>();

  constructor(
    { key, settings }: Pick<LiveRunOptions, 'key' | 'settings'>,
    { telemetry, tracing }: Pick<LiveRunPorts, 'telemetry' | 'tracing'>,
  ) {
    this.trace = RunTrace.of(settings, key.run48, tracing);
    this.#namespace = settings.run.namespace;
    this.#telemetry = telemetry ?? noTelemetry;
    this.#isEnabled = telemetry !== undefined || this.trace !== undefined;
  }

  /** Restores the publish times of a run that workers have driven so far. */
  remember(times: SentTimes = []): void {
    for (const [at, ticks] of times) this.#sentAtTicks.set(at, ticks);
  }

  /** Records the telemetry of one pass. `routeOf` finds the route of an attempt that ended. */
  report(
    run: TelemetryRun,
    { before, decidedAtTicks, records, published }: WrittenPass,
    routeOf: (slot: number) => Route | undefined,
  ): void {
    if (!this.#isEnabled) return;
    for (const record of records) {
      const { at, slot } = record;
      if (slot.state === 'Scheduled') this.#reportWait(run, at, slot, decidedAtTicks);
      const bytes = before.get(at);
      if (bytes === undefined || !isInFlight(slotStateAt(bytes, 0))) continue;
      const former = readSlot(bytes, 0);
      const sentAtTicks = former.state === 'Published' ? former.atTicks : this.#sentAtTicks.get(at);
      if (!isInFlight(slot.state)) this.#reportEnd(run, { ...record, former, sentAtTicks }, routeOf(at));
      else if (sentAtTicks !== undefined) this.#sentAtTicks.set(at, sentAtTicks);
    }
    this.#reportSent(published);
  }

  #reportWait(run: TelemetryRun, at: number, slot: Slot, sinceTicks: number): void {
    if (this.trace !== undefined && slot.atTicks > sinceTicks)
      this.trace.addWait(tracedTask(run, at, slot, [sinceTicks, slot.atTicks]));
  }

  #reportEnd(run: TelemetryRun, ended: EndedAttempt, route: Route | undefined): void {
    const { at, slot, former, sentAtTicks } = ended;
    this.#sentAtTicks.delete(at);
    const queue = this.#queueOf(route);
    if (route === undefined || queue === undefined) return;
    const { nowTicks } = run;
    const outcome = taskOutcomeOf(slot.state);
    this.#telemetry.taskEnded(
      queue,
      outcome,
      sentAtTicks === undefined ? undefined : secondsOf(nowTicks - sentAtTicks),
    );
    if (former.state === 'Running' && sentAtTicks !== undefined)
      this.#telemetry.taskRan(queue, secondsOf(former.atTicks - sentAtTicks), secondsOf(nowTicks - former.atTicks));
    this.trace?.addTask(tracedTask(run, at, former, [sentAtTicks ?? nowTicks, nowTicks]), {
      queue: queue.name,
      routingKey: route.queue,
      outcome,
      errorType: errorTypeOfTask(ended),
    });
  }

  /** Reports that a round of the run is over. Idempotent. */
  reportEnd({ view, identity, begunAtMs, nowTicks }: TelemetryRun): void {
    if (this.#endedRound === identity.round) return;
    this.#endedRound = identity.round;
    const startMs = begunAtMs + (identity.roundsAt.at(-1) ?? 0) * tickMs;
    this.trace?.addRound(identity, view.evaluation.states[0] ?? '', {
      startMs,
      endMs: begunAtMs + nowTicks * tickMs,
      errorType: errorTypeOfRun(view),
    });
  }

  #reportSent(published: readonly DueAttempt[]): void {
    const counts = new Map<NamespacedName, number>();
    for (const { route } of published) {
      const queue = this.#queueOf(route);
      if (queue !== undefined) counts.set(queue, (counts.get(queue) ?? 0) + 1);
    }
    for (const [queue, count] of counts) this.#telemetry.tasksSent(queue, count);
  }

  #queueOf(route: Route | undefined): NamespacedName | undefined {
    if (route?.taskQueue === undefined) return undefined;
    const known = this.#queues.get(route.taskQueue) ?? { namespace: this.#namespace, name: route.taskQueue };
    this.#queues.set(known.name, known);
    return known;
  }
}

function secondsOf(ticks: number): number {
  return (Math.max(0, ticks) * tickMs) / 1_000;
}

function tracedTask(
  { view: { plan, state }, identity, begunAtMs }: TelemetryRun,
  at: number,
  { attempt }: Slot,
  [start, end]: readonly [start: number, end: number],
): TracedTask {
  const position = stepMemberOfSlot(state.maps, at);
  const step = stepAt(plan, position.step);
  return {
    id: taskIdOf(identity, { ...position, attempt }),
    round: identity.round,
    task: step.kind === 'Task' ? step.task : step.kind,
    startMs: begunAtMs + start * tickMs,
    endMs: begunAtMs + end * tickMs,
  };
}
