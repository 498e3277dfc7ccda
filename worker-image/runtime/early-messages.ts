import { msOf } from '#core/base/iso-date.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { DueTimer } from '#io/brokers/due-timer.ts';
import type { StoreVerdict, WorkerSchedule } from '#io/brokers/schedule.ts';
import type { WorkerPorts } from './worker-ports.ts';

/** How often to look for messages that other workers have stored. Each worker knows at once about its own. */
const LOOK_EVERY_MS = 1_000;
/** How long the worker keeps a message that the schedule could not take, before it tries again. */
const STORE_AGAIN_MS = 2_000;

/** A claimed message, decoded. */
export interface Early {
  readonly delivery: Delivery;
  readonly message: TaskMessage;
}

export interface EarlyMessagesOptions {
  readonly schedule: WorkerSchedule;
  readonly ports: Pick<WorkerPorts, 'nowMs' | 'after' | 'lease' | 'log'>;
  readonly queues: () => readonly string[];
  readonly isRevoked: (id: string) => boolean;
  /** Keeps a message in the worker for so long. Returns false if there is no room. */
  readonly keep: (early: Early, forMs: number) => boolean;
  /** Handles a message anew. */
  readonly begin: (delivery: Delivery) => void;
}

/** Moves messages with a future eta into the broker's schedule, and back into their queues when they are due. */
export class EarlyMessages {
  readonly #options: EarlyMessagesOptions;
  readonly #timer: DueTimer;
  /** Messages whose `store` got no answer. The schedule may have them, so they must not run here. */
  readonly #inDoubt = new WeakSet<Delivery>();
  readonly #storing = new Set<Promise<unknown>>();

  constructor(options: EarlyMessagesOptions) {
    this.#options = options;
    const { schedule, ports, queues } = options;
    this.#timer = new DueTimer({
      timers: ports,
      release: async () => Math.min(await schedule.release(queues()), LOOK_EVERY_MS),
      onError: (error) => ports.log.debug({ err: error }, 'due messages could not go to their queues; trying again'),
    });
  }

  start(): void {
    this.#timer.within(0);
  }

  isEarly(message: TaskMessage): boolean {
    return this.#delayOf(message) > 0;
  }

  isInDoubt(delivery: Delivery): boolean {
    return this.#inDoubt.has(delivery);
  }

  /** Resolves to false if all messages had to go back to their queues. Never rejects. */
  store(early: readonly Early[]): Promise<boolean> {
    const storing = this.#store(early).finally(() => this.#storing.delete(storing));
    this.#storing.add(storing);
    return storing;
  }

  /** Stores a revoke. The operator does the same. Either is enough. */
  revoke(ids: readonly string[]): void {
    const { schedule, ports } = this.#options;
    schedule.revoke(ids).then(
      () => this.#timer.within(0),
      (error: unknown) =>
        ports.log.warn({ err: error }, 'a revoke could not be stored; a worker that starts later may run the task'),
    );
  }

  /** Resolves when no message is on its way into the schedule or out of it. */
  async stop(): Promise<void> {
    await Promise.all([this.#timer.stop(), ...this.#storing]);
  }

  async #store(early: readonly Early[]): Promise<boolean> {
    const { schedule, ports } = this.#options;
    const messages = early.map(({ delivery, message }) => {
      return {
        delivery,
        id: message.id,
        retries: message.retries,
        eta: message.eta ?? '',
        delayMs: this.#delayOf(message),
      };
    });
    const verdicts = await schedule.store(messages).catch((error: unknown): readonly StoreVerdict[] => {
      ports.log.warn({ error: (error as Error).message }, 'messages with an eta could not be scheduled; trying again');
      const wasAnswered = ((error as Error).cause as Error | undefined)?.name === 'ReplyError';
      for (const { delivery } of wasAnswered ? [] : early) this.#inDoubt.add(delivery);
      return [];
    });
    return early.map((each, at) => this.#follow(each, verdicts[at])).includes(true);
  }

  #follow(early: Early, answer: StoreVerdict | undefined): boolean {
    const { ports, keep, begin, isRevoked } = this.#options;
    const { delivery, message } = early;
    // A revocation that came while the answer was on its way has found the message nowhere.
    const verdict = answer === 'Off' && isRevoked(message.id) ? 'Revoked' : answer;
    const delayMs = this.#delayOf(message);
    if (verdict === undefined) return keep(early, Math.min(delayMs, STORE_AGAIN_MS) || STORE_AGAIN_MS);
    this.#inDoubt.delete(delivery);
    if (verdict === 'Off') return keep(early, delayMs);
    if (verdict === 'Revoked') begin({ ...delivery, isWithdrawn: true });
    else {
      ports.lease.released([delivery.tag]);
      this.#timer.within(delayMs);
    }
    return true;
  }

  #delayOf({ eta }: TaskMessage): number {
    return eta === null ? 0 : Math.max(0, msOf(eta) - this.#options.ports.nowMs());
  }
}
