import type { Redis } from 'ioredis';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { messagePriority } from '#io/brokers/message-text.ts';
import { KeyedMemoryBroker } from '../../../tools/simulation/memory-keyed-queues/keyed-memory-broker.ts';
import { queue, ScriptedQueue } from '../scripted-queue.ts';

const soonMs = 1_000;

/** The answer of the scripts, and that of the lines in memory. */
export type Both<T> = readonly [T, T];

/** Does everything to one queue in a Redis and to one in memory. */
export class Twins {
  readonly memory = new KeyedMemoryBroker(() => this.nowMs);
  readonly #redis: ScriptedQueue;

  constructor(client: Redis) {
    this.#redis = new ScriptedQueue(client);
  }

  get nowMs(): number {
    return this.#redis.nowMs;
  }

  set nowMs(nowMs: number) {
    this.#redis.nowMs = nowMs;
  }

  async setRules(rules: TrafficRules | undefined): Promise<void> {
    await this.memory.setRules(new Map([[queue, rules]]));
    await this.#redis.setRules(rules);
  }

  openDeath(death: string): Promise<void> {
    this.memory.deaths.open(death, 1);
    return this.#redis.openDeath(death);
  }

  async send(text: string): Promise<void> {
    await this.memory.publish([{ queue, priority: messagePriority(text), text }]);
    await this.#redis.send(text);
  }

  async take(incarnation: string, most: number): Promise<Both<readonly string[]>> {
    const ofScripts = await this.#redis.take(incarnation, most);
    const taken = this.memory.claim({
      incarnation,
      queues: [queue],
      maxMessages: most,
      atWork: 0,
      firstTag: this.#redis.firstTag,
    });
    return [ofScripts.map(({ text }) => text), taken.map(({ text }) => text)];
  }

  release(delivery: Delivery): Promise<void> {
    this.memory.release(delivery.tag);
    return this.#redis.release(delivery);
  }

  requeue(delivery: Delivery): Promise<void> {
    this.memory.requeue(delivery);
    return this.#redis.requeue(delivery);
  }

  report(header: string, id: string, outcome: string | undefined, isUnshared: boolean): Promise<void> {
    this.memory.endPrimary(header, id, outcome, isUnshared);
    return this.#redis.report({ header, id, outcome, isUnshared });
  }

  async withdraw(id: string): Promise<Both<number>> {
    return [await this.#redis.withdraw(id), this.memory.lines.get(queue)?.withdraw(id) ?? 0];
  }

  async tend(): Promise<Both<object>> {
    const { parked, startable, merged, nextInMs } = await this.#redis.tend(soonMs);
    const inMemory = this.memory.maintain(queue)?.reading(soonMs) ?? { parked: 0, startable: 0, merged: 0 };
    return [{ parked, startable, merged, nextInMs }, inMemory];
  }

  keysLeft(): Promise<readonly string[]> {
    return this.#redis.keysLeft();
  }
}
