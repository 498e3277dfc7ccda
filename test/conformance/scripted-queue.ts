import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import type { Redis } from 'ioredis';
import { queueKeySuffixes, prioritySeparator, queueKey } from '#core/celery/queue-key.ts';
import { encodeTrafficRules, type TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { workerTagPrefix } from '#io/brokers/delivery-tag.ts';
import type { KeyQueuesReading } from '#io/brokers/keyed-queues/key-queues.ts';
import * as currentScripts from '#io/brokers/lua-scripts.ts';
import { messagePriority } from '#io/brokers/message-text.ts';
import { redisScript } from '#io/redis/redis-script.ts';
import { unpackProgram } from '../released/program-archive.ts';

export const queue = 'jobs';
const keys = new BrokerKeys('');
const endings = queueKeySuffixes([prioritySeparator]);

export interface Taken {
  readonly tag: string;
  readonly text: string;
}

/** The scripts that a worker of any release carries. */
export type WorkerScripts = Pick<typeof currentScripts, 'takeFromRedisLua' | 'endUniqueLua'>;

export function scriptsOf(commit: string): WorkerScripts {
  const worker = unpackProgram(commit, 'worker');
  const source = readFileSync(worker.main, 'utf8');
  worker.remove();
  // A script is a template literal, or a call of `concat` with such literals and the names of shared parts.
  const literal = String.raw`\x60(?:\\.|[^\\\x60])*\x60`;
  const script = (name: string): string => {
    const [, value = ''] = new RegExp(String.raw`\b${name}=(${literal}|concat\((?:${literal}|[\w,])*\))`, 's').exec(
      source,
    )!;
    const parts = value.replace(/^concat/, '').match(new RegExp(String.raw`${literal}|\w+`, 'gs')) ?? [];
    return parts.map((part) => (/^\w/.test(part) ? script(part) : (runInNewContext(part) as string))).join('');
  };
  return { takeFromRedisLua: script('takeFromRedisLua'), endUniqueLua: script('endUniqueLua') };
}

const compiled = new Map<string, ReturnType<typeof redisScript>>();

/** The script with its last argument, in milliseconds, for the clock of Redis. */
function withClock(source: string) {
  const clock = 'local ms = table.remove(ARGV) local givenTime = {ms:sub(1, -4), ms:sub(-3) .. "000"}\n';
  if (!compiled.has(source))
    compiled.set(source, redisScript(clock + source.replaceAll("redis.call('TIME')", 'givenTime')));
  return compiled.get(source)!;
}

/** Calls the scripts of one keyed queue directly, on a clock that the test moves. */
export class ScriptedQueue {
  nowMs = 1_800_000_000_000;
  /** The number in the first tag of the latest `take`. */
  firstTag = 0;
  readonly #client: Redis;

  constructor(client: Redis) {
    this.#client = client;
  }

  async setRules(rules: TrafficRules | undefined): Promise<void> {
    if (rules === undefined) await this.#client.hdel(keys.traffic, queue);
    else await this.#client.hset(keys.traffic, queue, encodeTrafficRules(rules));
  }

  async openDeath(death: string): Promise<void> {
    await this.#client.hset(keys.deaths, death, 1);
  }

  /** Marks a task as cancelled, so that a worker discards it. */
  async mark(id: string): Promise<void> {
    await this.#client.zadd(keys.marked, this.nowMs + 600_000, id);
  }

  async send(text: string): Promise<void> {
    await this.#client.lpush(queueKey(queue, messagePriority(text)), text);
  }

  async take(incarnation: string, most: number, scripts: WorkerScripts = currentScripts): Promise<readonly Taken[]> {
    const first = (this.firstTag += 10);
    const { marked: marks, deaths, traffic: rules } = keys;
    const worker = {
      tagHead: workerTagPrefix(incarnation),
      lists: '',
      marks,
      deaths,
      rules,
      rest: 'none',
      void: 'none',
    };
    const request = { queues: [queue], steps: endings, first, most, atWork: 0 };
    const args = [JSON.stringify(worker), JSON.stringify(request), this.nowMs];
    const take = withClock(scripts.takeFromRedisLua);
    const [, ...answer] = (await take.run(this.#client, [keys.unacked, keys.unackedIndex], args)) as string[];
    const texts = answer.filter((_, at) => at % 2 === 1);
    return texts.map((text, at) => ({ text, tag: `${worker.tagHead}${queue}:${first + at}` }));
  }

  async release({ tag }: Taken): Promise<void> {
    await this.#client.multi().hdel(keys.unacked, tag).zrem(keys.unackedIndex, tag).exec();
  }

  async requeue(taken: Taken): Promise<void> {
    await this.release(taken);
    await this.#client.rpush(queueKey(queue, messagePriority(taken.text)), taken.text);
  }

  async report(
    {
      header,
      id,
      outcome,
      isUnshared = false,
    }: { header: string; id: string; outcome?: string | undefined; isUnshared?: boolean },
    scripts: WorkerScripts = currentScripts,
  ): Promise<void> {
    const say = (...how: string[]) =>
      withClock(scripts.endUniqueLua).run(this.#client, [], ['', header, id, ...how, this.nowMs]);
    if (outcome === undefined) await say('Gone');
    else if ((await say('Ended')) === 'Wanted') await say(isUnshared ? 'Unshared' : 'Outcome', outcome);
  }

  /** Returns how many messages had this id. */
  async withdraw(id: string): Promise<number> {
    const byId = withClock(currentScripts.parkedByIdLua);
    return ((await byId.run(this.#client, [], ['', queue, 'Discard', id, this.nowMs])) as string[]).length;
  }

  async tend(withinMs = 0): Promise<KeyQueuesReading> {
    const request = JSON.stringify({ prefix: '', queue, endings, withinMs });
    const answer = await withClock(currentScripts.maintainKeyQueuesLua).run(this.#client, [], [request, this.nowMs]);
    return JSON.parse(String(answer)) as KeyQueuesReading;
  }

  /** The keys of Redis that have messages, or belong to lines. */
  async keysLeft(): Promise<readonly string[]> {
    const all = await this.#client.keys('*');
    return all.filter((key) => [queue, keys.unacked, keys.keyQueues(queue)].some((head) => key.startsWith(head)));
  }
}
