// Offers the calls that fail in this worker to `failed-calls.lua`, which keeps them if the pod's release is failing or
// may be. `dead_letters/failed_messages.py` does the same for Celery workers.
import { healthReportLimits } from '#core/tasks/attempts/ejection.ts';
import { errorText } from '#core/base/error-text.ts';
import { failedReason } from '#core/tasks/execution/failed-dead-letter.ts';
import type { TaskEffects } from '#core/tasks/execution/settle.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { FailedCallPorts, WorkerPorts } from './worker-ports.ts';

export class FailingRelease {
  readonly #ports: WorkerPorts & FailedCallPorts;
  #backoffUntilMs = 0;

  constructor(ports: WorkerPorts & FailedCallPorts) {
    this.#ports = ports;
  }

  /** After a failure it returns a promise of the effects, without the dead letter if the script has taken that. */
  ended({ queue, text }: Delivery, task: string, effects: TaskEffects): Promise<TaskEffects> | undefined {
    const { failedCalls, podUid, nowMs, log } = this.#ports;
    const { deadLetter } = effects;
    if (deadLetter?.reason !== failedReason || nowMs() < this.#backoffUntilMs) return undefined;
    return failedCalls.keep(podUid, task, { queue, text, ...deadLetter }).then(
      (isTaken) => (isTaken ? { ...effects, deadLetter: undefined } : effects),
      (error: unknown) => {
        log.debug({ error: errorText(error) }, "could not check whether the pod's release is failing");
        this.#backoffUntilMs = nowMs() + healthReportLimits.backoffMs;
        return effects;
      },
    );
  }
}
