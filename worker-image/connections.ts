// Opens the worker's connections to the broker, the results Redis and the store for large values, and builds the
// clients that the worker's runtime gets as dependencies.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { LogicalClock } from '#core/celery/control/logical-clock.ts';
import { formatRedisServer } from '#core/connection/redis-address.ts';
import { RedisLocation } from '#core/connection/redis-location.ts';
import type { ServerSuspect } from '#core/pools/server-checks.ts';
import { AttemptEventWriter, type AttemptEventWrite } from '#io/attempts/attempt-event-writer.ts';
import type { Consumer } from '#io/brokers/broker.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { reportHealth } from '#io/brokers/ejection/pod-health.ts';
import { FailedCalls } from '#io/brokers/failing-releases/failed-calls.ts';
import { DeathCauses } from '#io/brokers/redis/in-flight/death-causes.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { RedisLease } from '#io/brokers/redis/redis-lease.ts';
import { openConsumer, type WorkerBroker } from '#io/brokers/open-consumer.ts';
import type { ResultsLocation } from '#io/brokers/redis/redis-settlements.ts';
import { queryTaskLocation } from '#io/brokers/redis/unknown-tasks.ts';
import type { QueryTaskLocation } from '#io/brokers/task-locations.ts';
import { isCredentialError } from '#io/credential-rotation.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { ClusterClock } from '#io/redis/cluster-clock.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { RedisChordCounter } from '#io/results/redis/redis-chord-counter.ts';
import { RESULT_EXPIRES_SECONDS, RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import type { JoinCounter } from '#io/values/join-counter.ts';
import { openValueStore } from '#io/values/open-value-store.ts';
import { RedisStepClaims } from '#io/worker-driven-runs/redis/redis-step-claims.ts';
import { RedisJoinCounter } from '#io/values/redis/redis-join-counter.ts';
import type { ValueStore } from '#io/values/value-store.ts';
import type { Config } from './config.ts';
import { amqpCredentialReloader, redisCredentialReloader } from './mounted-connection.ts';
import { tryUntilStored } from './runtime/try-until-stored.ts';
import type { EjectionPorts, FailedCallPorts, PublishEvents, WorkerLog } from './runtime/worker-ports.ts';

/** Everything in a worker that uses a server, except the lease, which has its own thread and its own connection. */
export interface Connections {
  readonly broker: RedisBroker;
  readonly consumer: Consumer;
  /** The lease for the time in which the task modules load, before its thread starts. */
  readonly loadingLease: RedisLease;
  readonly findLost: WorkerBroker['findLost'];
  readonly results: RedisResultStore;
  readonly values: ValueStore | undefined;
  readonly joins: JoinCounter;
  readonly chords: RedisChordCounter;
  readonly claims: RedisStepClaims;
  readonly locateTask: QueryTaskLocation;
  readonly logicalClock: LogicalClock;
  readonly publishEvents: PublishEvents;
  readonly writeAttemptEvents: (write: AttemptEventWrite) => Promise<void>;
  readonly clockOffsetMs: () => number;
  readonly readCause: DeathCauses['read'];
  readonly recordServerDeath: (suspect: ServerSuspect) => Promise<string>;
  readonly ejection: EjectionPorts | undefined;
  readonly failingRelease: FailedCallPorts | undefined;
  readonly keptLogs: TaskLogStore;
  /** Registers a callback for when a Redis keeps rejecting this worker's credentials. */
  readonly whenLockedOut: (onLockedOut: (error: string) => void) => void;
  close(): Promise<void>;
}

/**
 * Connects to Redis and begins a new incarnation of the pod. Messages that earlier incarnations had claimed are
 * requeued. Resolves only when Redis is reachable.
 */
export async function openConnections(config: Config, log: WorkerLog): Promise<Connections> {
  const { connection, queues, synchronousQueues, podUid, podName } = config;
  const { amqp, ca, keyPrefix: prefix, resultKeyPrefix: resultPrefix, priorityLists } = connection;
  const open = openRedisFor.bind(undefined, config, log);
  const client = open('broker', 'worker');
  const resultsClient = open('results', 'results');
  const openSubscriber = (): Redis => open('results', 'hear');
  const openBlocking = (): Redis => open('broker', 'wake');
  const results = new RedisResultStore({ client: resultsClient, openSubscriber, prefix: resultPrefix });
  const logicalClock = new LogicalClock();
  const { db } = connection.broker;
  const consumerOptions = { db, prefix, priorityLists, queues, podUid, results: resultsLocationOf(config, results) };
  const readAgain = amqpCredentialReloader(config.connectionFolder, amqp);
  const onError = (error: string): void => log.warn({ error }, 'RabbitMQ is not reachable');
  const publisherOptions = { amqp, ca, name: `arpeggio-worker:${podName}`, resultPrefix, readAgain, onError };
  const withRetries = <T>(call: () => Promise<T>): Promise<T> =>
    tryUntilStored({ log, after: systemClock.after }, call);
  const opened = await withRetries(() =>
    openConsumer({ client, openBlocking, logicalClock, synchronousQueues, ...consumerOptions, ...publisherOptions }),
  );
  const { consumer, findLost, publishEvents } = opened;
  const broker = new RedisBroker({ client, prefix, priorityLists });
  const causes = new DeathCauses(client, new BrokerKeys(prefix));
  await withRetries(() => causes.began(consumer.incarnation, Date.now()));
  const restored = await withRetries(() => broker.requeueFromDeadWorkers(podUid));
  log.info({ incarnation: consumer.incarnation, restored }, 'the worker is connected');
  const values = openValues(config, resultsClient, log);
  return {
    broker,
    consumer,
    loadingLease: new RedisLease(client, prefix, consumer.incarnation),
    findLost,
    results,
    values: values?.store,
    joins: new RedisJoinCounter(resultsClient, resultPrefix),
    chords: new RedisChordCounter(resultsClient, resultPrefix),
    claims: new RedisStepClaims(resultsClient, resultPrefix),
    locateTask: (report) => queryTaskLocation(client, prefix, { ...report, podUid }),
    logicalClock,
    publishEvents,
    writeAttemptEvents: (write) => new AttemptEventWriter(resultsClient, resultPrefix).write(write),
    clockOffsetMs: await trackClockOffset(client, prefix),
    readCause: (incarnation) => causes.read(incarnation),
    recordServerDeath: (suspect) => causes.recordServerDeath(podUid, suspect),
    ...poolPortsOf(config, client, consumer),
    keptLogs: new TaskLogStore(resultsClient, resultPrefix, config.namespace),
    whenLockedOut: (onLockedOut) => [client, resultsClient].forEach((each) => whenLockedOut(each, onLockedOut)),
    close: async () => {
      values?.close();
      await opened.close();
      for (const each of [client, resultsClient]) each.disconnect();
    },
  };
}

/** Measures before the first task, and then for as long as the worker is connected. */
async function trackClockOffset(client: Redis, prefix: string): Promise<() => number> {
  const clock = new ClusterClock(client, prefix);
  await clock.measureIfDue();
  const timer = setInterval(() => void clock.measureIfDue(), 2_000).unref();
  client.once('end', () => clearInterval(timer));
  return () => clock.offsetMs();
}

function poolPortsOf(
  config: Config,
  client: Redis,
  { incarnation }: Consumer,
): Pick<Connections, 'ejection' | 'failingRelease'> {
  const { ejection, connection, namespace, pool, podUid: pod } = config;
  const worker = {
    prefix: connection.keyPrefix,
    pool: `${namespace}:${pool}`,
    pod,
    incarnation,
    pausesForVerdict: ejection?.pausesForVerdict,
  };
  const failedCalls = new FailedCalls(client, worker.prefix, worker.pool);
  return {
    ejection: ejection && { ...ejection, reportHealth: (report) => reportHealth(client, worker, report) },
    failingRelease: namespace === '' ? undefined : { failedCalls, podUid: pod },
  };
}

function openValues(config: Config, redis: Redis, log: WorkerLog): ReturnType<typeof openValueStore> {
  const { connection, identity, valuesPath: mountPath, valuesAccount: accountNow } = config;
  const warn = (error: string): void =>
    log.warn({ error }, 'unused large values could not be deleted from the value store; trying again');
  return openValueStore({ connection, mountPath, accountNow, identity, redis, after: systemClock.after, warn });
}

type RedisRole = 'broker' | 'results';

function openRedisFor(
  { connection, connectionFolder, podName }: Config,
  log: WorkerLog,
  role: RedisRole,
  purpose: string,
): Redis {
  const { [role]: address, ca } = connection;
  const onError = (error: string): void =>
    log.warn({ server: formatRedisServer(address), error }, 'Redis is not reachable');
  const readAgain = redisCredentialReloader(connectionFolder, role, address);
  return openRedis({ address, ca, name: `arpeggio-${purpose}:${podName}`, onError, readAgain });
}

/**
 * Where results are stored. If broker and results share one server and one account, a single Redis script can store a
 * result and acknowledge its message. Otherwise results go through `store`.
 */
function resultsLocationOf({ connection }: Config, store: RedisResultStore): ResultsLocation {
  const { broker, results, resultKeyPrefix: prefix } = connection;
  if (!RedisLocation.ofAddress(broker).sharesServerWith(RedisLocation.ofAddress(results))) return { store };
  return { db: results.db, prefix, expiresSeconds: RESULT_EXPIRES_SECONDS, store };
}

/**
 * Calls `onLockedOut` when Redis has rejected a client's credentials for `limits.lockedOutMs`, so that a draining
 * worker can exit. The kubelet no longer updates the Secret of a terminating pod, so such a worker may never learn a
 * new password.
 */
function whenLockedOut(client: Redis, onLockedOut: (error: string) => void): void {
  let sinceMs: number | undefined;
  client.on('ready', () => {
    sinceMs = undefined;
  });
  client.on('error', (error: Error) => {
    if (!isCredentialError(error)) return;
    sinceMs ??= performance.now();
    if (performance.now() - sinceMs >= limits.lockedOutMs) onLockedOut(error.message);
  });
}
