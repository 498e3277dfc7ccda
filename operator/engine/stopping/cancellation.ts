// Stops the tasks in flight of a run that was cancelled, or of an element that aborted because of `maxFailures`.
// Waiting messages are withdrawn, and running tasks are revoked.
import { errorText } from '#core/base/error-text.ts';
import { limits } from '#core/base/limits.ts';
import { isAttemptActive } from '#core/runs/workflow/decide/observe-attempt-event.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { isCancelledOrAborted } from '#core/runs/workflow/state/aborted.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { readAttemptEvents } from '../ports/attempt-events.ts';
import { outstandingOf, type Outstanding } from '../run/outstanding.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { killLater, withdraw } from './withdraw.ts';

type Ports = Pick<RunPorts, 'broker' | 'log' | 'clock' | 'results' | 'revoked'>;

export const stopGraceMs = limits.stopGraceSeconds * 1_000;
/** The interval at which revokes are repeated. A worker that began a task since the last one has not received it. */
export const revokeIntervalMs = 5_000;
/**
 * Minimum interval between searches of the queues for the messages of an aborted element. The rest of the run
 * continues, and without this interval each of its changes would start a search.
 */
const minIntervalMs = 250;

/**
 * Tasks that have not stopped after the grace period are recorded as `Unstoppable`. Handlers are left alone. When
 * another operator takes over, the grace period starts again.
 */
export class Cancellation {
  readonly #driver: RunHandle;
  readonly #ports: Ports;
  /** When each running task was first revoked, by the id of its message. */
  #revokedAtMs: ReadonlyMap<string, number> | undefined;
  #enforcedAtMs = -Infinity;
  #isBusy = false;

  constructor(driver: RunHandle, ports: Ports) {
    this.#driver = driver;
    this.#ports = ports;
  }

  /** Forgets earlier calls, once nothing is cancelled any more. */
  reset(): void {
    this.#revokedAtMs = undefined;
    this.#enforcedAtMs = -Infinity;
  }

  /**
   * Withdraws and revokes the cancelled tasks. Idempotent. Returns the milliseconds until the next call is due, or
   * undefined when none is needed.
   */
  async enforce(): Promise<number | undefined> {
    if (this.#isBusy) return undefined;
    const nowMs = this.#ports.clock.nowMs();
    const pauseMs = this.#enforcedAtMs + minIntervalMs - nowMs;
    if (pauseMs > 0 && this.#driver.run.view.state.cancelled === '') return Math.min(pauseMs, minIntervalMs);
    this.#enforcedAtMs = nowMs;
    this.#isBusy = true;
    try {
      return await this.#enforceOnce();
    } finally {
      this.#isBusy = false;
    }
  }

  async #enforceOnce(): Promise<number | undefined> {
    const { plan, state } = this.#driver.run.view;
    const members = outstandingOf(this.#driver).filter((each) => isCancelledOrAborted(plan, state, each));
    if (members.length === 0) return undefined;
    const withdrawn = await withdraw(await this.#mayWait(members), this.#ports);
    for (const each of withdrawn) this.#end(each, 'Cancelled', "the task's message was removed from the queue");
    const removed = new Set(withdrawn);
    return this.#stop(members.filter((each) => !removed.has(each)));
  }

  async #stop(running: readonly Outstanding[]): Promise<number | undefined> {
    const nowMs = this.#ports.clock.nowMs();
    const revokedAtMs = new Map(
      running.map(({ messageId }) => [messageId, this.#revokedAtMs?.get(messageId) ?? nowMs]),
    );
    this.#revokedAtMs = revokedAtMs;
    const remainingGraceMs = ({ messageId }: Outstanding): number =>
      (revokedAtMs.get(messageId) ?? nowMs) + stopGraceMs - nowMs;
    for (const each of running.filter((task) => remainingGraceMs(task) <= 0)) {
      this.#end(
        each,
        'Unstoppable',
        `the task was asked to stop, but had not stopped ${limits.stopGraceSeconds} s later`,
      );
    }
    const inGrace = running.filter((each) => remainingGraceMs(each) > 0);
    if (inGrace.length === 0) return undefined;
    if (this.#driver.run.view.state.cancelled !== '') await killLater(inGrace, limits.stopGraceSeconds, this.#ports);
    await this.#revoke(inGrace);
    return inGrace.reduce((minMs, each) => Math.min(minMs, remainingGraceMs(each)), revokeIntervalMs);
  }

  /**
   * The tasks that may be waiting in a queue: excludes those that a worker reports as running or replaced. No queue and
   * no worker has the id of a replaced task.
   */
  async #mayWait(members: readonly Outstanding[]): Promise<readonly Outstanding[]> {
    const { slots } = this.#driver.run.view.state;
    const running = members.filter(({ slot }) => slotStateAt(slots, slot) === 'Running');
    const ids = running.map(({ id }) => id);
    const events = await readAttemptEvents(this.#ports, ids).catch(() => []);
    const active = new Set(running.filter((_, index) => isAttemptActive(events[index])));
    return members.filter((each) => !active.has(each));
  }

  async #revoke(running: readonly Outstanding[]): Promise<void> {
    try {
      await this.#ports.broker.revoke(new Set(running.map(({ messageId }) => messageId)));
    } catch (error) {
      const message = errorText(error);
      this.#ports.log.warn(
        { workflow: this.#driver.run.key.uid, error: message },
        'could not revoke running tasks; trying again',
      );
    }
  }

  #end({ step, member, attempt }: Outstanding, type: 'Cancelled' | 'Unstoppable', message: string): void {
    this.#driver.observe({ step, member, attempt, seen: 'Revoked', failure: engineFailure(type, message) });
  }
}
