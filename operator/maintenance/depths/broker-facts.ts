import type { QueueFacts } from '#core/resources/task-queue/queue-facts.ts';

/**
 * The latest queue statistics from a broker that implements `readQueueFacts` (RabbitMQ), or why they are unavailable.
 * Queues are keyed by their names on the wire.
 */
export type BrokerFacts =
  | {
      readonly queues: ReadonlyMap<string, QueueFacts>;
      /** For each queue, how many messages are held by workers that Redis has no record of. */
      readonly elsewhere: ReadonlyMap<string, number>;
    }
  | { readonly unavailable: string };
