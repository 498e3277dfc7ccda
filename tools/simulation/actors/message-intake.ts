// Decides whether a simulated worker runs a message that it has claimed. A message may have to wait for its eta, or be
// passed on because only other workers know its task.
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { QueryTaskLocation } from '#io/brokers/task-locations.ts';
import { UnknownTasks } from '#worker/runtime/intake/unknown-tasks.ts';
import { isNewTask } from '../pools/new-tasks.ts';
import { triageDelivery, type AcceptedMessage } from './worker-triage.ts';

export interface MessageIntakeOptions {
  readonly isCelery: boolean;
  /** Whether the worker has the old image, which lacks the tasks that a rollout adds. */
  readonly isOld: boolean;
  readonly ask: QueryTaskLocation;
  readonly passOn: (delivery: Delivery, text: string) => Promise<void>;
  readonly rest: (ms: number) => Promise<void>;
  /** Starts a timer, and returns a function that cancels it. */
  readonly timer: (ms: number, run: () => void) => () => void;
  readonly nowMs: () => number;
  readonly isDraining: () => boolean;
}

const silentLog = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

export class MessageIntake {
  readonly #options: MessageIntakeOptions;
  readonly #unknown: UnknownTasks;
  /** The functions that wake messages which wait for their eta, by task id. */
  readonly #wakeById = new Map<string, () => void>();

  constructor(options: MessageIntakeOptions) {
    this.#options = options;
    const { ask, nowMs } = options;
    this.#unknown = new UnknownTasks({ locateTask: ask, nowMs, log: silentLog });
  }

  /**
   * Holds a message until its eta. As in Celery, it stays with its worker and uses no slot. Returns false if it is
   * already due.
   */
  holdsUntilEta({ id, eta }: TaskMessage, begin: () => void): boolean {
    const earlyMs = eta === null ? 0 : Date.parse(eta) - this.#options.nowMs();
    if (earlyMs <= 0) return false;
    const wake = (): void => {
      stop();
      this.#wakeById.delete(id);
      begin();
    };
    const stop = this.#options.timer(earlyMs, wake);
    this.#wakeById.set(id, wake);
    return true;
  }

  wake(ids: ReadonlySet<string>): void {
    for (const id of ids) this.#wakeById.get(id)?.();
  }

  /**
   * Returns undefined if the message is for other workers: it has been passed on, or is requeued when this worker
   * stops.
   */
  async accept(delivery: Delivery): Promise<AcceptedMessage | undefined> {
    const { isCelery, isOld, nowMs, isDraining, passOn, rest } = this.#options;
    const knows = (task: string): boolean => !isOld || !isNewTask(task);
    const placeOf = (task: string) => this.#unknown.availabilityOf(delivery, task);
    while (!isDraining()) {
      const decision = triageDelivery(delivery, { isCelery, nowMs: nowMs(), knows, placeOf });
      if ('message' in decision) return decision;
      if ('passedOn' in decision) {
        await passOn(delivery, decision.passedOn);
        return undefined;
      }
      await rest(decision.waitMs);
    }
    return undefined;
  }
}
