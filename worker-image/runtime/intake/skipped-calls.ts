// The calls that an ejected pod holds until it requeues them: those of its failing task, in order to reach the other
// tasks behind them, and any that arrive after it was cordoned.
import { healthReportLimits } from '#core/tasks/attempts/ejection.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { WorkerPorts } from '../worker-ports.ts';
import type { DelayBuffer } from './delay-buffer.ts';
import { requeue } from './requeue-unstarted.ts';
import type { ServedQueues } from './served-queues.ts';

/** A skipped call waits as for a rate limit, under a name that no task has. */
export const skippedWait = { delayMs: 0, limitedTask: '' } as const;

export class SkippedCalls {
  readonly #delayed: DelayBuffer;
  readonly #queues: ServedQueues;
  readonly #ports: WorkerPorts;

  constructor(delayed: DelayBuffer, queues: ServedQueues, ports: WorkerPorts) {
    this.#delayed = delayed;
    this.#queues = queues;
    this.#ports = ports;
  }

  areTooMany(): boolean {
    return this.#delayed.countLimited(skippedWait.limitedTask) >= healthReportLimits.skippedCalls;
  }

  /** The other queues stay open: with RabbitMQ, requeued calls come before them, and would reach the limit each time. */
  onHeld({ queue }: Delivery): void {
    if (this.areTooMany()) this.#queues.suspend(queue);
  }

  requeue(): void {
    void requeue(this.#delayed.takeLimited(skippedWait.limitedTask), this.#ports);
    this.#queues.resume();
  }
}
