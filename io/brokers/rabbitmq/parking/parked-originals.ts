// Unless a queue has `etaWaitsIn: Redis`, the operator's parker leaves the messages that it parks unacknowledged.
// This class holds them. It acknowledges one when it has left its per-key queue, and republishes it if Redis has lost it.
import { chunksOf } from '#core/base/chunks.ts';
import { processTimers } from '../../../process-timers.ts';
import { HeldDeliveries, type HeldDeliveriesPorts, type HeldDelivery } from '../held-deliveries.ts';

/** Bounds the operator's memory for one queue. Further messages are only in Redis, so that the queue keeps working. */
const MAX_TEXT_LENGTH = 16 * 1024 * 1024;
/** A check reads every message's entry, so many messages are checked less often. */
const CHECK_INTERVAL_MS = 1_000;
const CHECK_INTERVAL_MS_PER_MESSAGE = 0.25;
const CHECK_BATCH_SIZE = 500;

/** See `request.originals` in `park.lua`. */
export type OriginalFate = 'Parked' | 'Left' | 'Lost';

export interface Original extends HeldDelivery {
  /** Absent for a message that is not in Redis, because it waits here for its eta. */
  readonly call?: string;
}

export class ParkedOriginals {
  readonly #held: HeldDeliveries<Original>;
  readonly #fatesOf: (originals: readonly Original[]) => Promise<readonly OriginalFate[]>;
  #checkAtMs = 0;

  constructor(
    ports: HeldDeliveriesPorts,
    fatesOf: (originals: readonly Original[]) => Promise<readonly OriginalFate[]>,
  ) {
    this.#held = new HeldDeliveries(ports);
    this.#fatesOf = fatesOf;
  }

  get hasCapacity(): boolean {
    return this.#held.textLength < MAX_TEXT_LENGTH;
  }

  get isEmpty(): boolean {
    return this.#held.textLength === 0;
  }

  get parked(): readonly Original[] {
    return this.#held.all.filter(({ call }) => call !== undefined);
  }

  add(original: Original): void {
    this.#held.add(original);
  }

  /** Resolves to the messages that it has acknowledged. Never rejects. */
  async checkIfDue(): Promise<readonly Original[]> {
    if (processTimers.nowMs() < this.#checkAtMs) return [];
    const left = await this.#check();
    this.#checkAtMs = processTimers.nowMs() + CHECK_INTERVAL_MS + this.parked.length * CHECK_INTERVAL_MS_PER_MESSAGE;
    return left;
  }

  /** Republishes what is still parked. The next parker finds those messages in Redis, and holds them in turn. */
  async close(): Promise<void> {
    await this.#check();
    await this.#held.close();
  }

  async #check(): Promise<readonly Original[]> {
    const left: Original[] = [];
    for (const part of chunksOf(this.parked, CHECK_BATCH_SIZE)) {
      const fates = await this.#fatesOf(part).catch(() => undefined);
      if (fates === undefined) break;
      const done = part.filter((_each, at) => fates[at] === 'Left');
      this.#held.acknowledge(done);
      left.push(...done);
      await this.#held.republish(part.filter((_each, at) => fates[at] === 'Lost'));
    }
    return left;
  }
}
