// Claims messages from Redis for one TypeScript worker process. It builds the request for `claim.lua`, rotates or
// weights the order of the queues, and turns the reply into deliveries.
import type { Redis } from 'ioredis';
import { queueKeySuffixes } from '#core/celery/queue-key.ts';
import { weightedShuffle } from '#core/queues/traffic/weighted-order.ts';
import { processTimers } from '../../../process-timers.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import type { Delivery } from '../../broker.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { workerTagPrefix } from '../../delivery-tag.ts';
import { takeFromRedisLua } from '../../lua-scripts.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import type { QueueLists } from '../queue-lists.ts';

const claimScript = redisScript(takeFromRedisLua);

export interface RedisClaimsOptions {
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly lists: QueueLists;
  /** The wire names of the queues. */
  readonly queues: readonly string[];
  readonly podUid: string;
  /** `<podUID>.<n>`. */
  readonly incarnation: string;
  /** Set if RabbitMQ is the broker. */
  readonly parks?: boolean;
}

/**
 * One claim: the maximum number of messages, the number in the first tag, and the number of tasks that the worker runs.
 */
export interface RedisClaimRequest {
  readonly most: number;
  readonly first: number;
  readonly atWork: number;
  readonly isAhead?: boolean | undefined;
}

export interface ClaimResult {
  readonly deliveries: readonly Delivery[];
  /** Whether there were messages that this worker may not claim now. */
  readonly leavesSome: boolean;
  /** Whether this worker must claim nothing else until it has freed enough slots for a suspect. */
  readonly isFreeingSlots: boolean;
  /** How many tasks may still be claimed now from each queue that has limits. */
  readonly left: ReadonlyMap<string, QueueAllowance>;
  /** Set if a queue has `perKey` or `unique`: the time until the next claim, even if no list gets a message. */
  readonly againMs?: number | undefined;
  readonly parking: readonly KeyedQueueParking[];
  /** The queues that have `throttle`. */
  readonly throttles?: readonly string[] | undefined;
}

/** A keyed queue on RabbitMQ, and whether this worker has to park its messages. */
export interface KeyedQueueParking {
  readonly queue: string;
  readonly listens: boolean;
}

export const emptyClaimResult: ClaimResult = {
  deliveries: [],
  leavesSome: false,
  isFreeingSlots: false,
  left: new Map(),
  parking: [],
};

/** How many tasks may still be claimed from a queue. If none, `againMs` is the time until the next poll. */
export interface QueueAllowance {
  readonly count: number;
  readonly againMs: number;
}

/** What `claim.lua` returns besides the messages. */
interface ClaimFacts {
  readonly rests?: true;
  readonly leavesSome?: true;
  readonly makesRoom?: true;
  readonly suspects?: readonly { readonly at: number; readonly death: string; readonly atOnce: number }[];
  readonly withdrawn?: readonly number[];
  readonly lined?: readonly number[];
  readonly keys?: readonly (string | false)[];
  readonly againMs?: number;
  readonly isIdle?: true;
  readonly watchers?: string;
  readonly standby?: string;
  readonly inUse?: readonly string[];
  readonly parking?: readonly KeyedQueueParking[];
  readonly limited?: readonly (QueueAllowance & { readonly queue: string })[];
  readonly throttles?: readonly string[];
  readonly weights?: readonly { readonly queue: string; readonly weight: number }[];
}

/** Claims the most urgent messages first, round-robin over the worker's queues. */
export class RedisClaims {
  readonly #options: RedisClaimsOptions;
  /** The wire names of the queues. */
  queues: readonly string[];
  /** The weight of each queue, as the latest claim found it. Default: 1. */
  weights: ReadonlyMap<string, number> = new Map();
  /** Set while this worker is on standby: the key of the list that wakes it (`idle-workers.lua`). */
  standby: string | undefined;
  /** The names of the lists in use, apart from those for messages without a priority. */
  readonly listsInUse: Set<string> = new Set();
  #isIdle = false;
  #watchersKey: string | undefined;
  #firstQueueIndex = 0;
  /** The script's argument `worker`. */
  readonly #workerJson: string;

  constructor(options: RedisClaimsOptions) {
    this.#options = options;
    this.queues = options.queues;
    const { keys, podUid, incarnation } = options;
    this.#workerJson = JSON.stringify({
      tagHead: workerTagPrefix(incarnation),
      lists: keys.list(''),
      marks: keys.marked,
      rest: keys.cordon(podUid),
      deaths: keys.deaths,
      rules: keys.traffic,
      void: keys.voidedClaims(incarnation),
      bells: keys.wakeList(''),
      wantsKeys: true,
      ...(options.parks === true ? { parks: true } : {}),
    });
  }

  /** Returns undefined while this pod is cordoned. Throws `BrokerUnavailable`. */
  async claimMessages(claim: RedisClaimRequest): Promise<ClaimResult | undefined> {
    const { client, keys, lists, incarnation } = this.#options;
    const queues = this.#inClaimOrder();
    void lists.learn(queues);
    const steps = queueKeySuffixes(lists.separators(queues));
    // On RabbitMQ only Arpeggio fills the lists, and it pushes to the wake-up list too.
    const defaultStep = this.#options.parks === true ? undefined : '';
    const request = JSON.stringify({ ...claim, queues, steps, nowMs: Date.now(), defaultStep, wasIdle: this.#isIdle });
    const call = claimScript.run(client, [keys.unacked, keys.unackedIndex], [this.#workerJson, request]);
    const reply = (await withBrokerErrors(call)) as readonly (number | string)[];
    const facts = JSON.parse(String(reply[0])) as ClaimFacts;
    this.#recordHowToWait(facts);
    if (facts.rests) return undefined;
    this.weights = new Map(facts.weights?.map(({ queue, weight }) => [queue, weight]));
    if (reply.length > 1) this.#firstQueueIndex = (this.#firstQueueIndex + 1) % queues.length;
    const tagPrefix = workerTagPrefix(incarnation);
    const deliveries: Delivery[] = [];
    for (let at = 1; at < reply.length; at += 2) {
      const queue = queues[Number(reply[at]) % queues.length] ?? '';
      deliveries.push({
        tag: `${tagPrefix}${queue}:${claim.first + deliveries.length}`,
        queue,
        text: String(reply[at + 1]),
      });
    }
    return claimResultOf(deliveries, facts);
  }

  /** Wakes a successor if this worker is a watcher. If that fails, the set of watchers expires soon. */
  stopWatching(): void {
    const key = this.#watchersKey;
    const { client, incarnation } = this.#options;
    this.#watchersKey = undefined;
    if (key === undefined || this.standby !== undefined) return;
    const leaving = client.pipeline().srem(key, workerTagPrefix(incarnation));
    leaving.lpush(`${key}:standby`, '1').expire(`${key}:standby`, 1);
    leaving.exec().catch(() => undefined);
  }

  #recordHowToWait({ isIdle, watchers, standby, inUse = [] }: ClaimFacts): void {
    this.#isIdle = isIdle === true;
    this.#watchersKey = watchers;
    this.standby = standby;
    if (isIdle) this.listsInUse.clear();
    for (const name of inUse) this.listsInUse.add(name);
  }

  #inClaimOrder(): readonly string[] {
    const { queues, weights } = this;
    if (weights.size > 0)
      return weightedShuffle(
        queues,
        (queue) => weights.get(queue) ?? 1,
        () => processTimers.random(),
      );
    return [...queues.slice(this.#firstQueueIndex), ...queues.slice(0, this.#firstQueueIndex)];
  }
}

function claimResultOf(deliveries: Delivery[], facts: ClaimFacts): ClaimResult {
  const add = (at: number, fields: Partial<Delivery>): void => {
    const delivery = deliveries[at];
    if (delivery !== undefined) deliveries[at] = { ...delivery, ...fields };
  };
  for (const at of facts.withdrawn ?? []) add(at, { isWithdrawn: true });
  facts.lined?.forEach((at, index) => {
    const keyQueue = facts.keys?.[index];
    add(at, typeof keyQueue === 'string' ? { isLined: true, line: keyQueue } : { isLined: true });
  });
  for (const { at, ...suspicion } of facts.suspects ?? []) add(at, { suspicion });
  return {
    deliveries,
    leavesSome: facts.leavesSome === true,
    isFreeingSlots: facts.makesRoom === true,
    againMs: facts.againMs,
    throttles: facts.throttles,
    parking: facts.parking ?? [],
    left: new Map(facts.limited?.map(({ queue, count, againMs }) => [queue, { count, againMs }])),
  };
}
