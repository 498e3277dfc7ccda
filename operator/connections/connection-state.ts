// Types for the state of a connection (a Secret that names a broker and a result backend): opening, ready with its
// Redis clients, or failed with a reason. Controllers and jobs read these states from `ConnectionRegistry`.
import type { Redis } from 'ioredis';
import type { Connection } from '#core/connection/connection.ts';
import type { OpenBroker } from '#io/brokers/open.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import { RedisLocation } from '#core/connection/redis-location.ts';
import type { KeyLocation } from '#core/resources/task-queue/queue-claim.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';

/** Names a connection Secret. Connections never cross namespaces. */
export interface ConnectionRef {
  readonly namespace: string;
  /** The Secret's name. */
  readonly name: string;
}

/**
 * A working connection. Its clients do not reconnect after a break. Instead the state leaves `Ready`, and the next
 * `Ready` has a new `OpenConnection`.
 */
export interface OpenConnection extends OpenBroker {
  readonly ref: ConnectionRef;
  readonly settings: Connection;
  /** Version of the Secret. It differs whenever the Secret's content does. */
  readonly version: string;
  /** A hash of the Secret's data. It would let others test passwords: never log or store it. */
  readonly dataHash?: string | undefined;
  /** Whether the Secret has `ignoreScanDeniedAnnotation`. */
  readonly ignoresScanDenied?: boolean | undefined;
  /** Empty or absent if the operator may not read the namespace. */
  readonly namespaceUid?: string | undefined;
  /**
   * Client of the Redis that is the broker or, with RabbitMQ, stores the in-flight records. It is exposed only to be
   * monitored and closed: use `broker` for queue operations.
   */
  readonly brokerClient: Redis;
  /** The same client as `brokerClient` when both addresses are the same. */
  readonly results: Redis;
  /** Redis' `run_id`. Equal to `brokerRunId` exactly when broker and results are one server, whatever their databases. */
  readonly resultsRunId: string;
  /** With RabbitMQ, a digest of its full DNS name, port and virtual host, which is the same in all namespaces. */
  readonly virtualHost?: string | undefined;
  /** The namespace's claims on the Redis databases. Absent if no other namespace can use them. */
  readonly claims?: {
    readonly locations: readonly KeyLocation[];
    readonly report: () => Promise<void>;
    readonly end: () => Promise<void>;
  };
  /** Which queues overlap with the keys of other namespaces. Absent if queues are not Redis keys. */
  readonly queueClaims?: QueueClaims | undefined;
  /** Whether a Redis evicts keys, as of the last poll. Absent for stores that cannot evict. */
  readonly evictions?: { readonly warning: ConnectionFailure | undefined; poll(nowMs: number): Promise<void> };
}

/** The verdicts on a connection's queues, by their names in the broker. */
export interface QueueClaims {
  /** `ConnectionTaken` if the queue must not be used, or the warning `KeysOverlap`. */
  problemOf(name: string): ConnectionFailure | undefined;
  /** Whether the queue's status has a claim for its current name and location. */
  isAccepted(queue: TaskQueue): boolean;
  /** Brings `problemOf` up to date for these queues. Throws if Redis or the API server does not answer. */
  check(names: readonly string[]): Promise<void>;
  /** Judges all the connection's TaskQueues again. Resolves to whether a verdict has changed since the last call. */
  review(): Promise<boolean>;
}

/** Why a connection cannot be used: the reason for the Ready condition, and a human-readable message. */
export interface ConnectionFailure {
  readonly reason: TaskQueueReason;
  readonly message: string;
}

/** Describes a server of a connection that currently refuses writes. */
export interface WritesRefusal {
  readonly failure: ConnectionFailure;
  /** True when this is the server that holds runs and results. */
  readonly isHome: boolean;
  /** True when the only problem is a full Redis. Workers can then still start, claim messages and acknowledge them. */
  readonly isFull?: boolean;
  /** True when every full Redis has some of its memory reserve left, so results are stored and runs continue. */
  readonly hasReserve?: boolean;
  /**
   * True when only `broker.findFailure` reports the refusal. The broker may also be unreachable; it reconnects by
   * itself.
   */
  readonly isReportedByBroker?: true;
}

/**
 * The lifecycle of a connection:
 *
 * - `Opening` → `Ready` or `Failed`
 * - `Ready` → `Opening`, when the connection breaks or its Secret changes
 * - `Failed` → `Ready`, when an automatic retry succeeds
 *
 * `Opening` lasts seconds at most and does not show whether anything is wrong, so conditions stay as they are. A
 * connection whose server refuses writes, or whose broker reports a failure, stays `Ready` with a `refusal`, because
 * work that needs no writes continues. A connection whose Redis evicts keys has a `warning`.
 */
export type ConnectionState =
  | { readonly state: 'Opening' }
  | {
      readonly state: 'Ready';
      readonly connection: OpenConnection;
      readonly refusal?: WritesRefusal;
      readonly warning?: ConnectionFailure;
    }
  | { readonly state: 'Failed'; readonly failure: ConnectionFailure };

export function connectionKeyOf({ namespace, name }: ConnectionRef): string {
  return `${namespace}/${name}`;
}

/**
 * Where a connection has its queues, its in-flight records or its results. Queues in RabbitMQ share a server with
 * neither of the others, and their records are with the results.
 */
export function locationOf(connection: OpenConnection, part: 'queues' | 'records' | 'results'): RedisLocation {
  const { settings, brokerRunId, resultsRunId } = connection;
  return part === 'results' || (part === 'records' && settings.amqp !== undefined)
    ? new RedisLocation(resultsRunId, settings.operatorResults.db)
    : new RedisLocation(brokerRunId, settings.operatorBroker.db);
}

/** Returns a key that is equal for connections whose results are in the same server, database and prefix. */
export function resultsLocationOf({ resultsRunId, results, settings }: OpenConnection): string {
  return JSON.stringify([resultsRunId, results.options.db, settings.resultKeyPrefix]);
}

/** What is wrong with a connection, whether or not it is open. */
export function failureOf(state: ConnectionState | undefined): ConnectionFailure | undefined {
  if (state?.state === 'Failed') return state.failure;
  return state?.state === 'Ready' ? state.refusal?.failure : undefined;
}

/** Why a queue must not be read or written: its key belongs to another namespace. */
export function queueRefusalOf({ queueClaims }: OpenConnection, queueName: string): ConnectionFailure | undefined {
  const problem = queueClaims?.problemOf(queueName);
  return problem?.reason === 'ConnectionTaken' ? problem : undefined;
}

/** The state of a connection for a user of these queues, to whom it has failed if one of them is refused. */
export function stateForQueues(state: ConnectionState, queueNames: readonly string[]): ConnectionState {
  if (state.state !== 'Ready') return state;
  const [failure] = queueNames.flatMap((name) => queueRefusalOf(state.connection, name) ?? []);
  return failure === undefined ? state : { state: 'Failed', failure };
}

/**
 * Whether workers can start on a connection and be cordoned. True for a full Redis and for an alarm of RabbitMQ too,
 * because these servers need workers to empty their queues.
 */
export function isOpenToWorkers(state: ConnectionState | undefined): boolean {
  return keepsLeases(state) || (state?.state === 'Ready' && state.refusal?.isFull === true);
}

/** Whether nothing keeps workers from renewing their leases. An alarm of RabbitMQ does not, since they are in Redis. */
export function keepsLeases(state: ConnectionState | undefined): boolean {
  if (state?.state !== 'Ready') return false;
  const { refusal } = state;
  if (refusal === undefined) return true;
  return refusal.isReportedByBroker === true && refusal.failure.reason === 'WritesRefused';
}

/** Whether a Redis of the connection is full, and runs can still use its reserve. */
export function hasReserve(state: ConnectionState): boolean {
  return state.state === 'Ready' && state.refusal?.hasReserve === true;
}
