// Runs Workflows in tests without Kubernetes: the real engine, on a real Redis or RabbitMQ, sends their tasks to Celery
// workers that the test has started.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { defined } from '#core/base/defined.ts';
import { defaultPayloadLimits, type PayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { slotCount } from '#core/runs/workflow/state/layout.ts';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { summarise, type Summary } from '#core/runs/workflow/status/summary.ts';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import {
  operatorBrokerOnRabbit,
  type RabbitOperatorBroker,
  type RabbitOperatorBrokerOptions,
} from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { systemClock } from '#io/system-clock.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { RunEngine } from '#operator/engine/run-engine.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { Router } from '#operator/engine/ports/route.ts';
import { LocalQueues } from '../../../cli/local/local-queues.ts';
import { databaseOf, type TestConnection } from '../connection.ts';
import type { LocalCelery } from './local-celery.ts';
import { amqpAddressOf, brokerAddressOf, brokerKeysOf, resultKeysOf, type PrefixedKeys } from '../redis/clients.ts';
import { describeAwaitedTasks } from '../runs/awaited-tasks.ts';
import { redisClient } from '../runs/run-stores.ts';

const SUBSCRIBE_TIMEOUT_MS = 150_000;

/** How a Workflow ended. */
export interface EndedWorkflow {
  /** The state of the root element. */
  readonly state: string;
  /** The text of the result, as any Celery client reads it; for a failed run, the text of the exception. */
  readonly result: string;
  /** The task id under which the result is stored. */
  readonly resultId: string;
  /** The state in each slot: the steps in their order, then the members of maps. */
  readonly states: readonly string[];
  /** The summary that the Workflow's status would show. */
  readonly summary: Summary;
  readonly plan: Plan;
}

export interface RunningWorkflow {
  readonly driver: RunDriver;
  /** Changes settings of the running Workflow, as a person does by editing its spec. */
  readonly configure: (settings: Partial<RunSettings>) => void;
  /** Resolves when handlers and `finally` have ended too, and the outcome is in the result store. */
  readonly ended: Promise<EndedWorkflow>;
  /** Like `ended`, but rejects after `ms` with a description of the tasks that the Workflow still waits for. */
  readonly endedWithin: (ms: number) => Promise<EndedWorkflow>;
}

interface CeleryWorkflowsOptions {
  readonly connection: TestConnection;
  readonly queue: string;
  readonly broker: OperatorBroker;
  readonly sentBy: 'Store' | 'Outbox';
  readonly valuesAbove: number | undefined;
  readonly hasOwnResults: true | undefined;
  readonly shutdownsSubscribed: Promise<void>;
  readonly closeBroker: () => Promise<void>;
  readonly router?: Router;
}

interface QueueSettings {
  /** The size above which a value is stored as a large value, in bytes, as the queue's `largeValues` would set it. */
  readonly valuesAbove?: number;
  /** Whether the queue's pool uses the app's own result backend. */
  readonly hasOwnResults?: true;
  readonly payloadLimits?: PayloadLimits;
}

function onRabbit(address: AmqpAddress, options: Omit<RabbitOperatorBrokerOptions, 'transport'>): RabbitOperatorBroker {
  return operatorBrokerOnRabbit({ ...options, transport: openAmqp({ address, name: 'test' }) });
}

/** An engine with one default queue, and methods that run Workflows on it. */
export class CeleryWorkflows {
  /** The database of the results, in which test apps record their calls. */
  readonly redis: Redis;
  readonly brokerKeys: PrefixedKeys;
  readonly resultKeys: PrefixedKeys;
  readonly connection: TestConnection;
  readonly #engine: RunEngine;
  readonly #queue: string;
  readonly #broker: OperatorBroker;
  readonly #options: CeleryWorkflowsOptions;
  readonly #results: ResultStore;

  private constructor(engine: RunEngine, results: ResultStore, redis: Redis, options: CeleryWorkflowsOptions) {
    this.redis = redis;
    this.connection = options.connection;
    this.brokerKeys = brokerKeysOf(options.connection);
    this.resultKeys = resultKeysOf(options.connection);
    this.#engine = engine;
    this.#queue = options.queue;
    this.#broker = options.broker;
    this.#options = options;
    this.#results = results;
  }

  /** `queue` is the name of the queue in the broker. Tasks that name a queue go to the queue of that name. */
  static async open(
    connection: TestConnection,
    queue: string,
    { valuesAbove, hasOwnResults, payloadLimits }: QueueSettings = {},
  ): Promise<CeleryWorkflows> {
    const { results: redisUrl, resultKeyPrefix = '' } = connection;
    const openSubscriber = (): Redis => clientOf(redisUrl);
    const redis = clientOf(redisUrl);
    const amqp = amqpAddressOf(connection);
    const { url, prefix } = brokerAddressOf(connection);
    const client = url === redisUrl ? redis : clientOf(url);
    const location = { client, prefix, settleMs: 0 };
    const redisBroker = operatorBrokerOnRedis({
      ...location,
      db: databaseOf(url),
      openSubscriber: () => clientOf(url),
    });
    const rabbit = amqp && onRabbit(amqp, { ...location, redisBroker });
    const broker = rabbit ?? redisBroker;
    const results = new RedisResultStore({ client: redis, openSubscriber, prefix: resultKeyPrefix });
    const shutdownsSubscribed = Promise.withResolvers<undefined>();
    const engine = new RunEngine({
      store: new RedisRunStore({ client: redis, prefix: resultKeyPrefix, addressOf: broker.addressOf }),
      results,
      cache: {
        store: new RedisCacheStore({ client: redis, prefix: resultKeyPrefix, namespaceUid: 'test' }),
        // There are no pods here, so a worker's name is used as its image.
        images: { wanted: () => [], possible: (_queue, worker) => (worker === undefined ? [] : [worker]) },
        hasValue: () => Promise.resolve(true),
      },
      broker: {
        ...broker,
        subscribeToShutdowns: (listener) => {
          const missed = (): void => {
            listener.missed();
            shutdownsSubscribed.resolve(undefined);
          };
          return broker.subscribeToShutdowns({ ...listener, missed, refused: (message) => console.warn(message) });
        },
      },
      clock: systemClock,
      log: { info: () => undefined, warn: (fields, message) => console.warn(message, fields) },
      newTag: randomUUID,
      capacityOf: () => 2,
      payloadLimits: payloadLimits ?? defaultPayloadLimits,
      isLeading: () => true,
    });
    await engine.open();
    return new CeleryWorkflows(engine, results, redis, {
      connection,
      queue,
      broker,
      valuesAbove,
      hasOwnResults,
      sentBy: amqp === undefined ? 'Store' : 'Outbox',
      shutdownsSubscribed: shutdownsSubscribed.promise,
      closeBroker: async () => {
        await rabbit?.close();
        client.disconnect();
      },
    });
  }

  /**
   * Uses the engine of `arpeggio run` instead. Redis then holds only the calls that the tasks record, and no worker
   * serves the queue `nobody`.
   */
  static overLocal(connection: TestConnection, { workers: { local } }: LocalCelery): CeleryWorkflows {
    const openSubscriber = (): Redis => clientOf(connection.results);
    const redis = openSubscriber();
    const db = databaseOf(connection.results);
    return new CeleryWorkflows(local.engine, local.results, redis, {
      connection,
      queue: 'celery',
      sentBy: 'Store',
      valuesAbove: undefined,
      hasOwnResults: undefined,
      broker: operatorBrokerOnRedis({ client: redis, db, prefix: '', openSubscriber, settleMs: 0 }),
      router: new LocalQueues([], ['nobody'], 'celery', () => true).router,
      shutdownsSubscribed: Promise.resolve(),
      closeBroker: () => Promise.resolve(),
    });
  }

  async run(spec: object): Promise<EndedWorkflow> {
    const { ended } = await this.start(spec);
    return ended;
  }

  /**
   * Runs a first Workflow, and resolves when the engine has subscribed to worker shutdowns. A task sent more than a
   * second before that may be held by a worker whose shutdown the engine missed, and the engine would then notice its
   * loss only after ten minutes.
   */
  async warmUp(spec: object): Promise<void> {
    const first = await this.start(spec);
    await first.endedWithin(SUBSCRIBE_TIMEOUT_MS);
    await withTimeout(
      SUBSCRIBE_TIMEOUT_MS,
      this.#options.shutdownsSubscribed,
      () => 'the engine does not hear which workers leave',
    );
  }

  /** Starts a Workflow. With the UID of an existing run, resumes that run. */
  async start(spec: object, uid: string = randomUUID()): Promise<RunningWorkflow> {
    const parsed = parseWorkflowSpec(spec);
    if (!parsed.ok) throw new Error(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('; '));
    return this.startPlan(planOf(normalise(parsed.value)), uid);
  }

  async startPlan(plan: Plan, uid: string = randomUUID()): Promise<RunningWorkflow> {
    await this.#broker.readDepths({ queues: [this.#queue], podUids: [] });
    const settings = { suspended: false, cancel: false, retryFailed: 0, run: { name: 'test', namespace: 'test', uid } };
    let checkDriver = (): void => undefined;
    const driver = await this.#engine.begin({
      uid,
      plan,
      digest: '',
      settings,
      router: this.#options.router ?? ((_task, queue) => this.#route(queue ?? this.#queue)),
      onChange: () => checkDriver(),
    });
    if (driver === undefined) throw new Error('the run is not in its Redis');
    const concluded = new Promise<void>((resolve, reject) => {
      checkDriver = () => {
        if (driver.stopped !== undefined) reject(new Error(`the run stopped: ${driver.stopped.message}`));
        if (driver.isConcluded) resolve();
      };
    });
    driver.release();
    const configure = (changed: Partial<RunSettings>): void => driver.configure({ ...settings, ...changed });
    const ended = concluded.then(() => this.#ended(driver));
    const describeTimeout = async (): Promise<string> =>
      `the Workflow has not ended: ${await describeAwaitedTasks(driver, { broker: this.#broker, results: this.#results })}`;
    return { driver, configure, ended, endedWithin: (ms) => withTimeout(ms, ended, describeTimeout) };
  }

  /** Does what the operator does when a pod's first worker has ended and the next one has registered. */
  requeueFromFirstWorker(podUid: string): Promise<number> {
    return this.#broker.retire(podUid, 'Died', 1);
  }

  /** The calls that tasks of `semantics.py` and `recording.py` recorded, in order. */
  async callsOf<Call>(run: string): Promise<readonly Call[]> {
    const texts = await this.redis.lrange(`test:calls:${run}`, 0, -1);
    return texts.map((text) => JSON.parse(text) as Call);
  }

  close(): void {
    this.#engine.close();
    void this.#options.closeBroker().then(() => this.redis.disconnect());
  }

  #route(queue: string) {
    return {
      queue,
      carriesErrbacks: true,
      isWatched: false,
      queriesWorkers: true,
      broker: 'arpeggio',
      sentBy: this.#options.sentBy,
      ...defined({ valuesAbove: this.#options.valuesAbove, hasOwnResults: this.#options.hasOwnResults }),
    };
  }

  async #ended(driver: RunDriver): Promise<EndedWorkflow> {
    const { run } = driver;
    const { plan, evaluation, state } = run.view;
    const resultId = rootIdOf(run.identity);
    const [meta] = await this.#results.read([resultId]);
    const stored = decodeResultMeta(meta ?? '');
    if (!stored.ok) throw new Error(`there is no result under ${resultId}`);
    await this.#engine.end(driver);
    return {
      state: evaluation.states[0] ?? '',
      result: stored.value.resultText,
      resultId,
      states: Array.from({ length: slotCount(plan, state.maps) }, (_, at) => evaluation.states[at] ?? ''),
      summary: summarise(run.identity, run.view, run.taskReports.bySlot),
      plan,
    };
  }
}

async function withTimeout<T>(
  ms: number,
  awaited: Promise<T>,
  describeTimeout: () => string | Promise<string>,
): Promise<T> {
  const late = Promise.withResolvers<'Late'>();
  const timer = setTimeout(() => late.resolve('Late'), ms);
  const first = await Promise.race([awaited, late.promise]).finally(() => clearTimeout(timer));
  if (first === 'Late') throw new Error(`after ${ms / 1000} s ${await describeTimeout()}`);
  return first;
}

function clientOf(url: string): Redis {
  return redisClient(url, databaseOf(url));
}
