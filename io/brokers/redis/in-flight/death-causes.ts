// Stores in Redis why worker processes died, such as an OOM kill. A worker records its start time, and the operator
// matches that to a terminated container and stores the cause. The worker that later fails a task for killing its
// workers reads the cause. `python/arpeggio_launcher/suspects/causes.py` does the same for Celery workers.
import type { Redis } from 'ioredis';
import { incarnationIn, type ContainerEnd } from '#core/pools/container-end.ts';
import type { StoredDeathCause } from '#core/pools/death-cause.ts';
import { serverStartNumber, type ServerSuspect } from '#core/pools/server-checks.ts';
import { writeBounded } from '../../../redis/full-redis.ts';
import { DEATH_INVESTIGATION_SECONDS, KEPT_STARTS, type BrokerKeys } from '../../broker-keys.ts';
import { withBrokerErrors } from '../broker-errors.ts';

/**
 * In a pod's hash, the field `<n>` has the start time of worker process n, and the field with this prefix has its cause
 * of death.
 */
export const CAUSE_FIELD_PREFIX = 'cause:';
const causeField = (n: number): string => `${CAUSE_FIELD_PREFIX}${n}`;

/** Methods throw `BrokerUnavailable`. */
export class DeathCauses {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;

  constructor(client: Redis, keys: BrokerKeys) {
    this.#client = client;
    this.#keys = keys;
  }

  async began(incarnation: string, atMs: number): Promise<void> {
    const { key, n } = this.#locationOf(incarnation);
    await withBrokerErrors(writeBounded(this.#client, [['HSET', key, n, atMs]]));
    if (n > KEPT_STARTS)
      await withBrokerErrors(this.#client.hdel(key, `${n - KEPT_STARTS}`, causeField(n - KEPT_STARTS)));
  }

  async recordEnds(podUid: string, ends: readonly ContainerEnd[]): Promise<void> {
    if (ends.length === 0) return;
    const key = this.#keys.workerStarts(podUid);
    const fields = Object.entries(await withBrokerErrors(this.#client.hgetall(key)));
    const began = new Map(fields.flatMap(([n, atMs]) => (/^\d+$/.test(n) ? [[Number(n), Number(atMs)] as const] : [])));
    for (const end of ends) {
      const n = incarnationIn(end, began);
      // A cause that the kubelet reported is not overwritten by what happened to the pod afterwards.
      const write = end.untilMs === undefined ? 'HSETNX' : 'HSET';
      if (n !== undefined) await withBrokerErrors(writeBounded(this.#client, [[write, key, causeField(n), end.cause]]));
    }
  }

  /** Resolves to the name under which `read` finds the cause. */
  async recordServerDeath(podUid: string, { death, earlierDeath = death, cause }: ServerSuspect): Promise<string> {
    const { deaths } = this.#keys;
    if (earlierDeath !== death) await withBrokerErrors(this.#client.hdel(deaths, earlierDeath));
    await withBrokerErrors(
      writeBounded(this.#client, [
        ['HSET', this.#keys.workerStarts(podUid), causeField(serverStartNumber), cause],
        ['HINCRBY', deaths, death, 1],
        ['EXPIRE', deaths, DEATH_INVESTIGATION_SECONDS],
      ]),
    );
    return `${podUid}.${serverStartNumber}`;
  }

  async read(incarnation: string): Promise<StoredDeathCause> {
    const { key, n } = this.#locationOf(incarnation);
    const [began, cause] = await withBrokerErrors(this.#client.hmget(key, `${n}`, causeField(n)));
    if (typeof cause === 'string') return { cause };
    return began === null ? undefined : 'Awaited';
  }

  #locationOf(incarnation: string): { readonly key: string; readonly n: number } {
    const dot = incarnation.lastIndexOf('.');
    return { key: this.#keys.workerStarts(incarnation.slice(0, dot)), n: Number(incarnation.slice(dot + 1)) };
  }
}
