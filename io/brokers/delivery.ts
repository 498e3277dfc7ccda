import type { Suspicion } from '#core/celery/headers/suspicion.ts';

/**
 * A message that a worker has claimed from a queue, with the delivery tag by which the worker acknowledges or requeues
 * it.
 */
export interface Delivery {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** Set if the message was withdrawn but could not be found in its queue at that time. The worker must not run it. */
  readonly isWithdrawn?: boolean;
  /** Set if the message came from a per-key queue. With RabbitMQ, it then exists only in Redis. */
  readonly isLined?: boolean;
  /** Names the per-key queue that the message came from. Equal for messages with the same key. */
  readonly line?: string;
  /** Set if the task may have killed a worker that also ran other tasks. */
  readonly suspicion?: Suspicion;
}
