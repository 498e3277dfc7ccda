// One simulated worker process. It claims messages, runs their tasks, stores the results and acknowledges the messages.
// Injected faults can kill it between any two of these steps, or make it hang or slow.
import { defined } from '#core/base/defined.ts';
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepIdOf } from '#core/celery/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { isSuspicionCleared } from '#core/celery/suspicion.ts';
import { encodeResultMeta } from '#core/celery/result-meta.ts';
import type { Delivery, Publication } from '#io/brokers/broker.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import { messageId, messagePriority } from '#io/brokers/message-text.ts';
import { Actor } from '../kernel/actor.ts';
import { Link } from '../kernel/link.ts';
import { epochMs } from '../kernel/timeline.ts';
import { Violation } from '../oracle/violation.ts';
import { isDriven, StepSettler } from '../sent/step-settler.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import { failures } from '../servers/redis-ports.ts';
import { revoked, runMessage, statuses, type BodyEnd, type Called, type Performed } from './run-message.ts';
import { withValues } from './with-values.ts';
import { Intake } from './intake.ts';
import type { WorkerSettings, WorkerSurroundings } from './worker-surroundings.ts';
import { calledAgain, reportOf, type Report, type TakenUp } from './worker-judgement.ts';

/**
 * How often an idle worker polls. The wake-up list usually wakes it earlier, but not every change pushes to that list.
 */
const idleMs = 2_000;
const limitedMs = 200;
/**
 * The delays between attempts to report the end of a primary call. After the last one, the worker stores the result
 * anyway.
 */
const reportsAgainMs = [100, 500, 1_500, 0];

export class SimulatedWorker {
  readonly actor: Actor;
  readonly settings: WorkerSettings;
  readonly #around: WorkerSurroundings<SimulatedWorker>;
  readonly #toBroker: Link;
  readonly #toResults: Link;
  #n = 0;
  #startedMs = 0;
  #claimed = 0;
  #unheard: readonly Delivery[] = [];
  /** The incarnation of the broker to which this worker was last connected. */
  #connectedTo = 0;
  readonly #revoked = new Set<string>();
  /** The messages that are claimed and not yet acknowledged, by delivery tag. */
  readonly #inHand = new Map<string, Delivery>();
  /** The tags of messages whose task has ended, and whose acknowledgement is under way. */
  readonly #ended = new Set<string>();
  /** The running tasks and how to stop them. The key is the tag, because one message may be delivered twice. */
  readonly #running = new Map<string, { readonly id: string; readonly interrupt: () => void }>();
  /** The tags of claimed messages whose task has not ended yet. */
  readonly workingTags = new Set<string>();
  /** The tags of tasks that hang and will never finish. */
  readonly #hung = new Set<string>();
  readonly #intake: Intake;
  readonly #steps: StepSettler;
  #isDraining = false;
  #wake: (() => void) | undefined;

  constructor(settings: WorkerSettings, around: WorkerSurroundings<SimulatedWorker>) {
    this.settings = settings;
    this.#around = around;
    this.actor = new Actor(settings.podUid);
    const common = { ...around, client: this.actor };
    this.#toBroker = new Link({ ...common, server: around.broker, failure: failures.broker });
    this.#toResults = new Link({ ...common, server: around.results, failure: failures.results });
    const { isCelery, isOld = false, podUid } = settings;
    this.#steps = new StepSettler(
      {
        actor: this.actor,
        call: (server, what, perform) => this.#untilDone(what, perform, server),
        mayDie: () => (this.#diesHere('WorkerDiesBeforeResult') ? this.#never() : Promise.resolve()),
      },
      around,
    );
    this.#intake = new Intake({
      ...{ isCelery, isOld },
      ask: (asked) =>
        this.#toBroker.call('ask where known', () =>
          around.broker.change(({ inquiries }) => inquiries.ask({ ...asked, podUid })),
        ),
      passOn: (delivery, text) => this.#untilDone('pass on', () => this.#passOn(delivery, text)),
      rest: (ms) => this.#sleep(ms, 'asks again'),
      timer: (ms, run) => around.timeline.timer(ms, this.actor, 'eta', run),
      nowMs: () => epochMs + around.timeline.nowMs,
      isDraining: () => this.#isDraining,
    });
  }

  /** The number of this incarnation. */
  get n(): number {
    return this.#n;
  }

  get uptimeMs(): number {
    return this.#around.timeline.nowMs - this.#startedMs;
  }

  /** The ids of the messages that it has claimed and not acknowledged. */
  get heldIds(): readonly string[] {
    return [...this.#inHand.values()].flatMap(({ text }) => messageId(text) ?? []);
  }

  /** The messages of the tasks that it has not finished. */
  get unfinishedTexts(): readonly string[] {
    return this.#textsOf((tag) => !this.#ended.has(tag));
  }

  /** The messages of finished tasks that the broker still records as in flight. */
  get unacknowledgedTexts(): readonly string[] {
    return this.#textsOf((tag) => this.#ended.has(tag));
  }

  #textsOf(isMeant: (tag: string) => boolean): readonly string[] {
    return [...this.#inHand.values()].filter(({ tag }) => isMeant(tag)).map(({ text }) => text);
  }

  /** Whether it was asked to stop. */
  get isDraining(): boolean {
    return this.#isDraining;
  }

  /** The number of tasks that it runs now. */
  get busy(): number {
    return Math.min(this.settings.slots, this.#inHand.size);
  }

  /** Whether it runs a task that will never finish. */
  get isHung(): boolean {
    return this.#hung.size > 0;
  }

  start(): void {
    this.#startedMs = this.#around.timeline.nowMs;
    void this.#live();
  }

  /**
   * Stops as on SIGTERM: claims nothing more, finishes its running tasks and exits. If that takes longer than `ms`, it
   * calls `onTimeout`, requeues the unfinished tasks and exits.
   */
  drain(ms: number, leaving: () => void): void {
    this.#isDraining = true;
    this.#around.timeline.timer(ms, this.actor, 'has drained long enough', () => {
      leaving();
      void this.#leave();
    });
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  /** Never starts these tasks. One that is already running is interrupted in 70% of the cases. */
  revoke(ids: ReadonlySet<string>): void {
    for (const id of ids) this.#revoked.add(id);
    this.#intake.wake(ids);
    for (const { id, interrupt } of [...this.#running.values()])
      if (ids.has(id) && this.#around.chance.happens(0.7)) interrupt();
  }

  kill(): void {
    if (this.actor.isDead) return;
    this.actor.kill();
    this.#around.died(this);
  }

  async #live(): Promise<void> {
    await this.#untilDone('register', () => {
      const { podUid } = this.settings;
      return this.#around.broker.change(({ broker }) => {
        this.#n = broker.begin(podUid);
        return broker.requeueFromDeadWorkers(podUid);
      });
    });
    const pausedMs = this.settings.pausedUntilMs - this.#around.timeline.nowMs;
    if (pausedMs > 0) await this.#sleep(pausedMs, 'paused');
    while (!this.#isDraining) {
      const deliveries = await this.#claim();
      if (deliveries.length === 0) await this.#sleep(this.#idleMs * (0.5 + this.#around.chance.next()), 'idle', true);
      await this.#workAll(this.#inOrder(deliveries));
    }
    await this.#leave();
  }

  /** Shorter if a queue has limits: its next task may soon be allowed, and nothing wakes the worker then. */
  get #idleMs(): number {
    const { broker } = this.#around.broker.data;
    const isKept = broker.traffic.hasRules && this.settings.queues.some((queue) => broker.count(queue) > 0);
    return isKept ? limitedMs : idleMs;
  }

  /** Runs as many tasks concurrently as there are slots. Once the worker drains, it starts no further ones. */
  async #workAll(deliveries: readonly Delivery[]): Promise<void> {
    const { slots } = this.settings;
    for (let at = 0; at < deliveries.length && !this.#isDraining; at += slots) {
      await Promise.all(deliveries.slice(at, at + slots).map((delivery) => this.#work(delivery)));
    }
  }

  /** Requeues the messages that it has not started unchanged, abandons the running tasks, and exits. */
  async #leave(): Promise<void> {
    const left = [...this.#inHand.values()].filter(({ tag }) => !this.#running.has(tag));
    const isClean = this.#running.size === 0;
    this.workingTags.clear();
    const requeue = (): void => {
      for (const each of left) this.#around.broker.change(({ broker }) => broker.requeue(each));
      if (!isClean) this.#around.broker.change(({ broker }) => void broker.retire(this.settings.podUid, 'Stopped'));
    };
    if (left.length > 0 || !isClean) await this.#untilDone('hand back', requeue);
    this.kill();
  }

  async #claim(): Promise<readonly Delivery[]> {
    try {
      // If the reply to a claim was lost, this worker still holds those messages, so the next claim returns them.
      const claimed = await this.#toBroker.call('claim', () =>
        this.#unheard.length > 0 ? this.#unheard : (this.#unheard = this.#taken()),
      );
      this.#unheard = [];
      return claimed;
    } catch {
      return [];
    }
  }

  #taken(): readonly Delivery[] {
    const { podUid, prefetch, canRest = true } = this.settings;
    const { broker: redis, chance, onPoll: looks } = this.#around;
    this.#handBackUnknown();
    if (canRest && redis.data.broker.cordonMsOf(podUid) > 0) return [];
    // A poll of empty queues changes nothing, so it stays out of the fake Redis's log of changes.
    if (this.settings.queues.every((queue) => redis.data.broker.count(queue) === 0)) return [];
    const queues = redis.data.broker.traffic.inOrder(this.settings.queues, () => chance.next());
    looks();
    const incarnation = `${podUid}.${this.#n}`;
    const claim = { incarnation, queues, most: prefetch, atWork: 0, firstTag: this.#claimed };
    const deliveries = redis.change(({ broker }) => broker.claim(claim));
    this.#claimed += deliveries.length;
    for (const taken of deliveries) {
      this.#inHand.set(taken.tag, taken);
      this.workingTags.add(taken.tag);
      this.#around.claimed(taken);
    }
    this.#around.keys?.witness.claimed(deliveries);
    return deliveries;
  }

  /**
   * Requeues the messages that the broker lists for this worker, but that the worker does not hold. A broker that lost
   * its last second may have forgotten an acknowledgement or a requeue.
   */
  #handBackUnknown(): void {
    const { broker: redis } = this.#around;
    if (this.#connectedTo === redis.incarnation) return;
    this.#connectedTo = redis.incarnation;
    redis.change(({ broker }) => void broker.requeueFromDeadWorkers(this.settings.podUid));
    const held = redis.data.broker.heldWithTagPrefix(workerTagPrefix(`${this.settings.podUid}.${this.#n}`));
    for (const each of held.filter(({ tag }) => !this.#inHand.has(tag)))
      redis.change(({ broker }) => broker.requeue(each));
  }

  #inOrder(deliveries: readonly Delivery[]): readonly Delivery[] {
    const { faults } = this.#around;
    const isShuffled = deliveries.length > 1 && faults.strike('WorkerReorders', this.actor.name) !== undefined;
    return isShuffled ? deliveries.toReversed() : deliveries;
  }

  async #work(delivery: Delivery): Promise<void> {
    const taken = await this.#intake.takeUp(delivery);
    if (taken === undefined) return;
    const begin = (): void => void (this.#isDraining || this.#begin(delivery, taken));
    if (this.#revoked.has(taken.message.id) || !this.#intake.holdsUntilEta(taken.message, begin))
      await this.#begin(delivery, taken);
  }

  async #begin(delivery: Delivery, taken: TakenUp): Promise<void> {
    const { faults, begins } = this.#around;
    const { message, given } = taken;
    begins(delivery.text, taken);
    if (this.#diesHere('WorkerDiesBeforeTask')) return this.#never();
    if (this.settings.reportsStarted && given === undefined)
      await this.#store({ id: message.id, status: 'STARTED', text: 'null' });
    if (faults.strike('WorkerThoughtDead', this.actor.name) !== undefined) this.#around.thoughtDead(this);
    const stopMarking = isDriven(message) ? this.#steps.reportRunning(message, delivery.queue) : undefined;
    const result = await this.#performed(taken, delivery.tag);
    stopMarking?.();
    const report = reportOf(message, result);
    this.#recordEnd(delivery.tag, report);
    if (report !== undefined) await this.#report(message.id, report);
    await this.#settle(delivery, message, result);
  }

  #recordEnd(tag: string, report: Report | undefined): void {
    this.workingTags.delete(tag);
    this.#around.keys?.witness.performed(tag, report?.outcome);
  }

  async #settle(delivery: Delivery, message: TaskMessage, result: Performed): Promise<void> {
    const { timeline } = this.#around;
    if (this.#diesHere('WorkerDiesBeforeResult')) return this.#never();
    if (isDriven(message) && result.status !== 'RETRY') await this.#steps.settle(delivery, message, result);
    else await this.#store(result, stepIdOf(message), delivery.tag);
    const again = result.status === 'RETRY' ? calledAgain(message, epochMs + timeline.nowMs) : [];
    if (again.length > 0) await this.#untilDone('publish again', () => this.#publish(again));
    if (this.#diesHere('WorkerDiesBeforeAck')) return this.#never();
    this.#ended.add(delivery.tag);
    await this.#untilDone('acknowledge', () => this.#release(delivery, isSuspicionCleared(again)));
  }

  async #report(id: string, { header, outcome }: Report): Promise<void> {
    if (this.#diesHere('WorkerDiesBeforeResult')) return this.#never();
    const send = (): void => this.#around.broker.change(({ broker }) => broker.endPrimary(header, id, outcome));
    for (const waitMs of reportsAgainMs) {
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
    this.#around.broker.change(({ broker }) => void broker.publish(publications));
  }

  #release({ tag, suspicion }: Delivery, isEnded: boolean): void {
    this.#inHand.delete(tag);
    this.#around.broker.change(({ broker }) => {
      broker.release(tag);
      if (suspicion !== undefined && isEnded) broker.deaths.clear(suspicion.death);
    });
  }

  /**
   * Runs the task and returns its result. A task that is revoked or has expired never runs, or ends without any effect.
   */
  async #performed(taken: TakenUp, tag: string): Promise<Performed> {
    const { id, expires, timelimit } = taken.message;
    if (taken.given !== undefined) return this.#run(taken, false);
    if (expires !== null && epochMs + this.#around.timeline.nowMs > Date.parse(expires)) return revoked(id, 'expired');
    const { isTooLong, endsAfterMs } = this.#timeOf({ id, tag }, (timelimit[0] ?? Infinity) * 1_000);
    const isRevoked = this.#revoked.has(id) || (await this.#isInterrupted({ id, tag }, endsAfterMs));
    if (!isRevoked && this.#around.isGreedy(id)) {
      this.kill();
      return this.#never();
    }
    this.#running.delete(tag);
    this.#hung.delete(tag);
    if (isRevoked) return revoked(id, 'revoked');
    return withValues(this.#around, taken.message, (message) => this.#run({ ...taken, message }, isTooLong));
  }

  /**
   * When the task ends, by itself or at its time limit. A greedy task (one that runs out of memory) kills its worker
   * earlier.
   */
  #timeOf({ id, tag }: { readonly id: string; readonly tag: string }, limitMs: number) {
    if (this.#around.isGreedy(id)) return { isTooLong: false, endsAfterMs: this.settings.taskMs / 2 };
    const durationMs = this.#durationMs(tag);
    // Not every kind of worker pool can stop a running task.
    const isTooLong = durationMs > limitMs && this.#around.chance.happens(0.8);
    if (isTooLong) this.#hung.delete(tag);
    return { isTooLong, endsAfterMs: isTooLong ? limitMs : durationMs };
  }

  /** Waits for the duration of the task. Resolves to true if it was interrupted before that. */
  #isInterrupted({ id, tag }: { readonly id: string; readonly tag: string }, ms: number): Promise<boolean> {
    const { timeline } = this.#around;
    return new Promise((resolve) => {
      const stop = timeline.timer(ms, this.actor, 'task', () => resolve(false));
      const interrupt = (): void => {
        stop();
        resolve(true);
      };
      this.#running.set(tag, { id, interrupt });
    });
  }

  #diesHere(kind: 'WorkerDiesBeforeTask' | 'WorkerDiesBeforeResult' | 'WorkerDiesBeforeAck'): boolean {
    if (this.#around.faults.strike(kind, this.actor.name) === undefined) return false;
    this.kill();
    return true;
  }

  #never(): Promise<never> {
    return new Promise(() => undefined);
  }

  #durationMs(tag: string): number {
    const { faults, chance } = this.#around;
    const usual = this.settings.taskMs * (0.2 + 1.6 * chance.next());
    const slow = faults.strike('WorkerSlow', this.actor.name);
    const hung = faults.strike('WorkerHangs', this.actor.name);
    if (hung !== undefined) {
      const { timeline } = this.#around;
      timeline.in(faults.duration(hung, 5_000, 60_000), this.actor, 'killed', () => {
        if (this.#hung.has(tag)) this.kill();
      });
      this.#hung.add(tag);
      return 86_400_000;
    }
    return slow === undefined ? usual : faults.size(slow, 500, 20_000);
  }

  #run({ message, given: end }: TakenUp, isTooLong: boolean): Performed {
    const { execute, hasFailed, results } = this.#around;
    const given = defined({ given: end });
    const plain = decodeTaskId(stepIdOf(message)) === undefined ? this.#runPlain(message, given) : undefined;
    if (plain !== undefined) return { id: message.id, status: statuses[plain.end], text: plain.text };
    const storedText = (of: string): string => results.data.results.texts.get(of) ?? '';
    const call = (called: Called): BodyEnd => execute({ ...called, ...given });
    try {
      return runMessage(message, isTooLong, { execute: call, storedText, hasFailed });
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.#around.broken(error);
      return revoked(message.id, 'revoked');
    }
  }

  /** Runs a call that is not a step of a run: a client's plain call, or an errback that a worker has sent. */
  #runPlain({ id, task, argsText, retries }: TaskMessage, given: Pick<TakenUp, 'given'>): BodyEnd | undefined {
    const { keys, sent } = this.#around;
    return (
      keys?.execute({ id, retries, ...given }) ??
      sent?.execute({ task, args: elements(argsText) ?? [], retries, ...given })
    );
  }

  async #store({ id, status, text, isReference }: Performed, stepId = id, tag?: string): Promise<void> {
    const dateDone = '2026-01-01T00:00:00+00:00';
    const traceback = status === 'FAILURE' ? 'tb\n' : null;
    // If a task has a client id, Arpeggio's workers also store its result under the encoded id.
    const ids = this.settings.isCelery || stepId === id || decodeTaskId(id) !== undefined ? [id] : [id, stepId];
    const meta = { status, resultText: text as JsonText, traceback, dateDone, isReference };
    const writes = ids.map((each) => ({ id: each, text: encodeResultMeta({ id: each, ...meta }) }));
    await this.#untilDone(
      'store result',
      () => {
        if (tag !== undefined) this.#around.keys?.witness.storing(tag);
        return this.#around.results.change(({ results }) => results.store(writes));
      },
      this.#around.results,
    );
  }

  /** Retries the call after any error until it succeeds, as real workers do. */
  async #untilDone<T>(what: string, perform: () => T | Promise<T>, server?: FakeRedis): Promise<T> {
    const link = server === this.#around.results ? this.#toResults : this.#toBroker;
    for (;;) {
      try {
        return await link.call(what, perform);
      } catch {
        await this.#sleep(500, 'again');
      }
    }
  }

  /** Wakes an idle worker, because a message may have arrived in its queues. */
  ring(): void {
    const wake = this.#wake;
    this.#wake = undefined;
    if (wake !== undefined) this.#around.timeline.in(this.#around.latencyMs / 2, this.actor, 'bell', wake);
  }

  #sleep(ms: number, what: string, wakes = false): Promise<void> {
    const { timeline } = this.#around;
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
