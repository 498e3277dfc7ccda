import type { MessagesKeptReason } from './reasons.ts';

/** What a broker tells its administrators about a queue. */
export interface QueueFacts {
  /** Set if the queue's settings drop waiting messages. */
  readonly loss: QueueLoss | undefined;
  /** Messages that any worker has taken and not acknowledged. */
  readonly unacknowledged: number | undefined;
}

export interface QueueLoss {
  readonly reason: MessagesKeptReason;
  /** Continues a sentence that begins with the queue's name: what is dropped, by which setting, and the way out. */
  readonly says: string;
}
