import { dirname } from 'node:path';
import type { Redis } from 'ioredis';
import { expect, vi } from 'vitest';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { withBroker, withPort, type TestConnection } from '../../support/connection.ts';
import { startBoundProcess, type BoundProcess } from '../../support/processes/bound-process.ts';
import { celeryEnvironment, celeryPython, forRelease, type CeleryOptions } from '../../support/celery/celery.ts';
import { launchCelery } from '../../support/launched-celery.ts';
import type { RabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf, resultKeysOf, type PrefixedKeys } from '../../support/redis/clients.ts';
import type { RedisFixture } from '../../support/redis/fixture.ts';
import { openTcpSwitch, type TcpSwitch } from '../../support/network/tcp-switch.ts';
import type { Call, Outcome, PoolType } from './celery-ending-rows.ts';

const app = new URL('../celery/endings.py', import.meta.url).pathname;

export interface EndingPlace extends Pick<CeleryOptions, 'release' | 'requirements' | 'pythonVersion'> {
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
  readonly brokerKeys: PrefixedKeys;
  readonly resultKeys: PrefixedKeys;
  readonly #connection: TestConnection;
  readonly toBroker: TcpSwitch;
  readonly toResults: TcpSwitch;
  readonly #place: EndingPlace;
  readonly #queue: string;
  #worker: BoundProcess | undefined;
  /** All that the present start of the worker has printed. */
  log = '';

  static async open(place: EndingPlace): Promise<EndingLab> {
    const [toBroker, toResults] = await Promise.all([brokerPortOf(place), redisPortOf(place)].map(openTcpSwitch));
    const lab = new EndingLab(place, toBroker!, toResults!);
    await lab.brokerKeys.hset('arp:traffic:failed', lab.#queue, 100);
    await lab.start();
    return lab;
  }

  constructor(place: EndingPlace, toBroker: TcpSwitch, toResults: TcpSwitch) {
    this.#place = place;
    this.toBroker = toBroker;
    this.toResults = toResults;
    this.#queue = `queue-${place.db}`;
    this.client = place.redis.client({ db: place.db });
    const connection = withBroker(place.redis.connection(place.db), place.rabbit?.server.url);
    this.#connection = forRelease(place.release, connection);
    this.brokerKeys = brokerKeysOf(this.#connection);
    this.resultKeys = resultKeysOf(this.#connection);
  }

  async start(): Promise<void> {
    const { isNative, canLoseResults } = this.#place;
    const { broker, results } = this.#connection;
    const env = {
      CELERY_BROKER_URL: withPort(broker, this.toBroker.port),
      CELERY_RESULT_BACKEND: canLoseResults ? withPort(results, this.toResults.port) : results,
      NOTES_URL: results,
      POOL_TYPE: this.#place.pool,
      OWN_SETTINGS: JSON.stringify(this.#place.settings ?? {}),
    };
    this.#worker = await (isNative ? this.#startNative(env) : this.#startPod(env));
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
    const { redis } = this.#place;
    const place = { ...brokerOf(this.#connection), cluster: 'here' };
    await operatorBrokerOnRedis({ ...place, openSubscriber: () => redis.client() }).retire(this.#queue, 'Died');
    await this.start();
  }

  async addPerKey(): Promise<void> {
    const rules = encodeTrafficRules(trafficRulesOf({ perKey: { key: 'task' } }) ?? {});
    await this.brokerKeys.hset(new BrokerKeys('').traffic, this.#queue, rules);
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
    else await this.brokerKeys.lpush(queue, text);
  }

  async outcomes(ids: readonly string[]): Promise<Record<string, Outcome>> {
    const [results, runs, errbacks, letters] = await Promise.all([
      this.resultKeys.mget(ids.map((id) => `celery-task-meta-${id}`)),
      this.client.hgetall('runs'),
      this.client.hgetall('errbacks'),
      this.brokerKeys.lrange(`arp:dead:${this.#queue}`, 0, -1).then((texts) => texts.map(letterIn)),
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
    const notes = (await this.resultKeys.lrange(attemptEventListKey, 0, -1)).flatMap(
      (text) => (JSON.parse(text) as AttemptEventBatch).notes,
    );
    const ended = notes.filter(({ attempt }) => attempt !== 'Begun');
    return Object.fromEntries(ids.map((id) => [id, ended.filter((note) => note.id === id).length]));
  }

  /** How many messages wait in the queue. */
  async waiting(): Promise<number | undefined> {
    const transport = this.#place.rabbit?.transport;
    const queue = this.#queue;
    return transport ? (await transport.waiting([queue])).get(queue) : this.brokerKeys.llen(queue);
  }

  /** How many messages the books of a pool's worker have. */
  async held(): Promise<number> {
    const keys = new BrokerKeys('');
    const start = await this.brokerKeys.get(keys.incarnationCounter(this.#queue));
    return this.brokerKeys.hlen(keys.unackedSet(`here:ml:cpu:${this.#queue}.${start}`).unacked);
  }

  async until(check: () => unknown): Promise<void> {
    try {
      await vi.waitFor(check, { timeout: 300_000, interval: 400 });
    } catch (error) {
      console.error(`${this.#queue}: ${String(error)}\n${this.log.slice(-6_000)}`);
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#worker?.stop(0);
    this.toBroker.close();
    this.toResults.close();
  }

  #startPod(env: Record<string, string>): Promise<BoundProcess> {
    const { slots, prefetch } = this.#place;
    return launchCelery({
      ...this.#place,
      app,
      env,
      connection: this.#connection,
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
      env: { ...celeryEnvironment(this.#connection), ...env },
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

export function resultIn(text: string | null | undefined): string {
  const meta = JSON.parse(text ?? '{"status":"none"}') as { status: string; result: { exc_type: string } };
  return meta.status === 'FAILURE' ? meta.result.exc_type : meta.status;
}

function letterIn(text: string): { readonly id: string; readonly reason: string } {
  const letter = JSON.parse(text) as { reason: string; text: string };
  const message = decodeTaskMessage(letter.text);
  return { id: message.ok ? message.value.id : '', reason: letter.reason };
}
