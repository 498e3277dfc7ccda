// Tracks which Celery workers have announced their shutdown. Such a worker still finishes its tasks but no longer
// replies to remote control, so its tasks must not be taken for lost.
import type { RunPorts } from '../ports/run-ports.ts';

/** How long a worker may take to finish its tasks after its shutdown notice. It replies to nothing during that time. */
export const shutdownGraceMs = 600_000;
/**
 * The first task may be published while the subscription to shutdown notices is still being set up. A worker could take
 * that task and shut down unnoticed within this time. That risk is accepted.
 */
const subscribeToleranceMs = 1_000;
/** The assumed maximum difference between two operators' values for the same moment of a run. */
const clockToleranceMs = 100;

/** The received shutdown notices, and the time since which none can have been missed. */
export class ShutdownNotices {
  readonly #ports: Pick<RunPorts, 'broker' | 'clock'>;
  readonly #leftAtMs = new Map<string, number>();
  #subscribedSinceMs: number | undefined;
  #stop: (() => void) | undefined;

  constructor(ports: Pick<RunPorts, 'broker' | 'clock'>) {
    this.#ports = ports;
  }

  /** Subscribes on the first call. Call it before publishing to a queue that may have unmodified Celery workers. */
  listen(): void {
    if (this.#stop !== undefined) return;
    const { broker, clock } = this.#ports;
    // Earlier tasks were published by another operator. Workers that took them may have shut down before this one
    // subscribed.
    const calledAtMs = clock.nowMs();
    this.#stop = broker.subscribeToShutdowns({
      left: (nodename) => this.#leftAtMs.set(nodename, clock.nowMs()),
      missed: () => {
        const isFirst = this.#subscribedSinceMs === undefined;
        this.#subscribedSinceMs = isFirst
          ? Math.max(calledAtMs - clockToleranceMs, clock.nowMs() - subscribeToleranceMs)
          : clock.nowMs();
      },
    });
  }

  close(): void {
    this.#stop?.();
  }

  /** The workers that may still be finishing their tasks after a shutdown notice, with the time of the notice. */
  leftAtMs(): ReadonlyMap<string, number> {
    const nowMs = this.#ports.clock.nowMs();
    for (const [nodename, leftMs] of this.#leftAtMs) {
      if (nowMs - leftMs > shutdownGraceMs) this.#leftAtMs.delete(nodename);
    }
    return this.#leftAtMs;
  }

  /**
   * Workers may have shut down unnoticed before this time, and may still be finishing their tasks. Undefined once their
   * grace period is over, or when notices cannot be received.
   */
  noticesMissedUntilMs(): number | undefined {
    const since = this.#subscribedSinceMs;
    return since === undefined || this.#ports.clock.nowMs() - since > shutdownGraceMs ? undefined : since;
  }

  /**
   * Forgets the notice of a worker that replied to a later query. A worker that is shutting down replies to nothing, so
   * this is a new process with the same name.
   */
  onReply(nodename: string, queriedAtMs: number): void {
    if ((this.#leftAtMs.get(nodename) ?? Infinity) < queriedAtMs) this.#leftAtMs.delete(nodename);
  }
}
