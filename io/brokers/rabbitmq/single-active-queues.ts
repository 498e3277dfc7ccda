// Tracks which RabbitMQ queues have `x-single-active-consumer`, because those must not be read with `basic.get`. AMQP
// has no way to query the arguments of a queue, so this relies on the TaskQueue's settings and on the server's
// refusals.

import type { QueueDeclaration } from '../operator-broker.ts';
import { hasSingleActiveConsumer } from './declarations/prepare-queue.ts';

/** RabbitMQ logs each refusal as a channel error, so probes are rare. */
const PROBE_INTERVAL_MS = 30_000;

export class SingleActiveQueues {
  /** Queue readers add a queue when a refusal by the server reveals the argument. */
  readonly names: Set<string> = new Set();
  readonly #refusesGet: (queue: string) => Promise<boolean>;
  /** When each queue was last probed. Only for queues whose TaskQueue lacks the argument. */
  readonly #probedAtMs = new Map<string, number>();

  /** `refusesGet` probes whether the server refuses `basic.get` because of the argument. */
  constructor(refusesGet: (queue: string) => Promise<boolean>) {
    this.#refusesGet = refusesGet;
  }

  /**
   * Adds a queue whose TaskQueue has the argument. A queue whose TaskQueue lacks it is removed once the server allows
   * `basic.get`, since a queue keeps its arguments until it is deleted. Never rejects.
   */
  async update(declaration: QueueDeclaration, nowMs: number): Promise<void> {
    const { queue } = declaration;
    if (hasSingleActiveConsumer(declaration)) {
      this.names.add(queue);
      this.#probedAtMs.delete(queue);
      return;
    }
    if (!this.names.has(queue) || nowMs < (this.#probedAtMs.get(queue) ?? -Infinity) + PROBE_INTERVAL_MS) return;
    this.#probedAtMs.set(queue, nowMs);
    const isSingleActive = await this.#refusesGet(queue).catch(() => true);
    // The TaskQueue may have got the argument again during the probe.
    if (!isSingleActive && this.#probedAtMs.delete(queue)) this.names.delete(queue);
  }
}
