// The heartbeat of a TypeScript worker in Redis. Its lease proves that it is alive and reports its slots to the
// operator. Each renewal also refreshes its in-flight messages, and finds those that it has lost.
import type { Redis } from 'ioredis';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import type { DownServer } from '#core/pools/server-checks.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { renewLeaseLua } from '../lua-scripts.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** How long a lease lasts. It is renewed every two seconds. */
export const LEASE_MS = 10_000;
const TAG_BATCH_SIZE = 1_000;

const renewLease = redisScript(renewLeaseLua);

/** The content of a lease: what its worker reports. */
export interface LeaseReport extends StartupReport {
  readonly pool: string;
  readonly slots: number;
  readonly busy: number;
  /** How many tasks the worker may run at present. Undefined: as many as `slots`. */
  readonly room?: number | undefined;
  /** See `WorkerLease`. */
  readonly isolatesSuspect?: boolean;
  readonly queues: readonly string[];
  /** See `WorkerLease`. */
  readonly lacksBroker?: boolean | undefined;
  /** See `WorkerLease`. */
  readonly lacksResults?: boolean | undefined;
  /** See `WorkerLease`. */
  readonly refusedWrite?: string | undefined;
  /** See `WorkerLease`. */
  readonly clockOffsetMs?: number | undefined;
  readonly gpu?: GpuReport | undefined;
  readonly downServer?: DownServer | undefined;
  /** See `WorkReport`. */
  readonly ended?: number;
  readonly workedMs?: number;
  readonly running?: number;
  readonly sharedMs?: number;
  /** By task, the largest batch of single calls. Absent while the worker's calls run alone. */
  readonly batchSizes?: Readonly<Record<string, number>> | undefined;
}

/** Renews a worker's lease and the scores of its messages in kombu's key `unacked_index`. */
export class RedisLease {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #incarnation: string;

  constructor(client: Redis, prefix: string, incarnation: string) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
    this.#incarnation = incarnation;
  }

  /** Renews the lease. Returns the tags that no longer belong to this worker. Throws `BrokerUnavailable`. */
  async renew(report: LeaseReport, tags: readonly string[]): Promise<readonly string[]> {
    const [podUid, number] = partsOf(this.#incarnation);
    const { unacked, unackedIndex } = this.#keys;
    const keys = [this.#keys.lease(this.#incarnation), unacked, unackedIndex, this.#keys.incarnationCounter(podUid)];
    const lost: string[] = [];
    for (let start = 0; start === 0 || start < tags.length; start += TAG_BATCH_SIZE) {
      const args = [JSON.stringify(report), LEASE_MS, number, ...tags.slice(start, start + TAG_BATCH_SIZE)];
      lost.push(...((await withBrokerErrors(renewLease.run(this.#client, keys, args))) as string[]));
    }
    return lost;
  }

  /** Deletes the lease at a graceful shutdown, so that nobody has to wait until it expires. */
  async end(): Promise<void> {
    await withBrokerErrors(this.#client.del(this.#keys.lease(this.#incarnation)));
  }
}

/** Splits `<podUID>.<n>`. */
function partsOf(incarnation: string): readonly [podUid: string, number: number] {
  const dot = incarnation.lastIndexOf('.');
  return [incarnation.slice(0, dot), Number(incarnation.slice(dot + 1))];
}
