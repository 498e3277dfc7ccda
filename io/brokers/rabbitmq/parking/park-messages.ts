// Buffers the messages that a parker has received from a keyed queue on RabbitMQ, and writes them in order to the
// per-key queues in Redis (`park.lua`). A message is acknowledged only once Redis has it or knows it to be a copy.
import type { Redis } from 'ioredis';
import { processTimers } from '../../../process-timers.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { parkFromRabbitLua } from '../../lua-scripts.ts';
import { answered } from '../../redis/answered.ts';
import type { AmqpDelivery } from '../amqp-transport.ts';
import { callOf, type Call } from '../held-messages/call-of.ts';
import { mayBeCopy, withHeaders, type Answer } from '../held-messages/message-books.ts';
import { RecentEnds } from '../held-messages/recent-ends.ts';
import type { QueueTap } from '../queue-tap.ts';

const park = redisScript(parkFromRabbitLua);

/** The approximate size of the messages in one script call. */
const BYTES_A_CALL = 1024 * 1024;

export interface ParkMessagesOptions {
  readonly client: Redis;
  readonly prefix: string;
  readonly queue: string;
  /** The name of a worker's parker. Absent for the operator, which takes precedence over all workers. */
  readonly parker?: string;
}

/** What a parker reports about itself: see `park.lua`. */
export interface Presence {
  readonly aloneMs?: number | undefined;
  readonly maxPriority?: number | undefined;
}

/** Whether and how much a parker may park: see `park.lua`. */
export interface ParkingState {
  readonly room?: number;
  readonly listens: boolean;
}

interface InHand extends Call {
  readonly delivery: AmqpDelivery;
  readonly sinceMs: number;
  text: string;
  isAgain: boolean;
  knownCopies?: number;
  knowsLoss?: true;
  /** Set once Redis has the message, or it is known to be a copy. */
  end?: 'Parked' | 'Dropped';
}

type ParkAnswer = Answer | { readonly verdict: 'Parked' | 'NoRule' };
type Tap = Pick<QueueTap, 'stillHas' | 'release'>;

/** The messages that a parker has received and not yet acknowledged. Methods throw `BrokerUnavailable`. */
export class ParkMessages {
  /** The error of the latest script call, if it failed. */
  failure: Error | undefined;
  readonly #options: ParkMessagesOptions;
  readonly #worker: string;
  readonly #recent = new RecentEnds();
  #inHand: InHand[] = [];
  #acknowledged: string[] = [];
  #doubted: string[] = [];

  constructor(options: ParkMessagesOptions) {
    this.#options = options;
    this.#worker = JSON.stringify({ prefix: options.prefix, olderFormat: 'Attempts' });
  }

  /** How many messages are neither parked nor dropped. */
  get waiting(): number {
    return this.#inHand.filter(({ end }) => end === undefined).length;
  }

  get oldestSinceMs(): number {
    return this.#inHand[0]?.sinceMs ?? Infinity;
  }

  add(deliveries: readonly AmqpDelivery[]): void {
    const sinceMs = processTimers.nowMs();
    for (const delivery of deliveries) {
      const { text } = delivery;
      this.#inHand.push({ ...callOf(text, '?'), delivery, text, isAgain: mayBeCopy(delivery), sinceMs });
    }
  }

  /** Reads the state of the queue without parking anything. */
  checkQueue(presence: Presence): Promise<ParkingState> {
    return this.#ask([], presence);
  }

  /** Parks the buffered messages in order. Call `acknowledge` afterwards, also after an error. */
  async parkAll(tap: Tap, presence: Presence): Promise<ParkingState> {
    let state: ParkingState | undefined;
    for (const part of partsOf(this.#inHand)) state = await this.#park(tap, part, presence);
    return state ?? this.checkQueue(presence);
  }

  acknowledge(tap: Tap): void {
    for (const { delivery, call, end } of this.#inHand) {
      if (end === undefined) continue;
      tap.release(delivery, 'Done');
      this.#recent.add({ tag: '', call });
      if (end === 'Parked') this.#acknowledged.push(call);
    }
    this.#inHand = this.#inHand.filter(({ end }) => end === undefined);
  }

  /**
   * Call it when the channel has closed, and RabbitMQ has requeued the buffered messages. If the channel broke,
   * RabbitMQ may have missed the acknowledgements.
   */
  onChannelClosed(isBroken: boolean): void {
    const recent = this.#recent.takeAll();
    if (isBroken) [this.#acknowledged, this.#doubted] = [[], [...this.#doubted, ...recent.map(({ call }) => call)]];
    this.#inHand = [];
  }

  async #park(tap: Tap, part: readonly InHand[], presence: Presence): Promise<ParkingState> {
    const { answers = [], ...state } = await this.#ask(part, presence).catch((error: unknown) => {
      // The script may have run, with only its reply lost.
      for (const each of part) each.isAgain = true;
      throw error;
    });
    const again: InHand[] = [];
    for (const [at, each] of part.entries()) {
      const answer = answers[at] ?? { verdict: 'Shut' };
      const isOvertaken = answer.verdict === 'Unsure' && !(await tap.stillHas(each.delivery));
      if (follow(each, isOvertaken ? { verdict: 'Ended' } : answer)) again.push(each);
    }
    return again.length === 0 ? state : this.#park(tap, again, presence);
  }

  async #ask(part: readonly InHand[], presence: Presence): Promise<ParkingState & { answers?: readonly ParkAnswer[] }> {
    const { client, queue, parker } = this.#options;
    const messages = part.map(({ call, id, sending, delivery, isAgain, knownCopies, knowsLoss }) => {
      return { call, id, sending, priority: delivery.priority, isAgain, knownCopies, knowsLoss };
    });
    const notes = { acknowledged: this.#acknowledged, doubted: this.#doubted };
    // The prefetch enforces the size limit. Requeueing a message would cost it its position, and quorum queues count
    // redeliveries.
    const request = JSON.stringify({ queue, parker, ...presence, ...notes, exceeds: true, messages });
    const args = [this.#worker, request, ...part.map(({ text }) => text)];
    const answer = await answered(park.run(client, [], args)).catch((error: unknown) => {
      this.failure = error as Error;
      throw error;
    });
    [this.#acknowledged, this.#doubted, this.failure] = [[], [], undefined];
    return JSON.parse(String(answer)) as ParkingState;
  }
}

/** Returns whether to submit the message again immediately. */
function follow(message: InHand, answer: ParkAnswer): boolean {
  if (answer.verdict === 'Parked') message.end = 'Parked';
  if (answer.verdict === 'Copy' || answer.verdict === 'Ended') message.end = 'Dropped';
  if (answer.verdict === 'Unsure') message.knownCopies = answer.copies;
  if (answer.verdict === 'Lost') [message.text, message.knowsLoss] = [withHeaders(message.text, answer.headers), true];
  return answer.verdict === 'Unsure' || answer.verdict === 'Lost';
}

function partsOf(messages: readonly InHand[]): readonly (readonly InHand[])[] {
  const parts: InHand[][] = [];
  let bytes = Infinity;
  for (const each of messages) {
    if (bytes >= BYTES_A_CALL) {
      parts.push([]);
      bytes = 0;
    }
    parts.at(-1)?.push(each);
    bytes += each.text.length;
  }
  return parts;
}
