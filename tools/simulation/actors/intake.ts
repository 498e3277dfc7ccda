import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { QueryTaskLocation } from '#io/brokers/task-locations.ts';
import { UnknownTasks } from '#worker/runtime/unknown-tasks.ts';
import { isNewTask } from '../pools/new-tasks.ts';
import { takeUp, type TakenUp } from './worker-judgement.ts';

export interface IntakeOptions {
  readonly isCelery: boolean;
  /** It does not know the tasks that came with a later image. */
  readonly isOld: boolean;
  readonly ask: QueryTaskLocation;
  readonly passOn: (delivery: Delivery, text: string) => Promise<void>;
  readonly rest: (ms: number) => Promise<void>;
  /** Returns a function that cancels it. */
  readonly timer: (ms: number, run: () => void) => () => void;
  readonly nowMs: () => number;
  readonly isDraining: () => boolean;
}

const silentLog = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** How a worker finds out which messages are its own: it may have taken a task that only others know. */
export class Intake {
  readonly #options: IntakeOptions;
  readonly #unknown: UnknownTasks;
  /** By id: how to wake the messages that wait for their eta. */
  readonly #early = new Map<string, () => void>();

  constructor(options: IntakeOptions) {
    this.#options = options;
    const { ask, nowMs } = options;
    this.#unknown = new UnknownTasks({ ask, nowMs, log: silentLog });
  }

  /** As in Celery, such a message stays with its worker and takes no slot. Returns false if it is due. */
  holdsUntilEta({ id, eta }: TaskMessage, begin: () => void): boolean {
    const earlyMs = eta === null ? 0 : Date.parse(eta) - this.#options.nowMs();
    if (earlyMs <= 0) return false;
    const wake = (): void => {
      stop();
      this.#early.delete(id);
      begin();
    };
    const stop = this.#options.timer(earlyMs, wake);
    this.#early.set(id, wake);
    return true;
  }

  wake(ids: ReadonlySet<string>): void {
    for (const id of ids) this.#early.get(id)?.();
  }

  /** Undefined when it is for others: it has been passed on, or goes back when this worker leaves. */
  async takeUp(delivery: Delivery): Promise<TakenUp | undefined> {
    const { isCelery, isOld, nowMs, isDraining, passOn, rest } = this.#options;
    const knows = (task: string): boolean => !isOld || !isNewTask(task);
    const placeOf = (task: string) => this.#unknown.availabilityOf(delivery, task);
    while (!isDraining()) {
      const judged = takeUp(delivery, { isCelery, nowMs: nowMs(), knows, placeOf });
      if ('message' in judged) return judged;
      if ('passedOn' in judged) {
        await passOn(delivery, judged.passedOn);
        return undefined;
      }
      await rest(judged.waitMs);
    }
    return undefined;
  }
}
