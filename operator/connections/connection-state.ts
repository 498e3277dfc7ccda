import type { Redis } from 'ioredis';
import type { Connection } from '#core/connection/connection.ts';
import type { OpenBroker } from '#io/brokers/open.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';

/** Names a connection Secret. Connections never cross namespaces. */
export interface ConnectionRef {
  readonly namespace: string;
  /** The Secret's name. */
  readonly name: string;
}

/**
 * A connection that works. Its clients do not reconnect after a break. Instead the state leaves `Ready`, and the next
 * `Ready` has a new `OpenConnection`.
 */
export interface OpenConnection extends OpenBroker {
  readonly ref: ConnectionRef;
  readonly settings: Connection;
  /** Version of the Secret. It differs whenever the Secret's content does. */
  readonly version: string;
  /** Whether the Secret has `ignoreScanDeniedAnnotation`. */
  readonly ignoresScanDenied?: boolean | undefined;
  /** Empty or absent if the operator may not read the namespace. */
  readonly namespaceUid?: string | undefined;
  /** The Redis that is the broker, or keeps its books. It is here to be watched and closed: ask `broker` about queues. */
  readonly brokerClient: Redis;
  /** The same client as `brokerClient` when both addresses are the same. */
  readonly results: Redis;
  /** Redis' `run_id`. Equal to `brokerRunId` exactly when broker and results are one server, whatever their databases. */
  readonly resultsRunId: string;
  /** The claims on the databases. Absent if nobody else can use them. */
  readonly claims?: { readonly report: () => Promise<void>; readonly end: () => Promise<void> };
  /** Whether a Redis deletes keys, as of the last `look`. Absent if the stores cannot. */
  readonly evictions?: { readonly warning: ConnectionFailure | undefined; look(nowMs: number): Promise<void> };
}

/** Why a connection cannot be used: a reason of the condition Ready, and a sentence for a person. */
export interface ConnectionFailure {
  readonly reason: TaskQueueReason;
  readonly message: string;
}

/** A server of a connection takes no writes at present. */
export interface WritesRefusal {
  readonly failure: ConnectionFailure;
  /** True when this is the server that holds runs and results. */
  readonly isHome: boolean;
  /** True when the only trouble is a full Redis. Workers then start, take messages and acknowledge them. */
  readonly isFull?: boolean;
  /** True when each full Redis has reserve left, so that results are stored and runs go on. */
  readonly hasReserve?: boolean;
  /** True when only `broker.findFailure` reports it. That server may also be away. The broker reconnects by itself. */
  readonly isReportedByBroker?: true;
}

/**
 * The life of a connection.
 *
 *   Opening ──▶ Ready ──broken, or the Secret changed──▶ Opening
 *      └──▶ Failed ──tried again by itself──▶ Ready
 *
 * `Opening` lasts seconds at most and does not show whether anything is wrong, so conditions stay as they are. A
 * connection whose server takes no writes stays `Ready`, because work that needs none goes on, and has a `refusal`. So
 * does one whose broker reports a failure. One whose Redis evicts keys has a `warning`.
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

/** The same for connections whose results are in one server, database and prefix. */
export function resultsPlaceOf({ resultsRunId, results, settings }: OpenConnection): string {
  return JSON.stringify([resultsRunId, results.options.db, settings.resultKeyPrefix]);
}

/** What is wrong with a connection, whether or not it is open. */
export function failureOf(state: ConnectionState | undefined): ConnectionFailure | undefined {
  if (state?.state === 'Failed') return state.failure;
  return state?.state === 'Ready' ? state.refusal?.failure : undefined;
}

/** Whether workers can start on a connection, and be told to rest. A full Redis needs them in order to drain. */
export function isOpenToWorkers(state: ConnectionState | undefined): boolean {
  return state?.state === 'Ready' && (state.refusal === undefined || state.refusal.isFull === true);
}

/** Whether a Redis of the connection is full, and runs can still use its reserve. */
export function hasReserve(state: ConnectionState): boolean {
  return state.state === 'Ready' && state.refusal?.hasReserve === true;
}
