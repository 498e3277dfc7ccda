import type { MessagesKeptReason } from '../reasons.ts';

/** What a broker's management API reports about a queue, beyond its length. */
export interface QueueFacts {
  /** Set if the queue's settings drop waiting messages. */
  readonly loss: QueueLoss | undefined;
  /** Messages that any worker has taken and not acknowledged. */
  readonly unacknowledged: number | undefined;
}

export interface QueueLoss {
  readonly reason: MessagesKeptReason;
  /** The rest of a sentence that begins with the queue's name: what is dropped, by which setting, and how to fix it. */
  readonly says: string;
}
