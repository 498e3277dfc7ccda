import type { Suspicion } from '#core/celery/suspicion.ts';

/** A message that a worker has claimed, with the tag by which it is released. */
export interface Delivery {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** The message was withdrawn although it could not be found in its queue. The worker must not run it. */
  readonly isWithdrawn?: boolean;
  /** The message has waited by key. With RabbitMQ, only Redis has it. */
  readonly isLined?: boolean;
  /** The line in which it has waited: equal for messages of one key. */
  readonly line?: string;
  /** Set if the task may have killed a worker that also ran other tasks. */
  readonly suspicion?: Suspicion;
}
