// The messages between the worker's main thread and the thread that renews its lease (`lease-thread.ts`).
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import type { RedisAddress } from '#core/connection/redis-address.ts';
import type { StartupReport } from '#core/tasks/execution/startup-report.ts';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import type { DownServer } from '#core/pools/server-checks.ts';
import type { HeartbeatData } from './heartbeat-sender.ts';

/** The `workerData` of the lease thread. */
export interface LeaseThreadData {
  readonly address: RedisAddress;
  readonly results: RedisAddress;
  /** The RabbitMQ that carries messages and events. Undefined when the Redis is the broker. */
  readonly amqp: AmqpAddress | undefined;
  readonly ca: string | undefined;
  readonly connectionFolder?: string | undefined;
  readonly prefix: string;
  readonly incarnation: string;
  readonly pool: string;
  readonly slots: number;
  readonly queues: readonly string[];
  readonly heart: HeartbeatData;
  readonly gpu?: GpuReport | undefined;
  readonly downServer?: DownServer | undefined;
}

export type ToLeaseThread =
  /** Delivery tags that the worker has claimed, and those that it has released since. */
  | { readonly kind: 'Held'; readonly took: readonly string[]; readonly released: readonly string[] }
  /** The current capacity: how many tasks may run at present. Undefined means the worker's full concurrency. */
  | { readonly kind: 'Room'; readonly capacity: number | undefined; readonly isolatesSuspect: boolean }
  | { readonly kind: 'BatchSizes'; readonly sizes: Readonly<Record<string, number>> | undefined }
  | { readonly kind: 'Startup'; readonly report: StartupReport }
  | { readonly kind: 'Gpu'; readonly report: GpuReport }
  | { readonly kind: 'Server'; readonly down: DownServer | undefined }
  /** Redis has just refused a write that the worker repeats. */
  | { readonly kind: 'Refusal'; readonly reply: string }
  /** The worker is ready for remote control from now on, so heartbeats begin. */
  | { readonly kind: 'Online' }
  /** Send an extra heartbeat. */
  | { readonly kind: 'Beat' }
  | { readonly kind: 'End' };

export type FromLeaseThread =
  /** The thread has tried the first renewal. From now on it renews all claimed messages. */
  | { readonly kind: 'Begun' }
  | { readonly kind: 'Gone'; readonly tags: readonly string[] }
  | { readonly kind: 'Trouble'; readonly message: string };
