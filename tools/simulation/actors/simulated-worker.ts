// One simulated worker process. It claims messages, runs their tasks, stores the results and acknowledges the messages.
// Injected faults can kill it between any two of these steps, or make it hang or slow.
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { isSuspicionCleared } from '#core/celery/headers/suspicion.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { WorkReport } from '#core/pools/scaling/task-time.ts';
import type { Delivery, Publication } from '#io/brokers/broker.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { messageId, messagePriority } from '#io/brokers/message-text.ts';
import { Actor } from '../kernel/actor.ts';
import { Link } from '../kernel/link.ts';
import { isDriven, StepSettler } from '../sent-canvases/step-settler.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import { linkErrors } from '../servers/redis-ports.ts';
import { revokedOutcome, type StoredOutcome } from './run-message.ts';
import { executeTask } from './execute-task.ts';
import { runWithLargeValues } from './large-values.ts';
import { MessageIntake } from './message-intake.ts';
import type { WorkerSettings, WorkerContext } from './worker-context.ts';
import {
  hasExpired,
  retryPublications,
  primaryCallReportOf,
  type PrimaryCallReport,
  type AcceptedMessage,
} from './worker-triage.ts';

/**
 * How often an idle worker polls. The wake-up list usually wakes it earlier, but not every change pushes to that list.
 */
const idlePollMs = 2_000;
const limitedPollMs = 200;
/**
 * The delays between attempts to report the end of a primary call. After the last one, the worker stores the result
 * anyway.
 */
const reportRetryDelaysMs = [100, 500, 1_500, 0];

export class SimulatedWorker {
  readonly actor: Actor;
  readonly settings: WorkerSettings;
  readonly #context: WorkerContext<SimulatedWorker>;
  readonly #toBroker: Link;
  readonly #toResults: Link;
  #n = 0;
  #startedMs = 0;
  #claimed = 0;
  #unconfirmedClaim: readonly Delivery[] = [];
  /** The incarnation of the broker to which this worker was last connected. */
  #brokerIncarnation = 0;
  readonly #revoked = new Set<string>();
  /** The messages that are claimed and not yet acknowledged, by delivery tag. */
  readonly #inFlight = new Map<string, Delivery>();
  /** The tags of messages whose task has ended, and whose acknowledgement is under way. */
  readonly #ended = new Set<string>();
  /** The running tasks and how to stop them. The key is the tag, because one message may be delivered twice. */
  readonly #running = new Map<string, { readonly id: string; readonly interrupt: () => void; readonly atMs: number }>();
  #done = { ended: 0, workedMs: 0 };
  /** The tags of claimed messages whose task has not ended yet. */
  readonly workingTags = new Set<string>();
  /** The tags of tasks that hang and will never finish. */
  readonly #hung = new Set<string>();
  readonly #intake: MessageIntake;
  readonly #steps: StepSettler;
  #isDraining = false;
  #wake: (() => void) | undefined;

  constructor(settings: WorkerSettings, context: WorkerContext<SimulatedWorker>) {
    this.settings = settings;
    this.#context = context;
    this.actor = new Actor(settings.podUid);
    const common = { ...context, client: this.actor };
    this.#toBroker = new Link({ ...common, server: context.broker, failure: linkErrors.broker });
    this.#toResults = new Link({ ...common, server: context.results, failure: linkErrors.results });
    const { isCelery, isOld = false, podUid } = settings;
    this.#steps = new StepSettler(
      {
        actor: this.actor,
        call: (server, what, perform) => this.#retryUntilDone(what, perform, server),
        callResultsOnce: (what, perform) => this.#toResults.call(what, perform),
        mayDie: () => (this.#diesHere('WorkerDiesBeforeResult') ? this.#never() : Promise.resolve()),
      },
      context,
    );
    this.#intake = new MessageIntake({
      isCelery,
      isOld,
      ask: (asked) =>
        this.#toBroker.call('ask where known', () =>
          context.broker.change(({ inquiries }) => inquiries.ask({ ...asked, podUid })),
        ),
      passOn: (delivery, text) => this.#retryUntilDone('pass on', () => this.#passOn(delivery, text)),
      rest: (ms) => this.#sleep(ms, 'asks again'),
      timer: (ms, run) => context.timeline.timer(ms, this.actor, 'eta', run),
      nowMs: () => context.timeline.wallMsOf(this.actor.name),
      isDraining: () => this.#isDraining,
    });
  }

  /** The number of this incarnation. */
  get n(): number {
    return this.#n;
  }

  get uptimeMs(): number {
    return this.#context.timeline.nowMs - this.#startedMs;
  }

  /** The ids of the messages that it has claimed and not acknowledged. */
  get heldIds(): readonly string[] {
    return [...this.#inFlight.values()].flatMap(({ text }) => messageId(text) ?? []);
  }

  /** The messages of the tasks that it has not finished. */
  get unfinishedTexts(): readonly string[] {
    return this.#textsOf((tag) => !this.#ended.has(tag));
  }

  /** The messages of finished tasks that the broker still records as in flight. */
  get unacknowledgedTexts(): readonly string[] {
    return this.#textsOf((tag) => this.#ended.has(tag));
  }

  #textsOf(isIncluded: (tag: string) => boolean): readonly string[] {
    return [...this.#inFlight.values()].filter(({ tag }) => isIncluded(tag)).map(({ text }) => text);
  }

  /** Whether it was asked to stop. */
  get isDraining(): boolean {
    return this.#isDraining;
  }

  /** The number of tasks that it runs now. */
  get busy(): number {
    return Math.min(this.settings.slots, this.#inFlight.size);
  }

  /** The work that its lease reports. */
  get done(): WorkReport {
    const { nowMs } = this.#context.timeline;
    const workedMs = [...this.#running.values()].reduce((sum, { atMs }) => sum + nowMs - atMs, this.#done.workedMs);
    return { ended: this.#done.ended, workedMs, running: this.#running.size };
  }

  /** Whether it runs a task that will never finish. */
  get isHung(): boolean {
    return this.#hung.size > 0;
  }

  start(): void {
    this.#startedMs = this.#context.timeline.nowMs;
    void this.#main();
  }

  /**
   * Stops as on SIGTERM: claims nothing more, finishes its running tasks and exits. If that takes longer than `ms`, it
   * calls `onTimeout`, requeues the unfinished tasks and exits.
   */
  drain(ms: number, onTimeout: () => void): void {
    this.#isDraining = true;
    this.#context.timeline.timer(ms, this.actor, 'has drained long enough', () => {
      onTimeout();
      void this.#exit();
    });
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  /** The ids of the tasks that it is running. */
  get runningIds(): readonly string[] {
    return this.actor.isDead ? [] : [...this.#running.values()].map(({ id }) => id);
  }

  /** Never starts these tasks. One that is already running is interrupted in 70% of the cases. */
  revoke(ids: ReadonlySet<string>): void {
    for (const id of ids) this.#revoked.add(id);
    this.#intake.wake(ids);
    for (const { id, interrupt } of [...this.#running.values()])
      if (ids.has(id) && this.#context.chance.happens(0.7)) interrupt();
  }

  kill(): void {
    if (this.actor.isDead) return;
    this.actor.kill();
    this.#context.died(this);
  }

  async #main(): Promise<void> {
    await this.#retryUntilDone('register', () => {
      const { podUid } = this.settings;
      return this.#context.broker.change(({ broker }) => {
        this.#n = broker.begin(podUid);
        return broker.requeueFromDeadWorkers(podUid);
      });
    });
    const pausedMs = this.settings.pausedUntilMs - this.#context.timeline.nowMs;
    if (pausedMs > 0) await this.#sleep(pausedMs, 'paused');
    while (!this.#isDraining) {
      const deliveries = await this.#claim();
      if (deliveries.length === 0)
        await this.#sleep(this.#pollIntervalMs * (0.5 + this.#context.chance.next()), 'idle', true);
      await this.#workAll(this.#inOrder(deliveries));
    }
    await this.#exit();
  }

  /** Shorter if a queue has limits: its next task may soon be allowed, and nothing wakes the worker then. */
  get #pollIntervalMs(): number {
    const { broker } = this.#context.broker.data;
    const isThrottled = broker.traffic.hasRules && this.settings.queues.some((queue) => broker.count(queue) > 0);
    return isThrottled ? limitedPollMs : idlePollMs;
  }

  /** Runs as many tasks concurrently as there are slots. Once the worker drains, it starts no further ones. */
  async #workAll(deliveries: readonly Delivery[]): Promise<void> {
    const { slots } = this.settings;
    for (let at = 0; at < deliveries.length && !this.#isDraining; at += slots) {
      await Promise.all(deliveries.slice(at, at + slots).map((delivery) => this.#work(delivery)));
    }
  }

  /** Requeues the messages that it has not started unchanged, abandons the running tasks, and exits. */
  async #exit(): Promise<void> {
    const unstarted = [...this.#inFlight.values()].filter(({ tag }) => !this.#running.has(tag));
    const isClean = this.#running.size === 0;
    this.workingTags.clear();
    const requeue = (): void => {
      for (const each of unstarted) this.#context.broker.change(({ broker }) => broker.requeue(each));
      if (!isClean) this.#context.broker.change(({ broker }) => void broker.retire(this.settings.podUid, 'Stopped'));
    };
    if (unstarted.length > 0 || !isClean) await this.#retryUntilDone('hand back', requeue);
    this.kill();
  }

  async #claim(): Promise<readonly Delivery[]> {
    try {
      // If the reply to a claim was lost, this worker still holds those messages, so the next claim returns them.
      const claimed = await this.#toBroker.call('claim', () =>
        this.#unconfirmedClaim.length > 0 ? this.#unconfirmedClaim : (this.#unconfirmedClaim = this.#claimAtBroker()),
      );
      this.#unconfirmedClaim = [];
      return claimed;
    } catch {
      return [];
    }
  }

  #claimAtBroker(): readonly Delivery[] {
    const { podUid, prefetch } = this.settings;
    const { broker: redis, chance, onPoll: looks } = this.#context;
    this.#requeueUnknown();
    if (redis.data.broker.cordonMsOf(podUid) > 0) return [];
    // A poll of empty queues changes nothing, so it stays out of the fake Redis's log of changes.
    if (this.settings.queues.every((queue) => redis.data.broker.count(queue) === 0)) return [];
    const queues = redis.data.broker.traffic.inOrder(this.settings.queues, () => chance.next());
    looks();
    const incarnation = `${podUid}.${this.#n}`;
    const claim = { incarnation, queues, maxMessages: prefetch, atWork: 0, firstTag: this.#claimed };
    const deliveries = redis.change(({ broker }) => broker.claim(claim));
    this.#claimed += deliveries.length;
    for (const taken of deliveries) {
      this.#inFlight.set(taken.tag, taken);
      this.workingTags.add(taken.tag);
      this.#context.claimed(taken);
    }
    this.#context.keys?.witness.claimed(deliveries);
    return deliveries;
  }

  /**
   * Requeues the messages that the broker lists for this worker, but that the worker does not hold. A broker that lost
   * its last second may have forgotten an acknowledgement or a requeue.
   */
  #requeueUnknown(): void {
    const { broker: redis } = this.#context;
    if (this.#brokerIncarnation === redis.incarnation) return;
    this.#brokerIncarnation = redis.incarnation;
    redis.change(({ broker }) => void broker.requeueFromDeadWorkers(this.settings.podUid));
    const held = redis.data.broker.heldWithTagPrefix(workerTagPrefix(`${this.settings.podUid}.${this.#n}`));
    for (const each of held.filter(({ tag }) => !this.#inFlight.has(tag)))
      redis.change(({ broker }) => broker.requeue(each));
  }

  #inOrder(deliveries: readonly Delivery[]): readonly Delivery[] {
    const { faults } = this.#context;
    const isShuffled = deliveries.length > 1 && faults.maybeInject('WorkerReorders', this.actor.name) !== undefined;
    return isShuffled ? deliveries.toReversed() : deliveries;
  }

  async #work(delivery: Delivery): Promise<void> {
    const taken = await this.#intake.accept(delivery);
    if (taken === undefined) return;
    const begin = (): void => void (this.#isDraining || this.#begin(delivery, taken));
    if (this.#revoked.has(taken.message.id) || !this.#intake.holdsUntilEta(taken.message, begin))
      await this.#begin(delivery, taken);
  }

  async #begin(delivery: Delivery, taken: AcceptedMessage): Promise<void> {
    const { faults, onBegin: begins } = this.#context;
    const { message, given } = taken;
    begins(delivery.text, taken);
    if (this.#diesHere('WorkerDiesBeforeTask')) return this.#never();
    if (this.settings.reportsStarted && given === undefined)
      await this.#store({ id: message.id, status: 'STARTED', text: 'null' });
    if (faults.maybeInject('WorkerThoughtDead', this.actor.name) !== undefined) this.#context.onDeclaredDead(this);
    const stopMarking = isDriven(message) ? this.#steps.reportRunning(message, delivery.queue) : undefined;
    const result = await this.#perform(taken, delivery.tag);
    stopMarking?.();
    const report = primaryCallReportOf(message, result);
    this.#recordEnd(delivery.tag, report);
    if (report !== undefined) await this.#report(message.id, report);
    await this.#settle(delivery, message, result);
  }

  #recordEnd(tag: string, report: PrimaryCallReport | undefined): void {
    this.workingTags.delete(tag);
    this.#context.keys?.witness.performed(tag, report?.outcome);
  }

  async #settle(delivery: Delivery, message: TaskMessage, result: StoredOutcome): Promise<void> {
    const { timeline } = this.#context;
    if (this.#diesHere('WorkerDiesBeforeResult')) return this.#never();
    if (isDriven(message) && result.status !== 'RETRY') await this.#steps.settle(delivery, message, result);
    else await this.#store(result, stepIdOf(message), delivery.tag);
    const again = result.status === 'RETRY' ? retryPublications(message, timeline.wallMsOf(this.actor.name)) : [];
    if (again.length > 0) await this.#retryUntilDone('publish again', () => this.#publish(again));
    if (this.#diesHere('WorkerDiesBeforeAck')) return this.#never();
    this.#ended.add(delivery.tag);
    await this.#retryUntilDone('acknowledge', () => this.#release(delivery, isSuspicionCleared(again)));
  }

  async #report(id: string, { header, outcome }: PrimaryCallReport): Promise<void> {
    if (this.#diesHere('WorkerDiesBeforeResult')) return this.#never();
    const send = (): void => this.#context.broker.change(({ broker }) => broker.endPrimary(header, id, outcome));
    for (const waitMs of reportRetryDelaysMs) {
      try {
        await this.#toBroker.call('end survivor', send);
        return;
      } catch {
        await this.#sleep(waitMs, 'again');
      }
    }
  }

  #passOn(delivery: Delivery, text: string): void {
    this.#publish([{ queue: delivery.queue, priority: messagePriority(text), text }]);
    this.#release(delivery, false);
  }

  #publish(publications: readonly Publication[]): void {
    this.#context.broker.change(({ broker }) => void broker.publish(publications));
  }

  #release({ tag, suspicion }: Delivery, isEnded: boolean): void {
    this.#inFlight.delete(tag);
    this.#context.broker.change(({ broker }) => {
      broker.release(tag);
      if (suspicion !== undefined && isEnded) broker.deaths.clear(suspicion.death);
    });
  }

  /**
   * Runs the task and returns its result. A task that is revoked or has expired never runs, or ends without any effect.
   */
  async #perform(taken: AcceptedMessage, tag: string): Promise<StoredOutcome> {
    const { id, timelimit } = taken.message;
    if (taken.given !== undefined) return executeTask(this.#context, taken, false);
    if (hasExpired(taken.message, this.#context.timeline, this.actor)) return revokedOutcome(id, 'expired');
    const { isTooLong, endsAfterMs } = this.#timeOf({ id, tag }, (timelimit[0] ?? Infinity) * 1_000);
    const isRevoked = this.#revoked.has(id) || (await this.#isInterrupted({ id, tag }, endsAfterMs));
    if (!isRevoked && this.#context.isGreedy(id)) {
      this.kill();
      return this.#never();
    }
    this.#endRunning(tag);
    this.#hung.delete(tag);
    if (isRevoked) return revokedOutcome(id, 'revoked');
    return runWithLargeValues(this.#context, taken.message, (message) =>
      executeTask(this.#context, { ...taken, message }, isTooLong),
    );
  }

  /**
   * When the task ends, by itself or at its time limit. A greedy task (one that runs out of memory) kills its worker
   * earlier.
   */
  #timeOf({ id, tag }: { readonly id: string; readonly tag: string }, limitMs: number) {
    if (this.#context.isGreedy(id)) return { isTooLong: false, endsAfterMs: this.settings.taskMs / 2 };
    const durationMs = this.#durationMs(tag);
    // Not every kind of worker pool can stop a running task.
    const isTooLong = durationMs > limitMs && this.#context.chance.happens(0.8);
    if (isTooLong) this.#hung.delete(tag);
    return { isTooLong, endsAfterMs: isTooLong ? limitMs : durationMs };
  }

  #endRunning(tag: string): void {
    const { nowMs } = this.#context.timeline;
    const ranMs = nowMs - (this.#running.get(tag)?.atMs ?? nowMs);
    this.#done = { ended: this.#done.ended + 1, workedMs: this.#done.workedMs + ranMs };
    this.#running.delete(tag);
  }

  /** Waits for the duration of the task. Resolves to true if it was interrupted before that. */
  #isInterrupted({ id, tag }: { readonly id: string; readonly tag: string }, ms: number): Promise<boolean> {
    const { timeline } = this.#context;
    return new Promise((resolve) => {
      const stop = timeline.timer(ms, this.actor, 'task', () => resolve(false));
      const interrupt = (): void => {
        stop();
        resolve(true);
      };
      this.#running.set(tag, { id, interrupt, atMs: timeline.nowMs });
    });
  }

  #diesHere(kind: 'WorkerDiesBeforeTask' | 'WorkerDiesBeforeResult' | 'WorkerDiesBeforeAck'): boolean {
    if (this.#context.faults.maybeInject(kind, this.actor.name) === undefined) return false;
    this.kill();
    return true;
  }

  #never(): Promise<never> {
    return new Promise(() => undefined);
  }

  #durationMs(tag: string): number {
    const { faults, chance } = this.#context;
    const typicalMs = this.settings.taskMs * (0.2 + 1.6 * chance.next());
    const slow = faults.maybeInject('WorkerSlow', this.actor.name);
    const hung = faults.maybeInject('WorkerHangs', this.actor.name);
    if (hung !== undefined) {
      const { timeline } = this.#context;
      timeline.in(faults.duration(hung, 5_000, 60_000), this.actor, 'killed', () => {
        if (this.#hung.has(tag)) this.kill();
      });
      this.#hung.add(tag);
      return 86_400_000;
    }
    return slow === undefined ? typicalMs : faults.size(slow, 500, 20_000);
  }

  async #store({ id, status, text, isReference }: StoredOutcome, stepId = id, tag?: string): Promise<void> {
    const dateDone = '2026-01-01T00:00:00+00:00';
    const traceback = status === 'FAILURE' ? 'tb\n' : null;
    // If a task has a client id, Arpeggio's workers also store its result under the encoded id.
    const ids = this.settings.isCelery || stepId === id || decodeTaskId(id) !== undefined ? [id] : [id, stepId];
    const meta = { status, resultText: text as JsonText, traceback, dateDone, isReference };
    const writes = ids.map((each) => ({ id: each, text: encodeResultMeta({ id: each, ...meta }) }));
    await this.#retryUntilDone(
      'store result',
      () => {
        if (tag !== undefined) this.#context.keys?.witness.storing(tag);
        return this.#context.results.change(({ results }) => results.store(writes));
      },
      this.#context.results,
    );
  }

  /** Retries the call after any error until it succeeds, as real workers do. */
  async #retryUntilDone<T>(what: string, perform: () => T | Promise<T>, server?: FakeRedis): Promise<T> {
    const link = server === this.#context.results ? this.#toResults : this.#toBroker;
    for (;;) {
      try {
        return await link.call(what, perform);
      } catch {
        await this.#sleep(500, 'again');
      }
    }
  }

  /** Wakes an idle worker, because a message may have arrived in its queues. */
  wakeUp(): void {
    const wake = this.#wake;
    this.#wake = undefined;
    if (wake !== undefined) this.#context.timeline.in(this.#context.latencyMs / 2, this.actor, 'bell', wake);
  }

  #sleep(ms: number, what: string, wakes = false): Promise<void> {
    const { timeline } = this.#context;
    return new Promise((resolve) => {
      const stop = timeline.timer(ms, this.actor, what, resolve);
      if (!wakes) return;
      this.#wake = () => {
        stop();
        resolve();
      };
    });
  }
}
