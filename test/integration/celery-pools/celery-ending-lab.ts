import { dirname } from 'node:path';
import type { Redis } from 'ioredis';
import { expect, vi } from 'vitest';
import type { AttemptEventBatch } from '#core/attempts/event-batch.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { startBoundProcess, type BoundProcess } from '../../support/processes/bound-process.ts';
import { celeryPython, type CeleryOptions } from '../../support/celery/celery.ts';
import { launchCelery } from '../../support/launched-celery.ts';
import type { RabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import type { RedisFixture } from '../../support/redis/fixture.ts';
import { openTcpSwitch, type TcpSwitch } from '../../support/network/tcp-switch.ts';
import type { Call, Outcome, PoolType } from './celery-ending-rows.ts';

const app = new URL('../celery/endings.py', import.meta.url).pathname;

export interface EndingPlace extends Pick<CeleryOptions, 'release' | 'requirements'> {
  readonly isNative: boolean;
  readonly pool: PoolType;
  readonly slots: number;
  readonly prefetch?: number;
  /** Whether the worker reaches the Redis of the results through `toResults`. */
  readonly canLoseResults?: boolean;
  /** Those of the app. */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly redis: RedisFixture;
  /** No other worker uses it. */
  readonly db: number;
  readonly rabbit?: { readonly server: RabbitFixture; readonly transport: AmqpTransport };
}

/** One worker of `celery/endings.py` with its own queue. It reaches its broker through a switch. */
export class EndingLab {
  readonly client: Redis;
  readonly prefix: string;
  readonly toBroker: TcpSwitch;
  readonly toResults: TcpSwitch;
  readonly #place: EndingPlace;
  readonly #queue: string;
  #worker: BoundProcess | undefined;
  #starts = 0;
  /** All that the present start of the worker has printed. */
  log = '';

  static async open(place: EndingPlace): Promise<EndingLab> {
    const [toBroker, toResults] = await Promise.all([brokerPortOf(place), redisPortOf(place)].map(openTcpSwitch));
    const lab = new EndingLab(place, toBroker!, toResults!);
    await lab.client.hset(`${lab.prefix}arp:traffic:failed`, lab.#queue, 100);
    await lab.start();
    return lab;
  }

  constructor(place: EndingPlace, toBroker: TcpSwitch, toResults: TcpSwitch) {
    [this.#place, this.toBroker, this.toResults] = [place, toBroker, toResults];
    this.#queue = `queue-${place.db}`;
    this.client = place.redis.client({ db: place.db });
    this.prefix = place.rabbit ? `arp:amqp:${place.rabbit.server.address.vhost}:` : '';
  }

  async start(): Promise<void> {
    const { redis, db, rabbit, isNative } = this.#place;
    const env = {
      CELERY_BROKER_URL: through(this.toBroker, rabbit?.server.url ?? redis.url(db)),
      CELERY_RESULT_BACKEND: this.#place.canLoseResults ? through(this.toResults, redis.url(db)) : redis.url(db),
      NOTES_URL: redis.url(db),
      POOL_TYPE: this.#place.pool,
      OWN_SETTINGS: JSON.stringify(this.#place.settings ?? {}),
    };
    this.#worker = await (isNative ? this.#startNative(env) : this.#startPod(env));
    this.#starts += 1;
    this.log = '';
    for (const stream of [this.#worker.child.stdout, this.#worker.child.stderr])
      stream?.on('data', (chunk: Buffer) => (this.log += chunk.toString()));
    await this.until(() => expect(this.log).toMatch(/ ready\.$/m));
  }

  untilEnded(): Promise<void> {
    const child = this.#worker?.child;
    return this.until(() => expect(child?.exitCode ?? child?.signalCode, 'how the worker has ended').not.toBeNull());
  }

  /** What the operator and the kubelet do when the worker has ended. */
  async startAgain(): Promise<void> {
    await this.untilEnded();
    const { redis, db } = this.#place;
    const place = { client: this.client, db, prefix: this.prefix, cluster: 'here' };
    await operatorBrokerOnRedis({ ...place, openSubscriber: () => redis.client() }).retire(this.#queue, 'Died');
    await this.start();
  }

  cutBrokerConnections(): void {
    this.toBroker.pointAt(brokerPortOf(this.#place));
  }

  async send(id: string, { task = 'plain', way, detail, times }: Call, headers: object = {}): Promise<void> {
    const queue = this.#queue;
    const text = encodeTaskMessage({
      id,
      task,
      queue,
      deliveryTag: id,
      argsText: '[]' as JsonText,
      kwargsText: JSON.stringify({ way, detail, times }) as JsonText,
      embed: { callbacks: [], errbacks: [ERRBACK], chain: [], chord: undefined },
      headers: new Map(Object.entries(headers).map(([name, value]) => [name, JSON.stringify(value) as JsonText])),
    });
    if (this.#place.rabbit) await this.#place.rabbit.transport.publish([{ queue, priority: 0, text }]);
    else await this.client.lpush(queue, text);
  }

  async outcomes(ids: readonly string[]): Promise<Record<string, Outcome>> {
    const [results, runs, errbacks, letters] = await Promise.all([
      this.client.mget(ids.map((id) => `celery-task-meta-${id}`)),
      this.client.hgetall('runs'),
      this.client.hgetall('errbacks'),
      this.client.lrange(`${this.prefix}arp:dead:${this.#queue}`, 0, -1).then((texts) => texts.map(letterIn)),
    ]);
    const outcomeOf = (id: string, at: number): Outcome => ({
      result: resultIn(results[at]),
      runs: Number(runs[id] ?? 0),
      errbacks: Number(errbacks[id] ?? 0),
      letters: letters.filter((letter) => letter.id === id).map(({ reason }) => reason),
    });
    return Object.fromEntries(ids.map((id, at) => [id, outcomeOf(id, at)]));
  }

  /** How many ends of each task the record of attempts has. */
  async notedEnds(ids: readonly string[]): Promise<Record<string, number>> {
    const notes = (await this.client.lrange(attemptEventListKey, 0, -1)).flatMap(
      (text) => (JSON.parse(text) as AttemptEventBatch).notes,
    );
    const ended = notes.filter(({ attempt }) => attempt !== 'Begun');
    return Object.fromEntries(ids.map((id) => [id, ended.filter((note) => note.id === id).length]));
  }

  /** How many messages wait in the queue. */
  async waiting(): Promise<number | undefined> {
    const [transport, queue] = [this.#place.rabbit?.transport, this.#queue];
    return transport ? (await transport.waiting([queue])).get(queue) : this.client.llen(queue);
  }

  /** How many messages the books of a pool's worker have. */
  held(): Promise<number> {
    return this.client.hlen(
      new BrokerKeys(this.prefix).unackedSet(`here:ml:cpu:${this.#queue}.${this.#starts}`).unacked,
    );
  }

  async until(check: () => unknown): Promise<void> {
    try {
      await vi.waitFor(check, { timeout: 300_000, interval: 400 });
    } catch (error) {
      console.error(`${this.#queue}: ${this.log.slice(-6_000)}`);
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#worker?.stop(0);
    this.toBroker.close();
    this.toResults.close();
  }

  #startPod(env: Record<string, string>): Promise<BoundProcess> {
    const { slots, prefetch, redis, db } = this.#place;
    return launchCelery({
      ...this.#place,
      app,
      env,
      redisUrl: redis.url(db),
      podUid: this.#queue,
      queues: [this.#queue],
      concurrency: slots,
      cluster: 'here',
      args: ['--without-mingle'],
      settings: { prefetch },
    });
  }

  async #startNative(env: Record<string, string>): Promise<BoundProcess> {
    const { pool, slots } = this.#place;
    const words = `-m celery -A endings worker -P ${pool} -c ${slots} -Q ${this.#queue} -l INFO --without-mingle --without-gossip`;
    return startBoundProcess([await celeryPython(this.#place), ...words.split(' ')], {
      cwd: dirname(app),
      env: { ...env, PYTHONUNBUFFERED: '1', PYTHONDONTWRITEBYTECODE: '1', C_FORCE_ROOT: '1' },
    });
  }
}

export const ERRBACK = JSON.stringify({ task: 'errback', args: [], kwargs: {}, options: {} }) as JsonText;

export function redisPortOf({ redis }: Pick<EndingPlace, 'redis'>): number {
  return Number(new URL(redis.url()).port);
}

function brokerPortOf(place: EndingPlace): number {
  return place.rabbit?.server.address.port ?? redisPortOf(place);
}

function through({ port }: TcpSwitch, url: string): string {
  return url.replace(/:\d+\//, `:${port}/`);
}

export function resultIn(text: string | null | undefined): string {
  const meta = JSON.parse(text ?? '{"status":"none"}') as { status: string; result: { exc_type: string } };
  return meta.status === 'FAILURE' ? meta.result.exc_type : meta.status;
}

function letterIn(text: string): { readonly id: string; readonly reason: string } {
  const letter = JSON.parse(text) as { reason: string; text: string };
  const message = decodeTaskMessage(letter.text);
  return { id: message.ok ? message.value.id : '', reason: letter.reason };
}
