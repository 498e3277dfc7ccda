import type { Redis } from 'ioredis';
import { workerIn, type ContainerEnd } from '#core/deaths/container-end.ts';
import type { KeptCause } from '#core/deaths/death-cause.ts';
import { writeBounded } from '../../redis/full-redis.ts';
import { KEPT_STARTS, type BrokerKeys } from '../broker-keys.ts';
import { answered } from './answered.ts';

/** In the hash of a pod, the number of a worker has the time at which it began, and this before the number its cause. */
export const CAUSE_FIELD = 'cause:';
const causeField = (n: number): string => `${CAUSE_FIELD}${n}`;

/**
 * Why the workers of pods died. A worker notes when it began, the operator finds its container by that time, and the
 * worker that gives up a task reads the cause. `python/arpeggio_launcher/suspects/causes.py` is the other worker. Methods
 * throw `BrokerUnavailable`.
 */
export class DeathCauses {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;

  constructor(client: Redis, keys: BrokerKeys) {
    this.#client = client;
    this.#keys = keys;
  }

  async began(incarnation: string, atMs: number): Promise<void> {
    const { key, n } = this.#placeOf(incarnation);
    await answered(writeBounded(this.#client, [['HSET', key, n, atMs]]));
    if (n > KEPT_STARTS) await answered(this.#client.hdel(key, `${n - KEPT_STARTS}`, causeField(n - KEPT_STARTS)));
  }

  async keep(podUid: string, ends: readonly ContainerEnd[]): Promise<void> {
    if (ends.length === 0) return;
    const key = this.#keys.lives(podUid);
    const fields = Object.entries(await answered(this.#client.hgetall(key)));
    const began = new Map(fields.flatMap(([n, atMs]) => (/^\d+$/.test(n) ? [[Number(n), Number(atMs)] as const] : [])));
    for (const end of ends) {
      const n = workerIn(end, began);
      // What a kubelet has seen is not replaced by what happened to the pod afterwards.
      const write = end.untilMs === undefined ? 'HSETNX' : 'HSET';
      if (n !== undefined) await answered(writeBounded(this.#client, [[write, key, causeField(n), end.cause]]));
    }
  }

  async read(incarnation: string): Promise<KeptCause> {
    const { key, n } = this.#placeOf(incarnation);
    const [began, cause] = await answered(this.#client.hmget(key, `${n}`, causeField(n)));
    if (typeof cause === 'string') return { cause };
    return began === null ? undefined : 'Awaited';
  }

  #placeOf(incarnation: string): { readonly key: string; readonly n: number } {
    const dot = incarnation.lastIndexOf('.');
    return { key: this.#keys.lives(incarnation.slice(0, dot)), n: Number(incarnation.slice(dot + 1)) };
  }
}
