// The in-memory copy of a run's transactional outbox: messages that are recorded in Redis with the run's state, and
// still have to be published to a broker on another server. `OutboxSender` publishes them.
import { limits } from '#core/base/limits.ts';
import { markRequeued } from '#core/celery/headers/redelivery.ts';
import { messageStepId } from '#io/brokers/message-text.ts';
import { decodeOutboxEntry, type OutboxEntry } from '#io/brokers/outbox-entry.ts';

/**
 * How far a message has got:
 * - `Waiting`: not sent yet.
 * - `Leaving`: being sent.
 * - `Unknown`: somebody may have tried to send it, with an unknown outcome.
 * - `Sent`: the broker has it, and the store has yet to remove it.
 */
type Progress = 'Waiting' | 'Unknown' | 'Leaving' | 'Sent';

/** One message that the run's store could not send itself. */
export interface OutboxMessage {
  /** The entry's text in the store. */
  readonly text: string;
  readonly entry: OutboxEntry;
  /** The id by which the engine knows the message. */
  readonly id: string;
  progress: Progress;
  /** It must not be sent, because its state slot ends without it. */
  isWithheld: boolean;
  /** It was to be withheld while it was being sent. The run waits to learn whether its broker got it. */
  isAwaited: boolean;
}

/** The outbox messages of one run, in order, with the progress of each. */
export class Outbox {
  /** By their text in the store, which is unique for each publication. */
  readonly #messages = new Map<string, OutboxMessage>();
  readonly #byId = new Map<string, OutboxMessage>();
  /**
   * The texts that were removed from the store since the pass began. A reply that is on its way may still contain them.
   */
  readonly #removed = new Set<string>();

  #length = 0;
  #isAwaited = false;

  get isEmpty(): boolean {
    return this.#messages.size === 0;
  }

  /** Whether one more message may be added. If not, the result of `remove` says when to check again. */
  get hasCapacity(): boolean {
    const hasCapacity = this.#length < limits.publishedBytesPerCall;
    this.#isAwaited ||= !hasCapacity;
    return hasCapacity;
  }

  /** The oldest first. */
  get messages(): readonly OutboxMessage[] {
    return [...this.#messages.values()];
  }

  /** The texts that the store has to keep if the run is written back. */
  get texts(): readonly string[] {
    return this.messages.filter(({ progress }) => progress !== 'Sent').map(({ text }) => text);
  }

  /** True while it is unknown whether a broker has one of the messages. */
  get mayHaveLostData(): boolean {
    return this.messages.some(({ progress }) => progress === 'Unknown' || progress === 'Leaving');
  }

  /** Call it before a pass, which may read the store. What was removed earlier will not be in the store's reply. */
  beginPass(): void {
    this.#removed.clear();
  }

  /** Loads the texts from the store. Another operator may have tried to send those that are not known here. */
  load(texts: readonly string[]): void {
    const known = new Map(this.#messages);
    this.#messages.clear();
    this.#byId.clear();
    this.#length = 0;
    for (const text of texts) if (!this.#removed.has(text)) this.#put(known.get(text) ?? outboxMessageOf(text));
  }

  add(text: string): void {
    this.#put(outboxMessageOf(text, 'Waiting'));
  }

  /**
   * Removes messages. Returns whether a caller found the outbox full since the last removal, and so waits for capacity.
   */
  remove(messages: readonly OutboxMessage[]): boolean {
    for (const { text, id } of messages) {
      if (this.#messages.delete(text)) this.#length -= text.length;
      this.#removed.add(text);
      if (this.#byId.get(id)?.text === text) this.#byId.delete(id);
    }
    const isAwaited = this.#isAwaited;
    this.#isAwaited = false;
    return isAwaited;
  }

  /** Whether a message is here and not known to be with its broker. */
  holds(id: string): boolean {
    const message = this.#byId.get(id);
    return message !== undefined && message.progress !== 'Sent';
  }

  /**
   * Keeps a message from being sent, and returns whether that was possible. A message that is being sent cannot be
   * stopped.
   */
  withhold(id: string): boolean {
    const message = this.#byId.get(id);
    if (message === undefined || message.progress === 'Sent') return false;
    if (message.progress === 'Leaving') {
      message.isAwaited = true;
      return false;
    }
    message.isWithheld = true;
    return true;
  }

  #put(message: OutboxMessage): void {
    if (!this.#messages.has(message.text)) this.#length += message.text.length;
    this.#messages.set(message.text, message);
    this.#byId.set(message.id, message);
  }
}

export function outboxMessageOf(text: string, progress: Progress = 'Unknown'): OutboxMessage {
  const found = decodeOutboxEntry(text);
  // The mark makes a worker check whether the task has already ended.
  const marked = progress === 'Unknown' ? markRequeued(found.message) : undefined;
  const entry = marked === undefined ? found : { ...found, message: marked };
  return { text, entry, id: messageStepId(entry.message) ?? '', progress, isWithheld: false, isAwaited: false };
}
