// Keeps a suspended run's tasks from starting in keyed queues, by setting their parked messages aside until the run is
// resumed. Other queues need nothing like this, because backpressure leaves only a few of a run's messages there.
import { errorText } from '#core/base/error-text.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { DrivenRun } from '../run/driven-run.ts';
import { byQueue, outstandingOf } from '../run/outstanding.ts';

/**
 * Messages that were set aside return by themselves after this time, for example if the run was resumed while no
 * operator ran.
 */
const ASIDE_MS = 30_000;
const AGAIN_MS = 5_000;
/** By then, messages that were just published have been parked. */
const SORTED_MS = 1_000;

/** Renews the set-aside while the run is suspended, and ends it afterwards. */
export class Suspension {
  readonly #driver: DrivenRun;
  readonly #ports: Pick<RunPorts, 'broker' | 'log' | 'clock'>;
  /** When to renew. Undefined while nothing is set aside. */
  #againAtMs: number | undefined;

  constructor(driver: DrivenRun, ports: Pick<RunPorts, 'broker' | 'log' | 'clock'>) {
    this.#driver = driver;
    this.#ports = ports;
  }

  get isNeeded(): boolean {
    return this.#isSuspended || this.isResumed;
  }

  /**
   * Whether messages must be returned to their per-key queues. New steps with the same keys would otherwise overtake
   * them.
   */
  get isResumed(): boolean {
    return this.#againAtMs !== undefined && !this.#isSuspended;
  }

  /** Returns the milliseconds until the next call is due, or undefined when none is needed. */
  async pursue(): Promise<number | undefined> {
    const nowMs = this.#ports.clock.nowMs();
    if (!this.#isSuspended) {
      if (!(await this.#setAside(0))) return SORTED_MS;
      this.#againAtMs = undefined;
      return undefined;
    }
    if (this.#againAtMs !== undefined && this.#againAtMs > nowMs) return this.#againAtMs - nowMs;
    if (this.#keyed().size === 0) return undefined;
    const waitMs = this.#againAtMs === undefined ? SORTED_MS : AGAIN_MS;
    this.#againAtMs = nowMs + waitMs;
    await this.#setAside(ASIDE_MS);
    return waitMs;
  }

  get #isSuspended(): boolean {
    const { settings, view } = this.#driver.run;
    return settings.suspended && view.state.cancelled === '';
  }

  #keyed(): ReturnType<typeof byQueue> {
    const { run } = this.#driver;
    return byQueue(outstandingOf(this.#driver).filter(({ slot }) => run.routeOf(slot)?.hasKeyRules === true));
  }

  /** Returns whether the broker responded. */
  async #setAside(forMs: number): Promise<boolean> {
    const { broker, log } = this.#ports;
    try {
      for (const [queue, sent] of this.#keyed())
        await broker.setAside?.(queue, new Set(sent.map(({ messageId }) => messageId)), forMs);
      return true;
    } catch (error) {
      const fields = { workflow: this.#driver.run.key.uid, error: errorText(error) };
      log.warn(fields, 'could not hold back or release the parked steps; trying again');
      return false;
    }
  }
}
