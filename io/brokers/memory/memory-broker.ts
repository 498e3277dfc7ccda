// An in-memory `Broker` for local runs and tests, which need no Redis. It follows the Redis broker's behaviour for
// priorities, requeueing, cordons and traffic rules.
import { revokeRequest } from '#core/celery/control-message.ts';
import { inspectRequest } from '#core/celery/inspection.ts';
import { queueKey, queueKeys } from '#core/celery/queue-key.ts';
import { markLost, type Loss } from '#core/celery/redelivery.ts';
import { suspicionIn } from '#core/celery/suspicion.ts';
import type { TrafficRules } from '#core/traffic/traffic-rules.ts';
import type { Broker, ControlAnswer, DeadLetter, Delivery, Publication, WorkerEnd } from '../broker.ts';
import { takeCensus, type Census } from '../census.ts';
import { parseTag } from '../delivery-tag.ts';
import { lossOf, wasBegun } from '../lost-messages.ts';
import { messageId, messagePriority } from '../message-text.ts';
import { MemoryDeaths } from './memory-deaths.ts';
import { MemoryTraffic } from './memory-traffic.ts';

interface ObeyingWorker {
  readonly nodename: string;
  readonly answer: ControlAnswer;
}

/** As in Redis, the next message to claim is the last of its list. */
export class MemoryBroker implements Broker {
  readonly dead: DeadLetter[] = [];
  readonly deaths = new MemoryDeaths();
  readonly traffic: MemoryTraffic;
  readonly #lists = new Map<string, string[]>();
  readonly #held = new Map<string, Delivery>();
  readonly #counters = new Map<string, number>();
  readonly #wakeListeners = new Set<() => void>();
  readonly #obeying = new Set<ObeyingWorker>();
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
    this.#ring();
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
    return Promise.resolve([...this.#held.keys()]);
  }

  find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const texts = [
      ...queueKeys(queue).flatMap((key) => this.list(key)),
      ...[...this.#held.values()].map(({ text }) => text),
    ];
    return Promise.resolve(new Set(texts.flatMap((text) => messageId(text) ?? []).filter((id) => ids.has(id))));
  }

  withdraw(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const withdrawn = new Set<string>();
    for (const key of queueKeys(queue)) {
      const left = this.list(key).filter((text) => {
        const id = messageId(text);
        if (id === undefined || !ids.has(id)) return true;
        withdrawn.add(id);
        return false;
      });
      this.#lists.set(key, left);
    }
    return Promise.resolve(withdrawn);
  }

  revoke(ids: ReadonlySet<string>, terminate = true): Promise<void> {
    for (const id of ids) this.#revoked.add(id);
    const request = revokeRequest([...ids], terminate);
    for (const { answer } of this.#obeying) answer(request);
    return Promise.resolve();
  }

  ask(ids: ReadonlySet<string>): Promise<Census> {
    return takeCensus(ids, (methods, about) => {
      const workers = [...this.#obeying];
      const replies = methods.map((method) => {
        const request = inspectRequest(method, about, { routingKey: 'memory', ticket: method });
        return [method, workers.map(({ nodename, answer }) => ({ nodename, answer: answer(request) }))] as const;
      });
      return Promise.resolve({ heard: workers.length, replies: new Map(replies) });
    });
  }

  restoreGone(podUid: string, end: WorkerEnd = 'Died'): Promise<number> {
    return this.#handBack(podUid, end, this.#counters.get(podUid) ?? 0);
  }

  takeBack(podUid: string): Promise<number> {
    return this.#handBack(podUid, 'Stopped', (this.#counters.get(podUid) ?? 0) + 1);
  }

  #handBack(podUid: string, end: WorkerEnd, living: number): Promise<number> {
    const gone = [...this.#held.values()].filter(({ tag }) => {
      const parts = parseTag(tag);
      return parts?.podUid === podUid && parts.n < living;
    });
    const begun = new Set(gone.filter(({ text }) => wasBegun(text, this.#nowMs())));
    const loss = lossOf(end, `${podUid}.${living - 1}`, begun.size);
    for (const each of gone.reverse()) this.#restore(each, begun.has(each) ? loss : undefined);
    const { death } = loss.suspicion ?? {};
    if (death !== undefined) {
      for (const { text } of begun) this.deaths.close(suspicionIn(text)?.death ?? '');
      this.deaths.open(death, begun.size);
    }
    this.#ring();
    return Promise.resolve(gone.length);
  }

  /** Requeues a message. Without a loss it is unchanged. */
  #restore({ tag, queue, text }: Delivery, loss: Loss | undefined): void {
    const marked = loss === undefined ? text : markLost(text, loss);
    this.#held.delete(tag);
    if (marked === undefined)
      this.dead.push({ queue, reason: 'NotJson', message: 'the message is no JSON object', text });
    else this.list(queueKey(queue, messagePriority(marked))).push(marked);
  }

  /** The claimed messages whose tags start with `tagPrefix`. */
  heldUnder(head: string): readonly Delivery[] {
    return [...this.#held.values()].filter(({ tag }) => tag.startsWith(head));
  }

  async retire(podUid: string, end?: WorkerEnd, upTo?: number): Promise<number> {
    if (upTo === undefined) this.begin(podUid);
    else this.#counters.set(podUid, Math.max(upTo + 1, this.#counters.get(podUid) ?? 0));
    return this.restoreGone(podUid, end);
  }

  rest(podUids: readonly string[], forMs: number): Promise<void> {
    for (const uid of podUids) this.#cordonedUntilMs.set(uid, this.#nowMs() + forMs);
    return Promise.resolve();
  }

  resume(podUids: readonly string[]): Promise<void> {
    for (const uid of podUids) this.#cordonedUntilMs.delete(uid);
    this.#ring();
    return Promise.resolve();
  }

  setRules(rules: ReadonlyMap<string, TrafficRules | undefined>): Promise<void> {
    this.traffic.setRules(rules);
    this.#ring();
    return Promise.resolve();
  }

  /**
   * Whether this busy worker must stop claiming, so that it can run the suspects of a death. One worker at a time does.
   */
  mustFreeSlots(incarnation: string, death: string): boolean {
    return this.deaths.lets(incarnation, death, this.#nowMs());
  }

  /** The remaining time of a pod's cordon. 0 if it may claim messages. */
  cordonMsOf(podUid: string): number {
    return Math.max(0, (this.#cordonedUntilMs.get(podUid) ?? 0) - this.#nowMs());
  }

  /** Counts a new worker process of the pod and returns its number. */
  begin(podUid: string): number {
    const n = (this.#counters.get(podUid) ?? 0) + 1;
    this.#counters.set(podUid, n);
    return n;
  }

  /** The number of claimed messages that count toward a queue's `maxInFlight`. */
  countHeld(queue: string): number {
    return [...this.#held.values()].filter((each) => each.queue === queue).length;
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
    this.#held.set(taken.tag, taken);
    return taken;
  }

  protected isHeld(tag: string): boolean {
    return this.#held.has(tag);
  }

  release(tag: string): void {
    this.#held.delete(tag);
    // A worker that frees slots for a suspect may now have enough, and a queue at its limit has a free permit.
    if (this.deaths.areOpen || this.traffic.hasRules) this.#ring();
  }

  handBack({ tag, queue, text }: Delivery): void {
    if (!this.#held.delete(tag)) return;
    this.list(queueKey(queue, messagePriority(text))).push(text);
    this.#ring();
  }

  /** Calls `call` at every publication. Returns a function that unsubscribes. */
  onRing(call: () => void): () => void {
    this.#wakeListeners.add(call);
    return () => this.#wakeListeners.delete(call);
  }

  /** Passes remote control requests to a worker. Returns a function that unsubscribes. */
  onControl(worker: ObeyingWorker): () => void {
    this.#obeying.add(worker);
    return () => this.#obeying.delete(worker);
  }

  protected list(name: string): string[] {
    const list = this.#lists.get(name) ?? [];
    this.#lists.set(name, list);
    return list;
  }

  #ring(): void {
    for (const call of this.#wakeListeners) queueMicrotask(call);
  }
}
