// When a worker claims a task that it does not have, as during a rollout, this asks the operator whether other workers
// may have it. That decides whether the message is requeued or fails with `NotRegistered`.
import type { TaskAvailability } from '#core/queues/routing/task-availability.ts';
import { BrokerUnavailable, type Delivery } from '#io/brokers/broker.ts';
import type { QueryTaskLocation } from '#io/brokers/task-locations.ts';
import type { WorkerClock } from '../worker-clock.ts';
import type { WorkerLog } from '../worker-ports.ts';

export interface UnknownTasksPorts extends Pick<WorkerClock, 'nowMs'> {
  readonly locateTask: QueryTaskLocation;
  readonly log: WorkerLog;
}

/**
 * How long to wait for the operator's reply. Another replica takes over within five seconds. After this time there is
 * no operator, or one that is too old to reply.
 */
const REPLY_TIMEOUT_MS = 15_000;
const MAX_QUERIES = 1_000;

interface TaskQuery {
  isRequestPending: boolean;
  /** When the oldest unanswered query was sent, by the clock of this worker and by that of the server. */
  open?: { readonly fromMs: number; readonly requestedAtMs: number } | undefined;
  /** Valid for messages that this worker saw first at `asOfMs` or earlier. */
  answer?: { readonly availability: TaskAvailability; readonly asOfMs: number };
}

/**
 * Each message needs a reply that is newer than the message's arrival. An older one may be outdated, and a message that
 * is requeued too soon would come back immediately.
 */
export class UnknownTasks {
  readonly #ports: UnknownTasksPorts;
  readonly #queries = new Map<string, TaskQuery>();
  readonly #firstSeenAtMs = new WeakMap<Delivery, number>();

  constructor(ports: UnknownTasksPorts) {
    this.#ports = ports;
  }

  /** Whether other workers may know the task. Undefined while there is no reply: call again in a moment. */
  availabilityOf(delivery: Delivery, task: string): TaskAvailability | undefined {
    const nowMs = this.#ports.nowMs();
    const firstSeenAtMs = this.#firstSeenAtMs.get(delivery) ?? nowMs;
    this.#firstSeenAtMs.set(delivery, firstSeenAtMs);
    const subject = { queue: delivery.queue, task };
    const query = this.#queryFor(subject);
    const { answer, open } = query;
    if (answer !== undefined && answer.asOfMs >= firstSeenAtMs) return answer.availability;
    if (open !== undefined && nowMs - Math.max(firstSeenAtMs, open.fromMs) > REPLY_TIMEOUT_MS) return 'Nowhere';
    if (!query.isRequestPending) void this.#send(subject, query);
    return undefined;
  }

  #queryFor({ queue, task }: { readonly queue: string; readonly task: string }): TaskQuery {
    const key = `${queue}\n${task}`;
    const known = this.#queries.get(key);
    if (known !== undefined) return known;
    if (this.#queries.size >= MAX_QUERIES) this.#queries.clear();
    const query: TaskQuery = { isRequestPending: false };
    this.#queries.set(key, query);
    return query;
  }

  async #send(subject: { readonly queue: string; readonly task: string }, query: TaskQuery): Promise<void> {
    const { locateTask, log, nowMs } = this.#ports;
    const fromMs = nowMs();
    query.isRequestPending = true;
    try {
      const { requestedAtMs, known } = await locateTask(subject);
      query.open ??= { fromMs, requestedAtMs };
      if (known === undefined || known.atMs < query.open.requestedAtMs) return;
      if (known.availability === 'Elsewhere' && query.answer?.availability !== known.availability)
        log.info(subject, 'a task is not registered in this worker; requeuing it, because other workers may have it');
      query.answer = { availability: known.availability, asOfMs: query.open.fromMs };
      query.open = undefined;
    } catch (error) {
      // The timeout restarts when the broker is back. Until then nobody received the query, and the operator has to
      // reconnect as well.
      query.open = undefined;
      if (isRefused(error)) query.answer = { availability: 'Nowhere', asOfMs: fromMs };
      log.debug(
        { ...subject, error: (error as Error).message },
        'could not query the operator for other workers that have an unregistered task',
      );
    } finally {
      query.isRequestPending = false;
    }
  }
}

/** True if the broker will never accept a query from this account. */
function isRefused(error: unknown): boolean {
  return error instanceof BrokerUnavailable && (error.isForbidden || error.isRefusal);
}
