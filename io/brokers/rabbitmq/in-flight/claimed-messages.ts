// Tracks the messages that one worker has claimed from RabbitMQ. When the worker finishes with one, this acknowledges
// it to RabbitMQ and records in Redis how long a redelivered copy must be dropped.
import { ChurnMap } from '#core/base/churn-map.ts';
import { processTimers } from '../../../process-timers.ts';
import type { Publication, Settlement } from '../../broker.ts';
import { attemptKey, endsWithResult } from '../../message-text.ts';
import type { AmqpDelivery, AmqpFeed, AmqpTransport } from '../amqp/amqp-transport.ts';
import { callOf, type Call } from './call-identity.ts';
import {
  InFlightRecorder,
  overSeconds,
  repeatsRecentCall,
  type InFlightRecorderOptions,
  type TaggedMessage,
} from './in-flight-recorder.ts';
import { RecentAcks } from './recent-acks.ts';

export interface ClaimedMessage extends TaggedMessage {
  /** Absent if the message was requeued through Redis, so that RabbitMQ no longer had it. */
  readonly delivery?: AmqpDelivery;
  readonly atMs: number;
  /** Set if it comes from a per-key queue, whether or not it may be a copy. */
  readonly isParked?: boolean;
}

export interface ClaimedMessagesOptions extends InFlightRecorderOptions {
  readonly transport: Pick<AmqpTransport, 'feed'>;
  readonly queues: readonly string[];
}

/** The messages that belong to this worker, or will once Redis has recorded them. */
export class ClaimedMessages {
  readonly recorder: InFlightRecorder;
  readonly feed: AmqpFeed;
  readonly byTag: ChurnMap<string, ClaimedMessage> = new ChurnMap();
  /**
   * Messages from per-key queues that their tasks have requeued. They stay in Redis, or a parker would drop them as
   * copies.
   */
  readonly requeuedInRedis: WeakSet<Publication> = new WeakSet();
  readonly #recent = new RecentAcks();

  constructor(options: ClaimedMessagesOptions) {
    this.recorder = new InFlightRecorder(options);
    this.feed = options.transport.feed(
      options.queues,
      () => void this.recordEnded(this.#recent.takeAll(), overSeconds.unheard).catch(() => undefined),
      (delivery) => repeatsRecentCall(options, delivery).catch(() => false),
    );
  }

  add(message: Omit<ClaimedMessage, 'atMs' | keyof Call>): ClaimedMessage {
    const taken = { ...message, ...callOf(message.text, message.tag), atMs: processTimers.nowMs() };
    this.byTag.set(message.tag, taken);
    return taken;
  }

  find(tag: string | undefined): readonly ClaimedMessage[] {
    const taken = this.byTag.get(tag ?? '');
    return taken === undefined ? [] : [taken];
  }

  /** Returns the message with this tag if its task publishes it again. The next worker must not drop that as a copy. */
  findRequeued(tag: string | undefined, publications: readonly Publication[]): readonly ClaimedMessage[] {
    return this.find(tag).filter((claimed) => {
      const attempt = attemptKey(claimed.text);
      const same = publications.filter(({ text }) => attemptKey(text) === attempt);
      for (const each of same)
        if (claimed.isParked === true && each.queue === claimed.queue) this.requeuedInRedis.add(each);
      return same.length > 0;
    });
  }

  /**
   * Acknowledges messages that have left the in-flight record. `over` has those whose tasks have ended. The others were
   * passed on.
   */
  release(done: readonly ClaimedMessage[], over?: ReadonlySet<ClaimedMessage>): void {
    const finished = done.map((each) => {
      const { tag, call, queue } = each;
      this.byTag.delete(tag);
      if (over?.has(each) !== true) return { tag, call, queue, overSeconds: overSeconds.notOver };
      this.#recent.add(each);
      const hasNoCopy = each.isLined === true || this.isAtRabbit(each);
      return { tag, call, queue, overSeconds: hasNoCopy ? overSeconds.usual : overSeconds.unheard };
    });
    this.ackOrRequeue(done, 'Done');
    // If this fails, the call still has no holder, since its tag is gone.
    this.recorder.finish(finished).catch(() => undefined);
  }

  /** Like `release` for ended tasks, but the caller updates Redis. */
  acknowledgeEnded(ended: readonly ClaimedMessage[]): void {
    for (const each of ended) {
      this.byTag.delete(each.tag);
      this.#recent.add(each);
    }
    this.ackOrRequeue(ended, 'Done');
  }

  /** Records that the tasks of these messages have ended, and for how long their copies are dropped. */
  recordEnded(messages: readonly Pick<ClaimedMessage, 'tag' | 'call' | 'queue'>[], seconds: number): Promise<void> {
    return this.recorder.finish(messages.map((each) => ({ ...each, overSeconds: seconds })));
  }

  /**
   * Records a long-lived end for the calls whose copies no result would stop. Plain tasks without results get one only
   * if they were redelivered, since a record for each of them would fill Redis.
   */
  async recordEndsWithoutProof(batch: readonly Settlement[]): Promise<void> {
    const over = batch.flatMap(({ isRetry = false, endsWithoutProof = false, tag, publications }) => {
      if (!(isRetry || endsWithoutProof) || this.findRequeued(tag, publications).length > 0) return [];
      return this.find(tag).filter(({ isAgain, text }) => isRetry || isAgain || !endsWithResult(text));
    });
    // A failure must not repeat the settlement, which would publish its messages again.
    await this.recordEnded(over, overSeconds.unproven).catch(() => undefined);
  }

  /** See `RabbitConsumer.findLost`. */
  async findLost(tags: readonly string[]): Promise<readonly string[]> {
    const candidates = tags.flatMap((tag) => this.find(tag));
    const restored = new Set(await this.recorder.restore(candidates));
    this.release(candidates.filter((each) => !restored.has(each)));
    // Redis may have restored a message whose task has ended meanwhile. Nobody else would ever remove it.
    const ended = [...restored].filter(({ tag }) => !this.byTag.has(tag));
    const leaving = ended.map((each) => ({ ...each, overSeconds: overSeconds.notOver, leavesBook: true }));
    await this.recorder.finish(leaving).catch(() => undefined);
    return tags.filter((tag) => !this.byTag.has(tag));
  }

  isAtRabbit({ delivery }: ClaimedMessage): boolean {
    return delivery !== undefined && this.feed.has(delivery);
  }

  /** `Done` acknowledges these messages, and `Back` requeues them in RabbitMQ. A second call has no effect. */
  ackOrRequeue(messages: readonly ClaimedMessage[], how: 'Done' | 'Back'): void {
    const deliveries = messages.flatMap(({ delivery }) => delivery ?? []);
    if (deliveries.length > 0) this.feed.release(deliveries, how);
  }

  /** Resolves when RabbitMQ has received all acknowledgements, so that none of them is in doubt. */
  close(): Promise<void> {
    this.#recent.takeAll();
    return this.feed.close();
  }
}
