// Wires a `RunEngine`, which drives Workflow runs, to the Redis run store, result store, cache and broker of one open
// connection. `EngineRegistry` calls this in production.
import { randomUUID } from 'node:crypto';
import { defined } from '#core/base/defined.ts';
import type { Log } from '#core/base/log.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { Tracing } from '#core/reports/telemetry/trace.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { QueueAddress } from '#io/brokers/operator-broker.ts';
import { systemClock } from '#io/system-clock.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import type { ConnectionRef, OpenConnection } from '../../connections/connection-state.ts';
import type { RevokedIds } from '../client-ids/revoked-ids.ts';
import { RunEngine } from '../run-engine.ts';
import type { Route } from '../ports/route.ts';
import type { Fencing, RunLog, RunPorts, TaskImages, TaskReleases } from '../ports/run-ports.ts';
import type { RunsMemory } from '../memory/runs-memory.ts';
import { cacheOnRedis, type CacheConfig } from './cache-on-redis.ts';
import { resultsOnRedis } from './results-on-redis.ts';
import { runOwnerOf } from './retention-on-redis.ts';

export interface EngineOnRedisOptions extends Pick<RunPorts, 'apiServerNowMs'> {
  readonly log: Log;
  readonly isLeading: () => boolean;
  /** Default: the operator is never cut off from the API server. */
  readonly fencingOn?: (connection: OpenConnection) => Fencing;
  /**
   * Finds an open connection; undefined while it is not open. Default: a run reaches only the queues of its own
   * connection.
   */
  readonly connectionOf?: (ref: ConnectionRef) => OpenConnection | undefined;
  /** The capacity of a queue: how many tasks its live workers can run at once. Undefined while no worker is known. */
  readonly capacityOf: (connection: OpenConnection, queue: string) => number | undefined;
  /** Whether tasks of a queue may be in another one, because a TaskQueue has moved. Default: never. */
  readonly isMoving?: (ref: ConnectionRef, queue: string) => boolean;
  readonly payloadLimits: PayloadLimits;
  /** Default: the default size limits, and no cloud identity for object stores. */
  readonly cacheConfig?: CacheConfig | undefined;
  /** Default: no task has an image. */
  readonly imagesIn?: (namespace: string) => TaskImages;
  readonly releasesIn?: (namespace: string) => TaskReleases;
  /** Limits the memory that runs use in this operator. Default: unlimited. */
  readonly memory?: RunsMemory | undefined;
  readonly onExpired?: (namespace: string, route: Route) => void;
  /** Default: no metrics are recorded. */
  readonly telemetry?: Telemetry | undefined;
  /** Default: no traces are recorded. */
  readonly tracing?: Tracing | undefined;
}

/**
 * Creates the engine of a connection. Runs and results are in one Redis; messages may be in the same Redis or on
 * another server.
 */
export function engineOnRedis(
  connection: OpenConnection,
  options: EngineOnRedisOptions,
  revoked?: RevokedIds,
): RunEngine {
  const { log, isLeading, capacityOf, payloadLimits, memory, telemetry, tracing, apiServerNowMs } = options;
  const { broker, results, settings } = connection;
  return new RunEngine({
    store: new RedisRunStore({
      client: results,
      prefix: settings.resultKeyPrefix,
      owner: runOwnerOf(connection),
      addressOf: addressesFrom(connection, options),
    }),
    results: resultsOnRedis(connection),
    cache: {
      ...cacheOnRedis(connection, options.cacheConfig),
      images: options.imagesIn?.(connection.ref.namespace),
      releases: options.releasesIn?.(connection.ref.namespace),
    },
    broker: {
      ...broker,
      // A task that is moved must not be taken for lost, or it would run twice.
      find: async (queue, ids) => (options.isMoving?.(connection.ref, queue) === true ? ids : broker.find(queue, ids)),
      subscribeToShutdowns: (listener) =>
        broker.subscribeToShutdowns({ ...listener, refused: (message) => log.warn({ ...connection.ref }, message) }),
    },
    clock: systemClock,
    log: logOf(connection, log),
    newTag: randomUUID,
    onExpired: (route) => options.onExpired?.(connection.ref.namespace, route),
    isLeading,
    capacityOf: (queue) => capacityOf(connection, queue),
    payloadLimits: settings.values === undefined ? payloadLimits : { ...payloadLimits, byReference: 'ForTasks' },
    ...defined({ memory, telemetry, tracing, revoked, apiServerNowMs, fencing: options.fencingOn?.(connection) }),
  });
}

/**
 * Resolves the queues to which the run store pushes messages directly. Some belong to other connections that use the
 * same server.
 */
function addressesFrom(
  home: OpenConnection,
  { connectionOf }: Pick<EngineOnRedisOptions, 'connectionOf'>,
): (destination: Destination) => QueueAddress {
  return (destination) => {
    const { namespace, name } = home.ref;
    const isOwn = destination.broker === name;
    const connection = isOwn ? home : connectionOf?.({ namespace, name: destination.broker });
    if (connection === undefined)
      throw new RunStoreUnavailable(`connection ${destination.broker} is not open any more`);
    return connection.broker.addressOf(destination);
  };
}

/** Adds the connection's namespace and name to each line of the log. */
function logOf({ ref }: OpenConnection, log: Log): RunLog {
  return {
    info: (fields, message) => log.info({ ...ref, ...fields }, message),
    warn: (fields, message) => log.warn({ ...ref, ...fields }, message),
  };
}
