// Takes each claimed message from start to acknowledgement: runs its task (or determines its outcome without a run),
// stores the result, publishes the messages that follow, and then frees its slot. `worker.ts` decides when a message
// gets here.
import { attemptEndOf } from '#core/tasks/attempts/attempt-end.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { isAwaited } from '#core/celery/headers/running-primary.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { markRequeued, markYielded } from '#core/celery/headers/redelivery.ts';
import { markUnknownTask } from '#core/celery/headers/unknown-since.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { redeliveredStepOf, type RedeliveredStep } from '#core/tasks/execution/redelivered-step.ts';
import { settle, type TaskEffects } from '#core/tasks/execution/settle.ts';
import { oneTripEffectsOf, stepEndOf, type StepEnd } from '#core/tasks/execution/settle-step.ts';
import type { ClaimVerdict } from '#core/runs/worker-driven/step-claim.ts';
import type { SettleContext } from '#core/tasks/execution/settle-context.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { messagePriority } from '#io/brokers/message-text.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import { AttemptEventReporter } from './reporting/attempt-events.ts';
import { settleUnreadable } from './intake/unreadable-message.ts';
import type { Overlap } from './batching/overlap.ts';
import { RunningBatch } from './batching/running-batch.ts';
import type { RunsBatch } from './runners/call-runner.ts';
import { requeue } from './intake/requeue-unstarted.ts';
import type { DueBatch } from './batching/waiting-batches.ts';
import { Ejection } from './ejection.ts';
import type { SkippedCalls } from './intake/skipped-calls.ts';
import { handleCarrier } from './errback-carrier.ts';
import { explainLoss } from './explain-loss.ts';
import { FailingRelease } from './failing-release.ts';
import { stopDeadline } from '../tasks/stop-notice.ts';
import { applyEffects, settlementOf, type ApplyEffectsPorts } from './apply-effects.ts';
import type { TriageDecision } from './intake/triage-message.ts';
import { reportFailedChord, reportPrimaryEnd } from './report-primary.ts';
import { ServerOutages } from './server-outages.ts';
import { Settler, type FreeingSlots } from './settler.ts';
import { PrimaryWatcher } from './primary-watcher.ts';
import type { TaskEvents } from './reporting/task-events.ts';
import type { TaskExecutor } from './task-executor.ts';
import { logTaskFailure } from './reporting/log-failure.ts';
import type { WorkMeter } from './reporting/work-meter.ts';
import { reportToThrottle, returnRefused } from './throttled-calls.ts';
import { tryUntilStored } from './try-until-stored.ts';
import type { WorkerPorts, WorkerSettings } from './worker-ports.ts';

/** A message that can be handled now, and need not wait. */
export type ReadyMessage = Exclude<TriageDecision, { todo: 'Wait' }>;

const revoked = { kind: 'Revoked', reason: 'revoked' } as const;

/** How a task ended, and when this worker started handling its message. */
interface TaskEnd {
  readonly outcome: Outcome;
  readonly beganMs: number;
  /** The worker of the primary call has already logged the outcome. */
  readonly isLogged?: boolean;
  readonly mergedInto?: string | undefined;
}

export interface MessageProcessorOptions {
  readonly ports: WorkerPorts;
  readonly settings: WorkerSettings;
  readonly runs: TaskExecutor;
  readonly events: TaskEvents;
  readonly isRevoked: (id: string) => boolean;
  /** Called after each message that was released, and when `freeing` or the capacity of `ejection` may have changed. */
  readonly onRelease: () => void;
  readonly skipped: SkippedCalls;
  readonly overlap: Overlap;
}

export class MessageProcessor {
  readonly #options: MessageProcessorOptions;
  readonly #settler: Settler;
  readonly ejection: Ejection | undefined;
  readonly #failingRelease: FailingRelease | undefined;
  readonly #outages: ServerOutages | undefined;
  readonly #performPorts: ApplyEffectsPorts;
  readonly #attemptEvents: AttemptEventReporter | undefined;
  readonly #primaryWatcher: PrimaryWatcher | undefined;
  readonly #context: Required<Omit<SettleContext, 'nowMs'>>;
  #busy = 0;
  #runningBatches = 0;
  #reportedCapacity = Infinity;
  /**
   * The suspects among the messages: tasks that may be the reason for a worker's death. Maps the tag of each to the
   * number of tasks that may run while it runs, itself included.
   */
  readonly #suspectLimits = new Map<string, number>();
  /**
   * True once the drain time is over. Tasks that end from then on were killed by this worker, so they have no outcome.
   */
  #isAborted = false;
  #onIdle: (() => void) | undefined;

  constructor(options: MessageProcessorOptions) {
    this.#options = options;
    const { ports, settings, runs, isRevoked } = options;
    this.#settler = new Settler(ports, () => this.#busy === 1, options.onRelease);
    const slots = { busy: () => this.#busy, onCapacityChange: options.onRelease, skipped: options.skipped };
    this.ejection = ports.ejection && new Ejection({ ...ports, ...ports.ejection, ...slots });
    this.#failingRelease = ports.failingRelease && new FailingRelease({ ...ports, ...ports.failingRelease });
    this.#outages = ports.servers && new ServerOutages(ports, ports.servers);
    const onChordFailure = (member: TaskMessage, failure: ResultMeta) => reportFailedChord(member, failure, ports);
    this.#performPorts = { ...ports, settler: this.#settler, onChordFailure };
    const { survivors } = ports.consumer;
    const terminate = (ids: ReadonlySet<string>): void => void runs.terminate(ids);
    this.#primaryWatcher = survivors && new PrimaryWatcher({ ...ports, primaries: survivors, isRevoked, terminate });
    const write = ports.writeAttemptEvents;
    this.#attemptEvents =
      write && new AttemptEventReporter({ ...ports, write, worker: settings.hostname, pod: settings.pod });
    const arityOf = (task: string): number | undefined => ports.tasks.get(task)?.arity;
    const defaultsOf = (task: string): TaskInfo | undefined => ports.tasks.get(task);
    this.#context = { newId: ports.newId, arityOf, defaultsOf, origin: settings.hostname };
  }

  /** The number of slots in use. A batch of single calls takes one. */
  get busy(): number {
    return this.#busy - this.#options.overlap.storing.size;
  }

  /** True beside a suspect or in an ejected pod, where the end of a task changes the capacity. */
  get isLimited(): boolean {
    return this.#suspectLimits.size > 0 || (this.ejection?.capacity ?? Infinity) < Infinity;
  }

  /** Undefined if a settlement need not free one slot. */
  get freeing(): FreeingSlots | undefined {
    return this.isLimited || this.#runningBatches + this.#options.overlap.storing.size > 0
      ? undefined
      : this.#settler.freeing;
  }

  /** How many tasks may run at once because of suspects; `Infinity` when there are none. */
  get concurrencyLimit(): number {
    return this.#suspectLimits.size === 0 ? Infinity : Math.min(...this.#suspectLimits.values());
  }

  /** Handles a message, then releases it. */
  handle(delivery: Delivery, received: ReadyMessage): void {
    const { ports, runs } = this.#options;
    // Duplicate, expired and revoked calls take no time, and would make the tasks that the pool is scaled for look quick.
    const meter = received.todo === 'End' ? undefined : runs.tally.work;
    meter?.began(ports.nowMs());
    const work = this.#handleIfRedelivered(delivery, received) ?? this.#handle(delivery, received);
    void this.#occupySlot(delivery, work, meter);
  }

  /** Runs calls in one slot, which is free again when all of them are released, or when `Overlap` allows it. */
  async handleBatch({ calls, limit, reducedTo, onEnd }: DueBatch, message: TaskMessage): Promise<void> {
    const { ports, runs, overlap, onRelease } = this.#options;
    const beganMs = ports.nowMs();
    const { queue = '', tag = '' } = calls[0]?.delivery ?? {};
    const batch = new RunningBatch({
      message,
      ports,
      reportIfFatal: (outcome) => this.ejection?.reportIfFatal(message, outcome),
      reportToThrottle: (ended, outcome) => reportToThrottle({ ...ended, queue }, outcome, ports),
      mayContinue: () => this.#onIdle === undefined && this.ejection?.skips(message.task) !== true,
      onRerun: () => calls.forEach(({ delivery }) => this.#attemptEvents?.batchWasSplit(delivery)),
    });
    this.#busy += 1;
    this.#runningBatches += 1;
    runs.tally.work.began(beganMs);
    await batch.run(calls, async ({ delivery, message: each, sinceMs }, joins) => {
      const heldMs = Math.floor(beganMs - sinceMs);
      this.#attemptEvents?.joinedBatch(delivery, { size: calls.length, limit, heldMs, reducedTo });
      this.#attemptEvents?.began(delivery, each);
      await this.#run(delivery, each, beganMs, joins).catch((error: unknown) => this.#logUnhandled(delivery, error));
      this.#release(delivery);
    });
    // The next batch of an inline task could keep this thread from storing the results.
    const mayOverlap = batch.hasSucceeded && ports.tasks.get(message.task)?.inline !== true;
    if (overlap.returnedCalls(calls, message.task, mayOverlap ? ports.nowMs() - beganMs : Infinity))
      overlap.storing.add(tag);
    else await batch.handled;
    onEnd(ports.nowMs() - beganMs, batch.tooLargeSize);
    runs.tally.work.endedBatch(calls.length, beganMs, ports.nowMs());
    if (overlap.storing.has(tag)) onRelease();
    await batch.handled;
    overlap.storing.delete(tag);
    this.#runningBatches -= 1;
    this.#freeSlot();
  }

  /** Puts a message at the back of its queue. */
  moveToBack(delivery: Delivery): void {
    void this.#occupySlot(delivery, this.#republishAtBack(delivery, delivery.text));
  }

  #republishAtBack({ queue, tag, isLined }: Delivery, originalText: string): Promise<void> {
    const text = isLined === true ? markYielded(originalText, tag) : originalText;
    const publications = [{ queue, priority: messagePriority(text), text }];
    return this.#settler.settle({ publications, results: [], deadLetters: [], tag });
  }

  /**
   * Resolves to true when all messages are handled, or to false after `graceMs`. The outcomes of tasks that still run
   * then are discarded.
   */
  async drain(graceMs: number): Promise<boolean> {
    const { promise: idle, resolve } = Promise.withResolvers<boolean>();
    this.#onIdle = () => resolve(true);
    if (this.#busy === 0) resolve(true);
    const stop = this.#options.ports.after(graceMs, () => resolve(false));
    const isClean = await idle;
    stop();
    this.#isAborted = !isClean;
    this.#attemptEvents?.close();
    this.#primaryWatcher?.close();
    return isClean;
  }

  /** Counts a message as busy until its work is done, and then notifies `meter`. */
  async #occupySlot(delivery: Delivery, work: Promise<void>, meter?: WorkMeter): Promise<void> {
    const { ports } = this.#options;
    this.#busy += 1;
    if (delivery.suspicion !== undefined) {
      this.#suspectLimits.set(delivery.tag, delivery.suspicion.atOnce);
      this.reportCapacity();
    }
    try {
      await work;
    } catch (error) {
      this.#logUnhandled(delivery, error);
    }
    if (!this.#options.overlap.storing.delete(delivery.tag)) meter?.ended(ports.nowMs());
    this.#release(delivery);
    this.#freeSlot();
  }

  #logUnhandled({ tag }: Delivery, error: unknown): void {
    this.#options.ports.log.error({ err: error, tag }, 'a message could not be handled');
  }

  /**
   * Reports how many tasks may run while a suspect runs here, or waits for the others to end. The autoscaler must not
   * count capacity that has to stay unused.
   */
  reportCapacity(): void {
    const { consumer, lease } = this.#options.ports;
    const capacity = Math.min(this.concurrencyLimit, consumer.isFreeingSlots === true ? this.#busy || 1 : Infinity);
    if (capacity !== this.#reportedCapacity) lease.reportCapacity?.(capacity === Infinity ? undefined : capacity);
    this.#reportedCapacity = capacity;
  }

  #release(delivery: Delivery): void {
    const { tag } = delivery;
    this.#attemptEvents?.ended(delivery);
    const { ports, runs } = this.#options;
    this.#suspectLimits.delete(tag);
    runs.takeLost(tag);
    ports.lease.released([tag]);
  }

  #freeSlot(): void {
    this.#busy -= 1;
    this.reportCapacity();
    this.#options.onRelease();
    if (this.#busy === 0) this.#onIdle?.();
  }

  /** Undefined unless the message is a redelivered step. */
  #handleIfRedelivered(delivery: Delivery, received: ReadyMessage): Promise<void> | undefined {
    if (received.todo === 'Bury' || this.#options.ports.claims?.hasEnded === undefined) return undefined;
    const step = redeliveredStepOf(received.message);
    return step && this.#handleUnlessEnded(delivery, received, step);
  }

  /** The step runs if Redis cannot say whether it has ended. */
  async #handleUnlessEnded(
    delivery: Delivery,
    received: Exclude<ReadyMessage, { todo: 'Bury' }>,
    step: RedeliveredStep,
  ): Promise<void> {
    const { ports, isRevoked } = this.#options;
    const { message } = received;
    const hasEnded = await ports.claims?.hasEnded?.(step).catch(() => false);
    if (this.#isAborted) return;
    // A revoke may have arrived during the call.
    if (hasEnded !== true)
      return this.#handle(delivery, isRevoked(message.id) ? { todo: 'End', message, outcome: revoked } : received);
    ports.log.info({ task: message.task, taskId: message.id }, 'dropped a redelivered step that has already ended');
    if (isAwaited(message)) await reportPrimaryEnd({ message, outcome: revoked, ended: undefined }, ports);
    await this.#settler.settle({ publications: [], results: [], deadLetters: [], tag: delivery.tag });
  }

  async #handle(delivery: Delivery, received: ReadyMessage): Promise<void> {
    const { ports } = this.#options;
    const beganMs = ports.nowMs();
    if (received.todo === 'Run') this.#attemptEvents?.began(delivery, received.message);
    switch (received.todo) {
      case 'Bury': {
        const { code, message } = received.error;
        ports.log.warn({ queue: delivery.queue, code }, `dead letter: ${message}`);
        return this.#settler.settle(settleUnreadable(delivery, received.error, beganMs));
      }
      case 'End':
        return this.#endWithoutRun(delivery, received, beganMs);
      case 'PassOn':
        return this.#republishAtBack(delivery, markUnknownTask(delivery.text, beganMs));
      case 'Carry':
        return this.#handleCarrier(delivery, received.message);
      case 'Run':
        return this.#run(delivery, received.message, beganMs);
    }
  }

  async #run(delivery: Delivery, message: TaskMessage, beganMs: number, batch?: RunsBatch): Promise<void> {
    const { runs, events } = this.#options;
    const watcher = isAwaited(message) ? this.#primaryWatcher : undefined;
    events.started(message);
    watcher?.began(message);
    const run = runs.run(delivery, message, message.id, batch);
    const outcome = await (this.#outages?.follow(delivery, message, run) ?? run);
    watcher?.ended(message, { mayRunAgain: outcome.kind === 'Retried' || outcome.kind === 'Requeued' });
    // The verdict comes first, because the worker could otherwise claim the task's retry.
    const verdict = this.ejection?.ended(message, outcome, beganMs);
    if (verdict !== undefined) await verdict;
    await this.#end(delivery, message, { outcome, beganMs });
  }

  async #endWithoutRun(delivery: Delivery, received: ReadyMessage & { todo: 'End' }, beganMs: number): Promise<void> {
    const { ports, runs } = this.#options;
    const { message, outcome: decidedOutcome, mergedInto } = received;
    this.#attemptEvents?.began(delivery, message, mergedInto);
    const outcome = await (mergedInto === undefined
      ? explainLoss(message, decidedOutcome, ports)
      : runs.adopt(message, decidedOutcome));
    const isLogged = mergedInto !== undefined && outcome === decidedOutcome;
    await this.#end(delivery, message, { outcome, beganMs, isLogged, mergedInto });
  }

  #handleCarrier(delivery: Delivery, carrier: TaskMessage): Promise<void> {
    const { ports, runs } = this.#options;
    return handleCarrier(delivery, carrier, {
      ports,
      settler: this.#settler,
      context: this.#settleContext(),
      run: async (message) => {
        const outcome = await runs.run(delivery, message, carrier.id);
        return this.#isAborted ? undefined : outcome;
      },
    });
  }

  async #end(delivery: Delivery, message: TaskMessage, end: TaskEnd): Promise<void> {
    const { outcome, beganMs, isLogged, mergedInto } = end;
    const { ports, runs, events, settings } = this.#options;
    const isLost = runs.takeLost(delivery.tag);
    if (this.#isAborted || (isLost && outcome.kind !== 'Succeeded')) return;
    if (settings.logsFailures !== false && isLogged !== true) logTaskFailure(ports.log, message, outcome);
    const reportEnd = (ended?: ResultMeta): void => {
      events.ended(message, outcome, { ended, beganMs });
      const isStopping = outcome.kind === 'Requeued' && stopDeadline() !== undefined;
      const end = attemptEndOf(outcome, { isRetried: ended?.status === 'RETRY', isStopping, nowMs: ports.nowMs() });
      this.#attemptEvents?.ended(delivery, end, 'traceback' in outcome ? outcome.traceback : null);
    };
    if (outcome.kind === 'Requeued') {
      reportEnd();
      return this.#requeue(delivery, outcome);
    }
    const context = this.#settleContext();
    const native = settle(message, outcome, context);
    const step = stepEndOf(message, outcome, native, context);
    // This comes before the result is stored: a client that has seen the result and calls again must not be merged into
    // this run.
    if (isAwaited(message)) await reportPrimaryEnd({ message, outcome, ended: native.ended }, ports);
    const apply = (effects: TaskEffects): Promise<void> =>
      applyEffects(delivery, message, withMergedInto(effects, mergedInto), { ports: this.#performPorts, context });
    let { ended } = native;
    if (step === undefined) await this.#endCall(delivery, message, native, apply);
    else ({ ended } = await this.#endStep(delivery, step, { mergedInto, apply }));
    // Events come last, so that whoever receives one finds the result.
    reportEnd(ended);
  }

  /** A call from a failed batch keeps its place in the queue. As a redelivered call, it then runs alone. */
  #requeue(delivery: Delivery, { isFromBatch, loss, refusal }: Outcome & { kind: 'Requeued' }): Promise<void> {
    if (loss && this.#outages) return this.#outages.requeue(delivery, loss);
    if (refusal !== undefined) return returnRefused(delivery, refusal, this.#options.ports);
    const text = markRequeued(delivery.text) ?? delivery.text;
    return isFromBatch ? requeue([{ ...delivery, text }], this.#options.ports) : this.#republishAtBack(delivery, text);
  }

  #endCall(
    delivery: Delivery,
    { task }: TaskMessage,
    effects: TaskEffects,
    apply: (effects: TaskEffects) => Promise<void>,
  ): Promise<void> {
    return this.#failingRelease?.ended(delivery, task, effects)?.then(apply) ?? apply(effects);
  }

  /** Ends a step with one script if it can, and otherwise claims it first. Resolves to the effects that it had. */
  async #endStep(
    delivery: Delivery,
    step: StepEnd,
    { mergedInto, apply }: Pick<TaskEnd, 'mergedInto'> & { readonly apply: (effects: TaskEffects) => Promise<void> },
  ): Promise<TaskEffects> {
    const { ports } = this.#options;
    const { claim } = step;
    const granted = oneTripEffectsOf(step, ports.consumer.canEndSteps === true);
    if (granted !== undefined) {
      const settlement = settlementOf(delivery, withMergedInto(granted, mergedInto));
      if (await this.#settler.endStep(settlement, claim)) return granted;
    }
    const verdict = await tryUntilStored<ClaimVerdict>(
      ports,
      () => ports.claims?.claim(claim) ?? Promise.resolve('Unrecorded'),
    );
    const effects = step.settled(verdict);
    await apply(effects);
    return effects;
  }

  #settleContext(): SettleContext {
    const { newId, arityOf, defaultsOf, origin } = this.#context;
    return { newId, arityOf, defaultsOf, origin, nowMs: this.#options.ports.nowMs() };
  }
}

function withMergedInto(effects: TaskEffects, mergedInto: string | undefined): TaskEffects {
  if (mergedInto === undefined) return effects;
  const store = effects.store.map((meta) => (meta.id === effects.ended?.id ? { ...meta, mergedInto } : meta));
  return { ...effects, store };
}
