// The main loop of the TypeScript worker: claims Celery messages while it has free slots, and starts, schedules or
// holds each. `message-processor.ts` then runs the task, and stores and publishes what a Celery worker would. It also implements
// revoking and draining.
import { msOf } from '#core/base/iso-date.ts';
import { LogicalClock } from '#core/celery/control/logical-clock.ts';
import { maxDeathsHeader } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { ControlledWorker, TimeLimits } from '../control/controlled-worker.ts';
import { serveRemoteControl } from '../control/dispatch-control.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import type { TaskInfos } from './runners/call-runner.ts';
import { Overlap } from './batching/overlap.ts';
import { HOLD_MS, WaitingBatches, type DueBatch, type WaitingCall } from './batching/waiting-batches.ts';
import { MAX_CLAIM_SIZE, claimSizeFor } from './intake/claim-size.ts';
import { DelayBuffer, delayedLimits } from './intake/delay-buffer.ts';
import { EtaScheduler, type EtaMessage } from './intake/eta-scheduler.ts';
import { requeue } from './intake/requeue-unstarted.ts';
import { MessageProcessor, type ReadyMessage } from './message-processor.ts';
import { RateLimits } from './intake/rate-limits.ts';
import { expiryNowMs, triageMessage, type TriageDecision } from './intake/triage-message.ts';
import { Revocations } from './intake/revocations.ts';
import { ServedQueues } from './intake/served-queues.ts';
import { SkippedCalls, skippedWait } from './intake/skipped-calls.ts';
import { TaskEvents } from './reporting/task-events.ts';
import { TaskExecutor } from './task-executor.ts';
import { UnknownTasks } from './intake/unknown-tasks.ts';
import { reportIfRefusal } from './try-until-stored.ts';
import { pause } from './worker-clock.ts';
import type { WorkerPorts, WorkerSettings } from './worker-ports.ts';

/** Pause between claims while the broker is unreachable. */
const CLAIM_RETRY_MS = 500;
/** Pause when even the largest claim brought only messages that are not due yet, and that the worker cannot hold. */
const NOTHING_DUE_PAUSE_MS = 250;
/** How many due messages may wait for each slot. More return to their queue, where other workers can take them. */
const MAX_DUE_PER_SLOT = 4;

export class TaskWorker implements ControlledWorker {
  readonly settings: WorkerSettings;
  readonly startedMs: number;
  readonly #ports: WorkerPorts;
  /** The tasks, with their current time limits. */
  readonly #taskInfos: Map<string, TaskInfo>;
  readonly runs: TaskExecutor;
  readonly delayed: DelayBuffer;
  readonly logicalClock: LogicalClock;
  readonly rateLimits: RateLimits;
  readonly events: TaskEvents;
  readonly queues: ServedQueues;
  readonly #processor: MessageProcessor;
  readonly #skipped: SkippedCalls;
  readonly batches: WaitingBatches;
  readonly #overlap: Overlap;
  #reportedSizes: WaitingBatches['sizes'];
  /** Undefined if the broker has no schedule. */
  readonly #etaScheduler: EtaScheduler | undefined;
  readonly #revocations = new Revocations();
  readonly #unknownTasks: UnknownTasks | undefined;
  readonly #stop = new AbortController();
  /**
   * The minimum number of messages to claim, even if fewer slots are free. It grows while the front of the queues has
   * only messages that are not due yet, so that the worker finds due ones behind them.
   */
  #minClaimSize = 1;
  #onSlotFree: (() => void) | undefined;
  #loop: Promise<void> | undefined;
  #stopped: Promise<void> | undefined;

  constructor(dependencies: WorkerPorts, settings: WorkerSettings) {
    this.#taskInfos = new Map(dependencies.tasks);
    const ports = { ...dependencies, tasks: this.#taskInfos };
    this.#ports = ports;
    this.settings = settings;
    this.queues = new ServedQueues(ports, settings.queues);
    this.startedMs = ports.nowMs();
    this.logicalClock = ports.logicalClock ?? new LogicalClock();
    this.#overlap = this.#openOverlap();
    this.runs = new TaskExecutor(ports, settings, this.#overlap);
    this.delayed = new DelayBuffer(settings.delayed ?? delayedLimits, ports);
    this.batches = this.#openBatches();
    this.#skipped = new SkippedCalls(this.delayed, this.queues, ports);
    this.rateLimits = new RateLimits({
      tasks: ports.tasks,
      delayed: this.delayed,
      clock: ports,
      hasFreeSlot: () => this.busy < this.#capacity,
      begin: (delivery) => this.#resume(delivery),
      requeue: (deliveries) => void requeue(deliveries, ports),
      isAlone: settings.isAlone === true,
    });
    const { locateTask, log, nowMs } = ports;
    this.#unknownTasks = locateTask === undefined ? undefined : new UnknownTasks({ locateTask, log, nowMs });
    const { logicalClock, runs } = this;
    const source = { hostname: settings.hostname, pid: process.pid, logicalClock, nowMs, log };
    this.events = new TaskEvents({ ...source, publish: ports.publishEvents });
    const isRevoked = (id: string): boolean => this.#revocations.has(id, nowMs());
    this.#processor = new MessageProcessor({
      ports,
      settings,
      runs,
      events: this.events,
      isRevoked,
      onRelease: () => this.#onRelease(),
      skipped: this.#skipped,
      overlap: this.#overlap,
    });
    ports.consumer.screenWith?.(({ id, task }) => ports.tasks.has(task) && !isRevoked(id));
    const { schedule } = ports.consumer;
    this.#etaScheduler =
      schedule &&
      new EtaScheduler({
        schedule,
        ports,
        queues: () => this.queues.names,
        isRevoked,
        keep: ({ delivery, message }, delayMs) => this.#wait(delivery, { todo: 'Wait', message, delayMs }),
        begin: (delivery) => this.#resume(delivery),
      });
  }

  #openBatches(): WaitingBatches {
    const { concurrency: slots, isAlone } = this.settings;
    return new WaitingBatches({
      ...this.#ports,
      slots,
      maxSlots: MAX_DUE_PER_SLOT * slots,
      onDue: () => this.#startBatches(),
      requeue: isAlone === true ? undefined : (deliveries) => void requeue(deliveries, this.#ports),
    });
  }

  #openOverlap(): Overlap {
    return new Overlap({
      slots: this.settings.concurrency,
      nowMs: this.#ports.nowMs,
      isLimited: () => this.#ports.consumer.isUnlimited !== true || this.#processor.isLimited,
      onSlotFree: () => {
        this.runs.tally.work.ended(this.#ports.nowMs());
        this.#onRelease();
      },
    });
  }

  get busy(): number {
    return this.#processor.busy;
  }

  get tasks(): TaskInfos {
    return this.rateLimits.tasks;
  }

  get revoked(): readonly string[] {
    return this.#revocations.ids(this.#ports.nowMs());
  }

  async listScheduled(): Promise<readonly string[]> {
    return (await this.#ports.consumer.schedule?.listFor(this.settings.hostname, this.queues.names)) ?? [];
  }

  setTimeLimits(task: string, limits: TimeLimits): void {
    const info = this.#taskInfos.get(task);
    if (info !== undefined) this.#taskInfos.set(task, { ...info, ...limits });
  }

  start(): void {
    if (this.#loop !== undefined) return;
    this.#followServers();
    this.#ports.servers?.onChange(() => this.#followServers());
    this.#loop = this.#listenAndConsume();
    this.#etaScheduler?.start();
  }

  #followServers(): void {
    const isDown = this.#ports.servers?.down !== undefined;
    if (this.#stop.signal.aborted) return;
    this.queues.setClosed(isDown);
    if (isDown) void this.#requeueHeld();
    else this.#onRelease();
  }

  /** Call this when the broker says that these messages no longer belong to this worker. Other workers run them now. */
  lose(tags: readonly string[]): void {
    const lost = new Set(tags.filter((tag) => !this.runs.lose(tag)));
    const released = this.delayed.release(({ delivery }) => lost.has(delivery.tag));
    this.batches.release(({ delivery }) => lost.has(delivery.tag));
    this.#ports.lease.released([...tags, ...released.map(({ tag }) => tag)]);
  }

  /** Prevents these tasks from running. With `terminate`, also ends those that run already, and returns their ids. */
  revoke(ids: readonly string[], { terminate }: { readonly terminate: boolean }): readonly string[] {
    this.#revocations.add(ids, this.#ports.nowMs());
    this.#etaScheduler?.revoke(ids);
    const all = new Set(ids);
    for (const delivery of this.delayed.release(({ id }) => all.has(id))) this.#resume(delivery);
    for (const delivery of this.batches.release(({ message }) => all.has(message.id))) this.#resume(delivery);
    return terminate ? this.runs.terminate(all) : [];
  }

  /** Stops claiming for good, and requeues the messages that have not started. */
  stopClaiming(): Promise<void> {
    return (this.#stopped ??= this.#stopClaiming());
  }

  async #stopClaiming(): Promise<void> {
    this.#stop.abort();
    this.#processor.ejection?.stop();
    this.#onSlotFree?.();
    await this.#loop;
    this.#ports.consumer.drain?.();
    await this.#etaScheduler?.stop();
    await this.#requeueHeld();
    this.runs.beginDrain();
  }

  /**
   * Stops claiming, requeues messages that have not started, and waits until all running tasks have ended or `graceMs`
   * is over. Resolves to true if all have ended. Otherwise the caller has to requeue the messages of those that still
   * run.
   */
  async drain(graceMs: number): Promise<boolean> {
    await this.stopClaiming();
    const isClean = await this.#processor.drain(graceMs);
    if (!isClean) {
      const ids = this.runs.running.map(({ message }) => message.id);
      this.#ports.log.warn(
        { taskIds: ids },
        'the drain timeout has expired; tasks that are still running will be requeued',
      );
    }
    return isClean;
  }

  /**
   * Subscribes to remote control before the first claim. A revocation is sent only once, so a worker that claims
   * earlier could miss one for its own tasks.
   */
  async #listenAndConsume(): Promise<void> {
    this.#reportBatchSizes();
    const { signal } = this.#stop;
    const stopped = new Promise<void>((resolve) => {
      signal.addEventListener('abort', () => resolve());
    });
    await Promise.race([serveRemoteControl(this, this.#ports).then(() => this.events.begin()), stopped]);
    const { ejection } = this.#processor;
    if (ejection !== undefined) await Promise.race([ejection.start(), stopped]);
    this.#ports.heart?.goOnline();
    await this.#consume();
  }

  #requeueHeld(): Promise<void> {
    return requeue([...this.batches.release(), ...this.delayed.release()], this.#ports);
  }

  async #consume(): Promise<void> {
    const { log } = this.#ports;
    while (!this.#stop.signal.aborted) {
      // Delayed messages need a slot to be free for a moment.
      const freeing = this.delayed.isEmpty ? this.#processor.freeing : undefined;
      const running = this.busy - (freeing?.count ?? 0);
      try {
        if (running < this.#capacity) await this.#claim(running, freeing?.answered);
        else if (this.#overlap.wantsNext) await this.#claimAhead();
        else await this.#untilSlotFree();
      } catch (error) {
        log.warn({ error: (error as Error).message }, 'could not fetch messages from the broker; trying again');
        reportIfRefusal(this.#ports, error);
        this.#startBatches();
        await pause(this.#ports, CLAIM_RETRY_MS);
      }
    }
  }

  /** With `settling`, the claim shares a round trip with the settlements that free its slots. */
  async #claim(running: number, settling: Promise<undefined> | undefined): Promise<void> {
    const { consumer } = this.#ports;
    const size = Math.min(
      Math.max(this.batches.claimSizeFor(this.#capacity - running), this.#minClaimSize),
      MAX_CLAIM_SIZE,
    );
    const deliveries = await consumer.claim(size, running + this.#overlap.storing.size);
    // If the settlements have failed, their slots stay in use, and `#dispatch` requeues the surplus.
    await settling;
    this.#processor.reportCapacity();
    // The worker was asked to stop while the claim was in progress.
    if (this.#stop.signal.aborted) return requeue(deliveries, this.#ports);
    // This pod is ejected, or will be removed soon. Another worker can wait until these messages are due.
    if (consumer.isCordoned) await this.#requeueHeld();
    if (deliveries.length === 0) {
      this.#startBatches();
      return consumer.awaitWork(this.#stop.signal);
    }
    const minClaimSize = this.#minClaimSize;
    // A later message must not take the slot of a due batch, which would be requeued again and again.
    const isUseful = await this.#dispatch(deliveries, (each, todo) => this.#start(each, todo, this.batches.dueCount));
    this.#afterClaim(isUseful);
    if (!isUseful && this.#minClaimSize <= minClaimSize) await pause(this.#ports, NOTHING_DUE_PAUSE_MS);
    else if (consumer.isDrained === true && this.busy < this.#capacity) await consumer.awaitWork(this.#stop.signal);
  }

  /** Gets only a batch that waits now, which an idle worker would have taken. A part of one would not grow here. */
  async #claimAhead(): Promise<void> {
    this.#overlap.wantsNext = false;
    const size = this.batches.claimSizeFor(1);
    if (this.delayed.dueCount > 0 || !this.batches.isEmpty || size > MAX_CLAIM_SIZE) return;
    const claimed = await this.#ports.consumer.claim(size, this.busy + this.#overlap.storing.size, true);
    if (this.#stop.signal.aborted || claimed.length < size) await requeue(claimed, this.#ports);
    else await this.#dispatch(claimed, (...each) => this.#startAhead(...each));
    this.#startBatches();
  }

  /** Like `#start`, but one batch of a map may wait briefly for its slot. */
  #startAhead(delivery: Delivery, decision: ReadyMessage): boolean {
    // If the running batch killed this worker, a waiting step with `escalateTo` would lose an attempt.
    if (decision.todo === 'Run' && decision.message.headers.has(maxDeathsHeader)) return false;
    if (this.#start(delivery, decision, this.batches.dueCount)) return true;
    if (decision.todo !== 'Run' || this.delayed.dueCount > 0) return false;
    if (!this.#overlap.allows(delivery, decision.message)) return false;
    this.delayed.holdDue({ id: decision.message.id, delivery, dueMs: this.#ports.nowMs() });
    this.runs.fetchAhead(delivery, decision.message);
    const release = (): readonly Delivery[] => this.delayed.release((held) => held.delivery.tag === delivery.tag);
    this.#ports.after(HOLD_MS, () => void requeue(release(), this.#ports));
    return true;
  }

  /** If more calls may wait in the queue, the next claim adds them to their batch. */
  #afterClaim(isUseful: boolean): void {
    this.#reportBatchSizes();
    const mayHaveMore = isUseful && this.#ports.consumer.isDrained !== true;
    if (!mayHaveMore || !this.batches.wantsMore(this.#capacity - this.busy)) this.#startBatches();
  }

  #reportBatchSizes(): void {
    if (this.batches.sizes !== this.#reportedSizes) this.#ports.lease.reportBatchSizes?.(this.batches.sizes);
    this.#reportedSizes = this.batches.sizes;
  }

  #startBatches(): void {
    while (!this.batches.isEmpty && this.busy < this.#capacity && !this.#stop.signal.aborted) {
      const batch = this.batches.take(this.#capacity - this.busy);
      if (batch === undefined) return;
      this.#startBatch(batch);
    }
    if (!this.batches.isEmpty && !this.#stop.signal.aborted) this.batches.requeueSurplus();
  }

  #startBatch(batch: DueBatch): void {
    const stale = batch.calls.filter((call) => this.#isStale(call));
    const calls = batch.calls.filter((call) => !stale.includes(call));
    if (calls[0] !== undefined) void this.#processor.handleBatch({ ...batch, calls }, calls[0].message);
    this.#overlap.beganCalls(batch);
    for (const { delivery } of stale) this.#route(delivery);
  }

  /** Whether a call has expired, or its pod was ejected, while it waited for its batch. */
  #isStale({ message }: WaitingCall): boolean {
    const { nowMs, clockOffsetMs } = this.#ports;
    if (this.#processor.ejection?.skips(message.task) === true) return true;
    return message.expires !== null && msOf(message.expires) <= expiryNowMs(message, { nowMs: nowMs(), clockOffsetMs });
  }

  /**
   * Starts the claimed messages, schedules them, or holds them until they are due. Returns false if none was due and
   * none could be held.
   */
  async #dispatch(
    deliveries: readonly Delivery[],
    start: (delivery: Delivery, decision: ReadyMessage) => boolean,
  ): Promise<boolean> {
    this.#ports.lease.claimed(deliveries.map(({ tag }) => tag));
    const surplus: Delivery[] = [];
    const early: EtaMessage[] = [];
    let isUseful = false;
    for (const delivery of deliveries) {
      const decision = this.#triage(delivery);
      if (decision.todo !== 'Wait') {
        isUseful = true;
        if (!start(delivery, decision)) surplus.push(delivery);
      } else if (this.#etaScheduler?.isEarly(decision.message) === true)
        early.push({ delivery, message: decision.message });
      else if (this.#wait(delivery, decision)) isUseful = true;
    }
    if (await this.#schedule(early)) isUseful = true;
    if (!isUseful) this.#minClaimSize = Math.min(this.#minClaimSize * 4, claimSizeFor(deliveries));
    else if (surplus.length > 0) this.#minClaimSize = 1;
    await requeue(surplus, this.#ports);
    return isUseful;
  }

  /** Handles a message that has waited. */
  #resume(delivery: Delivery): void {
    this.#route(delivery);
    // Calls that are due at the same time share a batch.
    if (!this.batches.isEmpty) this.#ports.after(0, () => this.#startBatches());
  }

  #route(delivery: Delivery): void {
    const decision = this.#triage(delivery);
    if (decision.todo === 'Run' && this.#etaScheduler?.mayHaveLostData(delivery) === true)
      void this.#schedule([{ delivery, message: decision.message }]);
    else if (decision.todo !== 'Wait') {
      if (!this.#start(delivery, decision)) this.#waitForSlot(delivery, decision);
    } else if (this.#etaScheduler?.isEarly(decision.message) === true)
      void this.#schedule([{ delivery, message: decision.message }]);
    else this.#wait(delivery, decision);
  }

  /** As in Celery, a message whose eta has come gets the next free slot. Any other goes to the back of its queue. */
  #waitForSlot(delivery: Delivery, decision: ReadyMessage): void {
    const { concurrency, isAlone = false } = this.settings;
    const fits = this.busy > 0 && (isAlone || this.delayed.dueCount < MAX_DUE_PER_SLOT * concurrency);
    if (fits && decision.todo === 'Run' && decision.message.eta !== null && delivery.suspicion === undefined)
      this.delayed.holdDue({ id: decision.message.id, delivery, dueMs: this.#ports.nowMs() });
    else this.#processor.moveToBack(delivery);
  }

  #onRelease(): void {
    this.#startBatches();
    while (this.busy < Math.max(1, this.#capacity) && !this.#stop.signal.aborted) {
      const due = this.delayed.takeDue();
      if (due === undefined) break;
      this.#resume(due);
    }
    // An ejected pod may have no slot for long, and other pods can run these calls.
    if (!this.batches.isEmpty && this.#capacity === 0) void requeue(this.batches.release(), this.#ports);
    this.#onSlotFree?.();
    // Node handles each further call of a promise's `resolve` in a slow hook.
    this.#onSlotFree = undefined;
  }

  #schedule(early: readonly EtaMessage[]): Promise<boolean> | false {
    for (const { delivery, message } of early) this.events.received(delivery, { todo: 'Wait', message, delayMs: 0 });
    return early.length > 0 && this.#etaScheduler !== undefined && this.#etaScheduler.store(early);
  }

  /** Returns false if there is no slot for the message: all are in use, or a suspect limits the concurrency. */
  #start(delivery: Delivery, decision: ReadyMessage, reservedSlots = 0): boolean {
    const capacity = Math.min(this.#capacity, delivery.suspicion?.atOnce ?? Infinity);
    const waitsForBatch = decision.todo === 'Run' && this.batches.add(delivery, decision.message);
    if (!waitsForBatch && decision.todo !== 'End' && this.busy + reservedSlots >= capacity) return false;
    if (decision.todo === 'Run') this.rateLimits.began(decision.message);
    this.events.received(delivery, decision);
    if (!waitsForBatch) this.#processor.handle(delivery, decision);
    return true;
  }

  /** How many tasks may run at once. */
  get #capacity(): number {
    if (this.#ports.servers?.down !== undefined) return 0;
    return Math.min(
      this.settings.concurrency,
      this.#processor.concurrencyLimit,
      this.#processor.ejection?.capacity ?? Infinity,
    );
  }

  #triage(delivery: Delivery): TriageDecision {
    const nowMs = this.#ports.nowMs();
    const isRevoked = (id: string): boolean => this.#revocations.has(id, nowMs);
    const unknown = this.#unknownTasks;
    const availabilityOf = unknown === undefined ? undefined : (task: string) => unknown.availabilityOf(delivery, task);
    const limitOf: RateLimits['waitOf'] = (message) => {
      this.#processor.ejection?.received(message);
      return this.#processor.ejection?.skips(message.task) === true ? skippedWait : this.rateLimits.waitOf(message);
    };
    const { tasks, clockOffsetMs } = this.#ports;
    return triageMessage(delivery, { tasks, isRevoked, nowMs, clockOffsetMs, limitOf, placeOf: availabilityOf });
  }

  /**
   * Holds a message until it is due. Messages that do not fit go to the back of their queues. Returns true if this one
   * is held.
   */
  #wait(delivery: Delivery, decision: TriageDecision & { todo: 'Wait' }): boolean {
    const { message, delayMs, limitedTask } = decision;
    this.events.received(delivery, decision);
    const due = { id: message.id, delivery, dueMs: this.#ports.nowMs() + delayMs, limitedTask };
    const evicted = this.delayed.hold(due, (again) => this.#resume(again));
    if (limitedTask === skippedWait.limitedTask) this.#skipped.onHeld(delivery);
    else if (limitedTask !== undefined) this.rateLimits.onHeld(limitedTask);
    for (const each of evicted) this.#processor.moveToBack(each);
    return !evicted.includes(delivery);
  }

  #untilSlotFree(): Promise<void> {
    return new Promise((resolve) => {
      this.#onSlotFree = resolve;
    });
  }
}
