// Keeps a slot busy with the batches of a map. While a function runs, the worker's main thread stores the result of the
// previous batch. That batch is acknowledged only afterwards.
import { decodeString } from '#core/celery/signature.ts';
import { batchHeader, maxDeathsHeader, onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { Delivery } from '#io/brokers/broker.ts';

/** The largest result that is stored without a slot. */
const MAX_BYTES = 64 * 1024 * 1024;

interface OverlapOptions {
  readonly slots: number;
  /** Whether a suspect, an ejection or a rule of a queue decides what may run. */
  readonly isLimited: () => boolean;
  readonly onSlotFree: () => void;
}

export class Overlap {
  /** The tags of the batches that have left their slots, until they are acknowledged. */
  readonly storing = new Set<string>();
  readonly #options: OverlapOptions;

  constructor(options: OverlapOptions) {
    this.#options = options;
  }

  /** A worker's death counts against all messages that it holds, so one that may not survive that takes no part. */
  allows({ suspicion }: Delivery, { task, headers }: TaskMessage): boolean {
    if (!headers.has(batchHeader) || headers.has(onLostHeader) || headers.has(maxDeathsHeader)) return false;
    return decodeString(headers.get(batchHeader)) === task && suspicion === undefined && !this.#options.isLimited();
  }

  returned(delivery: Delivery, message: TaskMessage, outcome: Outcome): void {
    if (!this.allows(delivery, message) || outcome.kind !== 'Succeeded') return;
    const bytes = outcome.resultText.length + (outcome.binary?.content.length ?? 0);
    if (bytes > MAX_BYTES || this.storing.size >= this.#options.slots) return;
    this.storing.add(delivery.tag);
    this.#options.onSlotFree();
  }
}
