// Applies a Celery client's `revoke()` of a client-chosen task id to the attempt that is in flight. The broadcast alone
// is not enough: that attempt may have another id, or wait in a queue whose pool has no pod to receive it.
import { errorText } from '#core/base/error-text.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { RunHandle } from '../run/run-handle.ts';
import { outstandingOf, type Outstanding } from '../run/outstanding.ts';
import { withdraw } from '../stopping/withdraw.ts';
import { revokedFailure } from './revoked-ids.ts';

/** Revokes that arrive within this time share one search of the queues. */
const debounceMs = 20;

/** Withdraws revoked attempts from their queues, and terminates running ones if the client asked for that. */
export class ClientRevokes {
  readonly #ports: RunPorts;
  readonly #drivers: () => readonly RunHandle[];
  readonly #unsubscribe: (() => void) | undefined;
  #stopWaiting: (() => void) | undefined;

  /** `drivers` returns the active runs. */
  constructor(ports: RunPorts, drivers: () => readonly RunHandle[]) {
    this.#ports = ports;
    this.#drivers = drivers;
    this.#unsubscribe = ports.revoked?.subscribe(() => this.enforceSoon());
  }

  /**
   * Schedules a search for revoked attempts. Call it periodically as well: a task may have been published, taken over
   * or requeued since the revoke.
   */
  enforceSoon(): void {
    if (this.#ports.revoked?.isEmpty !== false) return;
    this.#stopWaiting ??= this.#ports.clock.after(debounceMs, () => {
      this.#stopWaiting = undefined;
      this.#enforce().catch((error: unknown) => {
        this.#ports.log.warn({ error: errorText(error) }, 'could not stop a task that was revoked; trying again');
      });
    });
  }

  close(): void {
    this.#unsubscribe?.();
    this.#stopWaiting?.();
  }

  async #enforce(): Promise<void> {
    const revoked = this.#drivers()
      .filter(({ run }) => run.plan.sent !== undefined)
      .flatMap((driver) => outstandingOf(driver).filter((each) => driver.run.clientIds.revokeOf(each) !== undefined));
    const withdrawn = new Set(await withdraw(revoked.filter(mayWait), this.#ports));
    for (const { driver, step, member, attempt } of withdrawn)
      driver.observe({ step, member, attempt, seen: 'Revoked', failure: revokedFailure });
    const running = revoked.filter(
      (each) => !withdrawn.has(each) && each.driver.run.clientIds.revokeOf(each)?.terminates,
    );
    if (running.length > 0) await this.#ports.broker.revoke(new Set(running.map(({ messageId }) => messageId)));
  }
}

function mayWait({ driver, slot }: Outstanding): boolean {
  return slotStateAt(driver.run.view.state.slots, slot) !== 'Running';
}
