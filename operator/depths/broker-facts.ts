import type { QueueFacts } from '#core/resources/queue-facts.ts';

/** The last answer of a broker that has `readQueueFacts`. Queues are named as on the wire. */
export type BrokerFacts =
  | {
      readonly queues: ReadonlyMap<string, QueueFacts>;
      /** How many messages of each queue are with workers that Redis has no record of. */
      readonly elsewhere: ReadonlyMap<string, number>;
    }
  | { readonly unavailable: string };
