// An in-memory `Broker` for local runs and tests, which need no Redis. It follows the Redis broker's behaviour for
// priorities, requeueing, cordons and traffic rules.
import { revokeRequest } from '#core/celery/control/control-message.ts';
import { inspectRequest } from '#core/celery/control/inspection.ts';
import { queueKey, queueKeys } from '#core/celery/queue-key.ts';
import { markLost, type Loss } from '#core/celery/headers/redelivery.ts';
import { suspicionIn, type Suspicion } from '#core/celery/headers/suspicion.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { Broker, ControlHandler, DeadLetter, Delivery, Publication, WorkerEnd } from '../broker.ts';
import { findTaskHolders, type TaskHolders } from '../task-holders.ts';
import { parseTag } from '../delivery-tag.ts';
import { lossOf, hadStarted } from '../lost-messages.ts';
import { messageId, messagePriority } from '../message-text.ts';
import { MemoryTraffic } from './memory-traffic.ts';

/** How long one worker remains the one that frees slots for a death's suspects. The same time as in Redis. */
const freeSlotsMs = 10_000;

interface ControlSubscriber {
  readonly nodename: string;
  readonly answer: ControlHandler;
}

/** As in Redis, the next message to claim is the last of its list. */
export class MemoryBroker implements Broker {
  readonly dead: DeadLetter[] = [];
  readonly deaths = new MemoryDeaths();
  readonly traffic: MemoryTraffic;
  readonly #lists = new Map<string, string[]>();
  readonly #inFlight = new Map<string, Delivery>();
  readonly #incarnationCounters = new Map<string, number>();
  readonly #wakeListeners = new Set<() => void>();
  readonly #controlSubscribers = new Set<ControlSubscriber>();
  /** Until when each pod is cordoned. */
  readonly #cordonedUntilMs = new Map<string, number>();
  readonly #revoked = new Set<string>();
  readonly #nowMs: () => number;

  /** With the default clock, which stands still, nothing expires. */
  constructor(nowMs = () => 0) {
    this.#nowMs = nowMs;
    this.traffic = new MemoryTraffic(nowMs, (queue) => this.countHeld(queue));
  }

  publish(publications: readonly Publication[]): Promise<void> {
    for (const { queue, priority, text } of publications) this.list(queueKey(queue, priority)).unshift(text);
    this.#wakeWorkers();
    return Promise.resolve();
  }

  waiting(queues: readonly string[]): Promise<ReadonlyMap<string, number>> {
    return Promise.resolve(new Map(queues.map((queue) => [queue, this.count(queue)])));
  }

  count(queue: string): number {
    return queueKeys(queue).reduce((sum, key) => sum + this.list(key).length, 0);
  }

  /** The tags of all claimed messages, as the key `unacked` has them in Redis. */
  heldTags(): Promise<readonly string[]> {
    return Promise.resolve([...this.#inFlight.keys()]);
  }

  find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const texts = [
      ...queueKeys(queue).flatMap((key) => this.list(key)),
      ...[...this.#inFlight.values()].map(({ text }) => text),
    ];
    return Promise.resolve(new Set(texts.flatMap((text) => messageId(text) ?? []).filter((id) => ids.has(id))));
  }

  withdraw(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const withdrawn = new Set<string>();
    for (const key of queueKeys(queue)) {
      const remaining = this.list(key).filter((text) => {
        const id = messageId(text);
        if (id === undefined || !ids.has(id)) return true;
        withdrawn.add(id);
        return false;
      });
      this.#lists.set(key, remaining);
    }
    return Promise.resolve(withdrawn);
  }

  revoke(ids: ReadonlySet<string>, terminate = true): Promise<void> {
    for (const id of ids) this.#revoked.add(id);
    const request = revokeRequest([...ids], terminate);
    for (const { answer } of this.#controlSubscribers) answer(request);
    return Promise.resolve();
  }

  queryWorkers(ids: ReadonlySet<string>): Promise<TaskHolders> {
    return findTaskHolders(ids, (methods, about) => {
      const workers = [...this.#controlSubscribers];
      const replies = methods.map((method) => {
        const request = inspectRequest(method, about, { routingKey: 'memory', ticket: method });
        return [method, workers.map(({ nodename, answer }) => ({ nodename, answer: answer(request) }))] as const;
      });
      return Promise.resolve({ recipients: workers.length, replies: new Map(replies) });
    });
  }

  requeueFromDeadWorkers(podUid: string, end: WorkerEnd = 'Died'): Promise<number> {
    return this.#requeueFromPod(podUid, end, this.#incarnationCounters.get(podUid) ?? 0);
  }

  requeueFromUnresponsive(podUid: string): Promise<number> {
    return this.#requeueFromPod(podUid, 'Stopped', (this.#incarnationCounters.get(podUid) ?? 0) + 1);
  }

  #requeueFromPod(podUid: string, end: WorkerEnd, firstLiveIncarnation: number): Promise<number> {
    const lost = [...this.#inFlight.values()].filter(({ tag }) => {
      const parts = parseTag(tag);
      return parts?.podUid === podUid && parts.n < firstLiveIncarnation;
    });
    const begun = new Set(lost.filter(({ text }) => hadStarted(text, this.#nowMs())));
    const loss = lossOf(end, `${podUid}.${firstLiveIncarnation - 1}`, begun.size);
    for (const each of lost.reverse()) this.#restore(each, begun.has(each) ? loss : undefined);
    const { death } = loss.suspicion ?? {};
    if (death !== undefined) {
      for (const { text } of begun) this.deaths.close(suspicionIn(text)?.death ?? '');
      this.deaths.open(death, begun.size);
    }
    this.#wakeWorkers();
    return Promise.resolve(lost.length);
  }

  /** Requeues a message. Without a loss it is unchanged. */
  #restore({ tag, queue, text }: Delivery, loss: Loss | undefined): void {
    const marked = loss === undefined ? text : markLost(text, loss);
    this.#inFlight.delete(tag);
    if (marked === undefined)
      this.dead.push({ queue, reason: 'NotJson', message: 'the message is not a JSON object', text });
    else this.list(queueKey(queue, messagePriority(marked))).push(marked);
  }

  /** The claimed messages whose tags start with `tagPrefix`. */
  heldWithTagPrefix(tagPrefix: string): readonly Delivery[] {
    return [...this.#inFlight.values()].filter(({ tag }) => tag.startsWith(tagPrefix));
  }

  async retire(podUid: string, end?: WorkerEnd, upTo?: number): Promise<number> {
    if (upTo === undefined) this.begin(podUid);
    else this.#incarnationCounters.set(podUid, Math.max(upTo + 1, this.#incarnationCounters.get(podUid) ?? 0));
    return this.requeueFromDeadWorkers(podUid, end);
  }

  cordon(podUids: readonly string[], forMs: number): Promise<void> {
    for (const uid of podUids) this.#cordonedUntilMs.set(uid, this.#nowMs() + forMs);
    return Promise.resolve();
  }

  uncordon(podUids: readonly string[]): Promise<void> {
    for (const uid of podUids) this.#cordonedUntilMs.delete(uid);
    this.#wakeWorkers();
    return Promise.resolve();
  }

  setRules(rules: ReadonlyMap<string, TrafficRules | undefined>): Promise<void> {
    this.traffic.setRules(rules);
    this.#wakeWorkers();
    return Promise.resolve();
  }

  /**
   * Whether this busy worker must stop claiming, so that it can run the suspects of a death. One worker at a time does.
   */
  mustFreeSlots(incarnation: string, death: string): boolean {
    return this.deaths.mustFreeSlots(incarnation, death, this.#nowMs());
  }

  /** The remaining time of a pod's cordon. 0 if it may claim messages. */
  cordonMsOf(podUid: string): number {
    return Math.max(0, (this.#cordonedUntilMs.get(podUid) ?? 0) - this.#nowMs());
  }

  /** Counts a new worker process of the pod and returns its number. */
  begin(podUid: string): number {
    const n = (this.#incarnationCounters.get(podUid) ?? 0) + 1;
    this.#incarnationCounters.set(podUid, n);
    return n;
  }

  /** The number of claimed messages that count toward a queue's `maxInFlight`. */
  countHeld(queue: string): number {
    return [...this.#inFlight.values()].filter((each) => each.queue === queue).length;
  }

  /** Returns the next message of a list without removing it. */
  front(list: string): string | undefined {
    return this.list(list).at(-1);
  }

  /** Claims the next message of a list, or the next one that `isWanted` accepts. */
  take(list: string, delivery: Omit<Delivery, 'text'>, isWanted = (_text: string) => true): Delivery | undefined {
    const texts = this.list(list);
    const at = texts.findLastIndex(isWanted);
    const text = texts[at];
    if (text === undefined) return undefined;
    texts.splice(at, 1);
    return this.hold({ ...delivery, text });
  }

  protected hold(delivery: Delivery): Delivery {
    const isWithdrawn = this.#revoked.size > 0 && this.#revoked.has(messageId(delivery.text) ?? '');
    const taken = isWithdrawn ? { ...delivery, isWithdrawn } : delivery;
    this.#inFlight.set(taken.tag, taken);
    return taken;
  }

  protected isHeld(tag: string): boolean {
    return this.#inFlight.has(tag);
  }

  release(tag: string): void {
    this.#inFlight.delete(tag);
    // A worker that frees slots for a suspect may now have enough, and a queue at its limit has a free permit.
    if (this.deaths.areOpen || this.traffic.hasRules) this.#wakeWorkers();
  }

  requeue({ tag, queue, text }: Delivery): void {
    if (!this.#inFlight.delete(tag)) return;
    this.list(queueKey(queue, messagePriority(text))).push(text);
    this.#wakeWorkers();
  }

  /** Calls `call` at every publication. Returns a function that unsubscribes. */
  onWake(call: () => void): () => void {
    this.#wakeListeners.add(call);
    return () => this.#wakeListeners.delete(call);
  }

  /** Passes remote control requests to a worker. Returns a function that unsubscribes. */
  onControl(worker: ControlSubscriber): () => void {
    this.#controlSubscribers.add(worker);
    return () => this.#controlSubscribers.delete(worker);
  }

  protected list(name: string): string[] {
    const list = this.#lists.get(name) ?? [];
    this.#lists.set(name, list);
    return list;
  }

  #wakeWorkers(): void {
    for (const call of this.#wakeListeners) queueMicrotask(call);
  }
}

/**
 * Tracks worker deaths under investigation for the in-memory broker, like the key `arp:deaths` in Redis. When a worker
 * dies while running several tasks, each is a suspect and reruns in isolation until the cause is known.
 */
class MemoryDeaths {
  /** The number of remaining suspects, by death. */
  readonly #suspectCounts = new Map<string, number>();
  readonly #freeingWorkers = new Map<string, { readonly incarnation: string; readonly untilMs: number }>();

  get areOpen(): boolean {
    return this.#suspectCounts.size > 0;
  }

  open(death: string, suspects: number): void {
    this.#suspectCounts.set(death, suspects);
  }

  close(death: string): void {
    this.#suspectCounts.delete(death);
    this.#freeingWorkers.delete(death);
  }

  /** Clears one suspect of a death, because its task ended without killing the worker. */
  clear(death: string): void {
    const remaining = (this.#suspectCounts.get(death) ?? 0) - 1;
    if (remaining > 0) this.#suspectCounts.set(death, remaining);
    else this.close(death);
  }

  /** Why a message is a suspect. Undefined once the investigation is over. */
  suspicionOf(text: string): Suspicion | undefined {
    const suspicion = this.areOpen ? suspicionIn(text) : undefined;
    return suspicion !== undefined && this.#suspectCounts.has(suspicion.death) ? suspicion : undefined;
  }

  /**
   * Whether this busy worker must stop claiming, so that it can run the suspects of a death. One worker at a time does.
   */
  mustFreeSlots(incarnation: string, death: string, nowMs: number): boolean {
    const other = this.#freeingWorkers.get(death);
    if (other !== undefined && other.incarnation !== incarnation && other.untilMs > nowMs) return false;
    this.#freeingWorkers.set(death, { incarnation, untilMs: nowMs + freeSlotsMs });
    return true;
  }
}
