// When a worker claims a task that it does not have, as during a rollout, this asks the operator whether other workers
// may have it. That decides whether the message is requeued or fails with `NotRegistered`.
import type { TaskAvailability } from '#core/routing/where-known.ts';
import { BrokerUnavailable, type Delivery } from '#io/brokers/broker.ts';
import type { AskWhereKnown } from '#io/brokers/task-places.ts';
import type { WorkerClock } from './worker-clock.ts';
import type { WorkerLog } from './worker-ports.ts';

export interface UnknownTasksPorts extends Pick<WorkerClock, 'nowMs'> {
  readonly ask: AskWhereKnown;
  readonly log: WorkerLog;
}

/**
 * How long to wait for the operator's reply. Another replica takes over within five seconds. After this time there is
 * no operator, or one that is too old to reply.
 */
const PATIENCE_MS = 15_000;
const MAX_QUERIES = 1_000;

interface Question {
  isOnItsWay: boolean;
  /** When the oldest unanswered query was sent, by the clock of this worker and by that of the server. */
  open?: { readonly fromMs: number; readonly askedAtMs: number } | undefined;
  /** Valid for messages that this worker saw first at `asOfMs` or earlier. */
  answer?: { readonly place: TaskAvailability; readonly asOfMs: number };
}

/**
 * Each message needs a reply that is newer than the message's arrival. An older one may be outdated, and a message that
 * is requeued too soon would come back immediately.
 */
export class UnknownTasks {
  readonly #ports: UnknownTasksPorts;
  readonly #questions = new Map<string, Question>();
  readonly #metAtMs = new WeakMap<Delivery, number>();

  constructor(ports: UnknownTasksPorts) {
    this.#ports = ports;
  }

  /** Whether other workers may know the task. Undefined while there is no reply: call again in a moment. */
  availabilityOf(delivery: Delivery, task: string): TaskAvailability | undefined {
    const nowMs = this.#ports.nowMs();
    const metAtMs = this.#metAtMs.get(delivery) ?? nowMs;
    this.#metAtMs.set(delivery, metAtMs);
    const asked = { queue: delivery.queue, task };
    const question = this.#questionAbout(asked);
    const { answer, open } = question;
    if (answer !== undefined && answer.asOfMs >= metAtMs) return answer.place;
    if (open !== undefined && nowMs - Math.max(metAtMs, open.fromMs) > PATIENCE_MS) return 'Nowhere';
    if (!question.isOnItsWay) void this.#ask(asked, question);
    return undefined;
  }

  #questionAbout({ queue, task }: { readonly queue: string; readonly task: string }): Question {
    const key = `${queue}\n${task}`;
    const known = this.#questions.get(key);
    if (known !== undefined) return known;
    if (this.#questions.size >= MAX_QUERIES) this.#questions.clear();
    const question: Question = { isOnItsWay: false };
    this.#questions.set(key, question);
    return question;
  }

  async #ask(asked: { readonly queue: string; readonly task: string }, question: Question): Promise<void> {
    const { ask, log, nowMs } = this.#ports;
    const fromMs = nowMs();
    question.isOnItsWay = true;
    try {
      const { askedAtMs, known } = await ask(asked);
      question.open ??= { fromMs, askedAtMs };
      if (known === undefined || known.atMs < question.open.askedAtMs) return;
      if (known.place === 'Elsewhere' && question.answer?.place !== known.place)
        log.info(asked, 'this worker does not know a task; it goes back to its queue, for others may');
      question.answer = { place: known.place, asOfMs: question.open.fromMs };
      question.open = undefined;
    } catch (error) {
      // The timeout restarts when the broker is back. Until then nobody received the query, and the operator has to
      // reconnect as well.
      question.open = undefined;
      if (isRefused(error)) question.answer = { place: 'Nowhere', asOfMs: fromMs };
      log.debug({ ...asked, error: (error as Error).message }, 'could not ask where a task is known');
    } finally {
      question.isOnItsWay = false;
    }
  }
}

/** True if the broker will never accept a query from this account. */
function isRefused(error: unknown): boolean {
  return error instanceof BrokerUnavailable && (error.isForbidden || error.isRefusal);
}
