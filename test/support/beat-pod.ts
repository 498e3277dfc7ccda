// Runs the Celery beat container of a WorkerPool as local processes, and reads or changes the beat's state in Redis.
// `test/released/released-parts.ts` loads this file from released commits by its path.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { beatEntriesOf, type BeatEntry } from '#core/resources/worker-pool/beat-status.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { readBeat } from '#io/brokers/redis/redis-operator-broker.ts';
import { beatCommand } from '#operator/desired/runtimes/celery.ts';
import { mountLauncher } from './celery/mount-launcher.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { startBoundProcess, type BoundProcess } from './processes/bound-process.ts';

const DAY_MICROSECONDS = 86_400e6;

export interface BeatLabOptions {
  readonly python: string;
  /** The Celery app: the name of a Python module in `test/integration/celery`. */
  readonly app: string;
  /** The keys of the connection Secret. */
  readonly connection: Readonly<Record<string, string>>;
  /** A client of the Redis that stores the beat's cursors. `prefix` is the prefix of their keys. */
  readonly redis: Redis;
  readonly prefix?: string;
  readonly env?: Readonly<Record<string, string>>;
}

export interface BeatPodOptions {
  /** The name and the UID of the pod. Reusing a name simulates a container restart. Default: `beat-1`. */
  readonly pod?: string;
  readonly scheduler?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Starts beat containers with the command that the operator generates, and inspects their lease and cursors. */
export class BeatLab {
  readonly #options: BeatLabOptions;
  readonly #keys: BrokerKeys;
  readonly #folder = mkdtempSync(join(tmpdir(), 'arpeggio-beat-'));
  readonly #started: BoundProcess[] = [];

  constructor(options: BeatLabOptions) {
    this.#options = options;
    this.#keys = new BrokerKeys(options.prefix ?? '');
    for (const [key, value] of Object.entries(options.connection)) writeFileSync(join(this.#folder, key), value);
  }

  start({ pod = 'beat-1', scheduler, env }: BeatPodOptions = {}): BoundProcess {
    const { python, app } = this.#options;
    const celery = { app, pool: 'prefork', command: [python], beat: scheduler === undefined ? {} : { scheduler } };
    const { command = [], args = [] } = beatCommand({ celery } as WorkerPoolSpec, true);
    const argv = mountLauncher([...command, ...args], this.#folder).map((word) => word.replaceAll('$$', '$')) as [
      string,
      ...string[],
    ];
    const started = startBoundProcess(argv, {
      cwd: join(REPOSITORY, 'test/integration/celery'),
      env: {
        ARPEGGIO_POD_NAME: pod,
        ARPEGGIO_POD_UID: pod,
        ARPEGGIO_POOL: 'cpu',
        TMPDIR: this.#folder,
        ARPEGGIO_CONNECTION_DIR: this.#folder,
        ARPEGGIO_CELERY: '{"beatLeaseSeconds":2}',
        PYTHONDONTWRITEBYTECODE: '1',
        C_FORCE_ROOT: '1',
        ...this.#options.env,
        ...env,
      },
    });
    this.#started.push(started);
    return started;
  }

  /** The pod that holds the beat's lease, and so sends the periodic tasks. */
  async sender() {
    return (await readBeat(this.#options.redis, this.#keys, this.#options.app)).sender;
  }

  /** The entries by name, as the pool's status shows them. */
  async entries(): Promise<Readonly<Record<string, BeatEntry>>> {
    const { cursors } = await readBeat(this.#options.redis, this.#keys, this.#options.app);
    return Object.fromEntries(beatEntriesOf(cursors).map((entry) => [entry.name, entry]));
  }

  /** Moves all cursors into the past, as if `days` days had elapsed. Call it while no beat is running. */
  async passDays(days: number): Promise<void> {
    const { redis, app } = this.#options;
    const key = `${this.#keys.beat}${app}:cursors`;
    for (const [name, json] of Object.entries(await redis.hgetall(key))) {
      const cursor = JSON.parse(json) as Record<string, number | null>;
      for (const field of ['at', 'since', 'next_at'])
        if (typeof cursor[field] === 'number') cursor[field] -= days * DAY_MICROSECONDS;
      await redis.hset(key, name, JSON.stringify(cursor));
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#started.map((each) => each.stop(0)));
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
