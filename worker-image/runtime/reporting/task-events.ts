// Publishes Celery's task events (`task-received`, `task-started`, `task-succeeded` and so on) for monitors such as
// Flower, in batches in the background.
import { newEvent, type CeleryEvent, type EventSource } from '#core/celery/control/event.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { argumentReprsOf } from '#core/celery/headers/argument-reprs.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { endedEvent, receivedEvent, startedEvent, type TaskEvent } from '#core/tasks/execution/task-event.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { BrokerUnavailable, type Delivery } from '#io/brokers/broker.ts';
import type { TriageDecision } from '../intake/triage-message.ts';
import type { PublishEvents, WorkerLog } from '../worker-ports.ts';

/** Maximum number of events in one message, and of those that wait while a message is being sent. */
const BATCH_SIZE = 200;
const MAX_QUEUED_EVENTS = 20_000;

export interface TaskEventsOptions extends EventSource {
  /** Absent where nobody can subscribe. */
  readonly publish?: PublishEvents | undefined;
  readonly log: WorkerLog;
}

/**
 * Events are sent only while they are enabled. Nothing waits for them, and those that do not fit the queue are dropped.
 */
export class TaskEvents {
  readonly #options: TaskEventsOptions;
  readonly #received = new WeakSet<Delivery>();
  #isEnabled = false;
  #waiting: CeleryEvent[] = [];
  #isSending = false;

  constructor(options: TaskEventsOptions) {
    this.#options = options;
  }

  /** Enables or disables the events. Returns false if nothing changes. */
  setEnabled(isEnabled: boolean): boolean {
    const hasChanged = this.#isEnabled !== isEnabled;
    this.#isEnabled = isEnabled;
    return hasChanged;
  }

  /**
   * Enables the events if there is a subscriber. Flower requests them only every five seconds, so it would otherwise
   * miss a new worker's first tasks.
   */
  async begin(): Promise<void> {
    const { publish } = this.#options;
    if (publish === undefined) return;
    const listeners = await publish([]).catch(() => 0);
    if (listeners > 0) this.#isEnabled = true;
  }

  /** Reports that the worker has accepted a claimed message. Only the first call for a message counts. */
  received(delivery: Delivery, received: TriageDecision): void {
    if (!this.#isEnabled || !('message' in received) || this.#received.has(delivery)) return;
    // As in Celery, errbacks that a worker calls itself produce no events.
    if (received.todo === 'Carry' || received.todo === 'PassOn') return;
    this.#received.add(delivery);
    this.#send(receivedEvent(received.message, argumentReprsOf(delivery.text)));
  }

  started(message: TaskMessage): void {
    if (this.#isEnabled) this.#send(startedEvent(message));
  }

  /** `ended` comes from `settle`; undefined if the task stores no result. */
  ended(message: TaskMessage, outcome: Outcome, details: { ended: ResultMeta | undefined; beganMs: number }): void {
    if (!this.#isEnabled) return;
    const runtimeMs = this.#options.nowMs() - details.beganMs;
    const event = endedEvent(message, outcome, { ended: details.ended, runtimeMs });
    if (event !== undefined) this.#send(event);
  }

  #send([type, fields]: TaskEvent): void {
    if (this.#waiting.length >= MAX_QUEUED_EVENTS) return;
    this.#waiting.push(newEvent(type, fields, this.#options));
    if (this.#isSending) return;
    this.#isSending = true;
    setImmediate(() => void this.#publishWaiting());
  }

  async #publishWaiting(): Promise<void> {
    const { publish, log } = this.#options;
    try {
      while (this.#waiting.length > 0) await publish?.(this.#waiting.splice(0, BATCH_SIZE));
    } catch (error) {
      this.#waiting = [];
      if (error instanceof BrokerUnavailable && error.isForbidden) {
        this.#isEnabled = false;
        log.warn(
          { error: error.message },
          'the broker account is not permitted to publish Celery task events; they are now disabled',
        );
      }
    }
    this.#isSending = false;
  }
}
