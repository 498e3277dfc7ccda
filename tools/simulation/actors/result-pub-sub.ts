// Simulates the Redis pub/sub channel that notifies operators of new task results. The simulation calls such a
// notification a hint, because the operator must also work correctly without it.
import { decodeTaskId } from '#core/base/task-id.ts';
import type { ResultSubscription, ResultListener } from '#io/results/result-store.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Faults } from '../kernel/faults.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { Subscription } from '../servers/redis-ports.ts';

interface Subscriber {
  readonly client: Actor;
  readonly listener: ResultListener;
  /** Whether it also receives results that are stored under client ids, and not only under encoded ids. */
  readonly receivesAllIds: boolean;
  incarnation: number;
  isConnected: boolean;
}

const reconnectMs = 300;

/**
 * Delivers notifications to connected subscribers. They may be late, repeated or lost, and missed ones are not
 * replayed.
 */
export class ResultPubSub {
  readonly #timeline: Timeline;
  readonly #faults: Faults;
  readonly #redis: FakeRedis;
  readonly #latencyMs: number;
  readonly #subscribers = new Set<Subscriber>();

  constructor(
    redis: FakeRedis,
    { timeline, faults, latencyMs }: { timeline: Timeline; faults: Faults; latencyMs: number },
  ) {
    this.#redis = redis;
    this.#timeline = timeline;
    this.#faults = faults;
    this.#latencyMs = latencyMs;
    redis.onAnnounced = (id, text) => this.#announce(id, text);
  }

  subscriptionOf(client: Actor): Subscription {
    return { subscribe: (listener, { ids = [] } = {}) => this.#subscribe(client, listener, ids.includes('*')) };
  }

  /** Breaks the connection of every subscriber. Each reconnects once Redis is up. */
  cut(): void {
    for (const subscriber of this.#subscribers) this.#reconnect(subscriber);
  }

  #subscribe(client: Actor, listener: ResultListener, receivesAllIds: boolean): ResultSubscription {
    const subscriber = { client, listener, receivesAllIds, incarnation: this.#redis.incarnation, isConnected: false };
    this.#subscribers.add(subscriber);
    this.#connect(subscriber, this.#latencyMs);
    return { close: () => void this.#subscribers.delete(subscriber) };
  }

  #connect(subscriber: Subscriber, delayMs: number): void {
    this.#timeline.in(delayMs, subscriber.client, 'subscribed', () => {
      if (!this.#subscribers.has(subscriber)) return;
      if (!this.#redis.isUp) {
        this.#connect(subscriber, reconnectMs);
        return;
      }
      subscriber.isConnected = true;
      subscriber.listener.missed();
    });
  }

  #reconnect(subscriber: Subscriber): void {
    if (!subscriber.isConnected) return;
    subscriber.isConnected = false;
    this.#connect(subscriber, reconnectMs);
  }

  #announce(id: string, text: string): void {
    for (const subscriber of this.#subscribers) {
      if (subscriber.client.isDead) this.#subscribers.delete(subscriber);
      else if (subscriber.isConnected && (subscriber.receivesAllIds || decodeTaskId(id) !== undefined))
        this.#send(subscriber, id, text);
    }
  }

  #send(subscriber: Subscriber, id: string, text: string): void {
    const { name } = subscriber.client;
    if (this.#faults.maybeInject('SubscriberCut', name) !== undefined) {
      this.#reconnect(subscriber);
      return;
    }
    if (this.#faults.maybeInject('HintLost', name) !== undefined) return;
    const late = this.#faults.maybeInject('HintLate', name);
    const delayMs = this.#latencyMs + (late === undefined ? 0 : this.#faults.duration(late, 5, 8_000));
    const times = this.#faults.maybeInject('HintRepeated', name) === undefined ? 1 : 2;
    for (let i = 0; i < times; i += 1) {
      this.#timeline.in(delayMs * (1 + 3 * i), subscriber.client, 'hint', () => {
        if (this.#subscribers.has(subscriber)) subscriber.listener.onResult(id, text);
      });
    }
  }
}
