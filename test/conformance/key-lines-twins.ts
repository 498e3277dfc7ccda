import type { Redis } from 'ioredis';
import { listEndings, prioritySeparator, queueKey } from '#core/celery/queue-key.ts';
import { rulesText, type TrafficRules } from '#core/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { tagHead } from '#io/brokers/delivery-tag.ts';
import type { LinesReading } from '#io/brokers/key-lines/key-lines.ts';
import { endUniqueLua, linesByIdLua, takeFromRedisLua, tendLinesLua } from '#io/brokers/lua-scripts.ts';
import { messagePriority } from '#io/brokers/message-text.ts';
import { redisScript } from '#io/redis/redis-script.ts';
import { LinedBroker } from '../../tools/simulation/lines/lined-broker.ts';

const queue = 'jobs';
const keys = new BrokerKeys('');
const endings = listEndings([prioritySeparator]);
const soonMs = 1_000;

/** The script with its last argument, in milliseconds, for the clock of Redis. */
function withClock(source: string) {
  const clock = 'local ms = table.remove(ARGV) local givenTime = {ms:sub(1, -4), ms:sub(-3) .. "000"}\n';
  return redisScript(clock + source.replaceAll("redis.call('TIME')", 'givenTime'));
}

const [take, tend] = [withClock(takeFromRedisLua), withClock(tendLinesLua)];
const [byId, endUnique] = [withClock(linesByIdLua), withClock(endUniqueLua)];

/** The answer of the scripts, and that of the lines in memory. */
export type Both<T> = readonly [T, T];

/** Does everything to one queue in a Redis and to one in memory. */
export class Twins {
  nowMs = 1_800_000_000_000;
  readonly memory = new LinedBroker(() => this.nowMs);
  readonly #client: Redis;
  #tags = 0;

  constructor(client: Redis) {
    this.#client = client;
  }

  async setRules(rules: TrafficRules | undefined): Promise<void> {
    await this.memory.setRules(new Map([[queue, rules]]));
    if (rules === undefined) await this.#client.hdel(keys.traffic, queue);
    else await this.#client.hset(keys.traffic, queue, rulesText(rules));
  }

  async openDeath(death: string): Promise<void> {
    this.memory.deaths.open(death, 1);
    await this.#client.hset(keys.deaths, death, 1);
  }

  async send(text: string): Promise<void> {
    const priority = messagePriority(text);
    await this.memory.publish([{ queue, priority, text }]);
    await this.#client.lpush(queueKey(queue, priority), text);
  }

  async take(incarnation: string, most: number): Promise<Both<readonly string[]>> {
    const first = (this.#tags += 10);
    const { marked: marks, deaths, traffic: rules } = keys;
    const worker = { tagHead: tagHead(incarnation), lists: '', marks, deaths, rules, rest: 'none', void: 'none' };
    const request = { queues: [queue], steps: endings, first, most, atWork: 0 };
    const args = [JSON.stringify(worker), JSON.stringify(request), this.nowMs];
    const [, ...answer] = (await take.run(this.#client, [keys.unacked, keys.unackedIndex], args)) as string[];
    const taken = this.memory.claim({ incarnation, queues: [queue], most, atWork: 0, firstTag: first });
    return [answer.filter((_, at) => at % 2 === 1), taken.map(({ text }) => text)];
  }

  async release({ tag }: Delivery): Promise<void> {
    this.memory.release(tag);
    await this.#client.multi().hdel(keys.unacked, tag).zrem(keys.unackedIndex, tag).exec();
  }

  async handBack(delivery: Delivery): Promise<void> {
    this.memory.handBack(delivery);
    await this.release(delivery);
    await this.#client.rpush(queueKey(queue, messagePriority(delivery.text)), delivery.text);
  }

  async report(header: string, id: string, outcome: string | undefined, isUnshared: boolean): Promise<void> {
    this.memory.endSurvivor(header, id, outcome, isUnshared);
    const say = (...how: string[]) => endUnique.run(this.#client, [], ['', header, id, ...how, this.nowMs]);
    if (outcome === undefined) await say('Gone');
    else if ((await say('Ended')) === 'Wanted') await say(isUnshared ? 'Unshared' : 'Outcome', outcome);
  }

  async withdraw(id: string): Promise<Both<number>> {
    const removed = (await byId.run(this.#client, [], ['', queue, 'Discard', id, this.nowMs])) as string[];
    return [removed.length, this.memory.lines.get(queue)?.withdraw(id) ?? 0];
  }

  async tend(): Promise<Both<object>> {
    const request = JSON.stringify({ prefix: '', queue, endings, withinMs: soonMs });
    const answer = String(await tend.run(this.#client, [], [request, this.nowMs]));
    const { parked, startable, merged, nextInMs } = JSON.parse(answer) as LinesReading;
    const inMemory = this.memory.tend(queue)?.reading(soonMs) ?? { parked: 0, startable: 0, merged: 0 };
    return [{ parked, startable, merged, nextInMs }, inMemory];
  }

  /** The keys of Redis that have messages, or belong to lines. */
  async keysLeft(): Promise<readonly string[]> {
    const all = await this.#client.keys('*');
    return all.filter((key) => [queue, keys.unacked, keys.lines(queue)].some((head) => key.startsWith(head)));
  }
}
