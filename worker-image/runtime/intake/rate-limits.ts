// Enforces the `rateLimit` of tasks within one worker, as Celery does. Messages over the limit wait in the worker
// without occupying a slot, and are requeued for other workers if they cannot start here soon.
import { decodeMapCall, mappedTask } from '#core/celery/map-call.ts';
import { parseRateLimitMs } from '#core/celery/rate-limit.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { isMap } from '../../tasks/calls/run-map.ts';
import type { TaskInfo } from '../../tasks/task-options.ts';
import type { TaskInfos } from '../runners/call-runner.ts';
import type { DelayBuffer } from './delay-buffer.ts';
import type { WorkerClock } from '../worker-clock.ts';

/** How often messages that cannot start here soon are requeued, so that other workers can take them. */
const REQUEUE_INTERVAL_MS = 10_000;
/** Maximum number of a task's messages that are requeued at once. */
const REQUEUE_BATCH_SIZE = 1_000;

export interface RateLimitsOptions {
  readonly tasks: TaskInfos;
  /** Holds the messages that wait for a rate limit. */
  readonly delayed: DelayBuffer;
  readonly clock: WorkerClock;
  /** Whether a slot is free. */
  readonly hasFreeSlot: () => boolean;
  /** Starts a message that the limit now allows. */
  readonly begin: (delivery: Delivery) => void;
  readonly requeue: (deliveries: readonly Delivery[]) => void;
  /** No other worker consumes these queues. */
  readonly isAlone: boolean;
}

interface Limit {
  readonly text: string;
  /** The minimum time between two starts. */
  readonly everyMs: number;
  /** When the next task may begin. */
  nextMs: number;
  /** Cancels the timer. Set while messages wait. */
  stop?: (() => void) | undefined;
}

/**
 * Each worker counts by itself, and its state is lost when it exits. There is no burst: after a pause only one task may
 * start immediately. Waiting messages start in the order in which they came.
 */
export class RateLimits {
  readonly #options: RateLimitsOptions;
  readonly #limits = new Map<string, Limit>();
  #isRequeueScheduled = false;

  constructor(options: RateLimitsOptions) {
    this.#options = options;
    for (const { name, rateLimit } of options.tasks.values()) if (rateLimit !== undefined) this.change(name, rateLimit);
  }

  /** The worker's tasks, with their current limits. */
  get tasks(): TaskInfos {
    const withLimit = (info: TaskInfo): TaskInfo => ({ ...info, rateLimit: this.#limits.get(info.name)?.text });
    return new Map([...this.#options.tasks].map(([name, info]) => [name, withLimit(info)]));
  }

  /** Replaces the limit of a task, for messages that wait as well. Returns false if the text is no rate limit. */
  change(task: string, text: string): boolean {
    const everyMs = parseRateLimitMs(text);
    if (everyMs === undefined) return false;
    const { clock, delayed, requeue } = this.#options;
    const before = this.#limits.get(task);
    before?.stop?.();
    if (everyMs === 0) {
      this.#limits.delete(task);
      requeue(delayed.takeLimited(task));
      return true;
    }
    const nowMs = clock.nowMs();
    const limit = { text, everyMs, nextMs: Math.min(before?.nextMs ?? nowMs, nowMs + everyMs) };
    this.#limits.set(task, limit);
    this.#scheduleNext(task, limit);
    return true;
  }

  /** The task for whose rate limit this message has to wait, and for about how long. Undefined if it may begin now. */
  waitOf(message: TaskMessage): { readonly limitedTask: string; readonly delayMs: number } | undefined {
    if (this.#limits.size === 0) return undefined;
    const task = calledBy(message);
    const limit = this.#limits.get(task);
    if (limit === undefined) return undefined;
    const waitMs = limit.nextMs - this.#options.clock.nowMs();
    if (waitMs <= 0) return undefined;
    return { limitedTask: task, delayMs: waitMs + this.#options.delayed.countLimited(task) * limit.everyMs };
  }

  /** Call this when a message begins. A chunk of a map counts as many times as it has items. */
  began(message: TaskMessage): void {
    if (this.#limits.size === 0) return;
    const limit = this.#limits.get(calledBy(message));
    if (limit === undefined) return;
    const map = isMap(message.task) ? decodeMapCall(message.kwargsText) : undefined;
    const count = map?.ok === true ? Math.max(1, map.value.items.length) : 1;
    limit.nextMs = this.#options.clock.nowMs() + count * limit.everyMs;
  }

  /** Call this when `delayed` holds a message for this task. */
  onHeld(task: string): void {
    const limit = this.#limits.get(task);
    if (limit !== undefined) this.#scheduleNext(task, limit);
    if (!this.#isRequeueScheduled) this.#scheduleRequeue();
  }

  #scheduleNext(task: string, limit: Limit): void {
    const { clock, delayed } = this.#options;
    if (limit.stop !== undefined || delayed.countLimited(task) === 0) return;
    limit.stop = clock.after(Math.max(limit.nextMs - clock.nowMs(), 0), () => {
      limit.stop = undefined;
      this.#startNext(task, limit);
    });
  }

  /** If no slot is free, all waiting messages are requeued in order: other workers may have capacity. */
  #startNext(task: string, limit: Limit): void {
    const { clock, delayed, begin, hasFreeSlot, requeue } = this.#options;
    if (limit.nextMs <= clock.nowMs()) {
      if (hasFreeSlot()) for (const delivery of delayed.takeLimited(task, 0, 1)) begin(delivery);
      else requeue(delayed.takeLimited(task));
    }
    this.#scheduleNext(task, limit);
  }

  #scheduleRequeue(): void {
    const { clock, isAlone, requeue, delayed } = this.#options;
    if (isAlone) return;
    this.#isRequeueScheduled = true;
    clock.after(REQUEUE_INTERVAL_MS, () => {
      this.#isRequeueScheduled = false;
      const waiting = [...this.#limits].filter(([task]) => delayed.countLimited(task) > 0);
      if (waiting.length > 0) this.#scheduleRequeue();
      const late = waiting.flatMap(([task, { everyMs }]) => {
        const soon = Math.ceil(REQUEUE_INTERVAL_MS / everyMs) + 1;
        return delayed.takeLimited(task, Math.max(soon, delayed.countLimited(task) - REQUEUE_BATCH_SIZE));
      });
      requeue(late);
    });
  }
}

/** The task whose code a message runs. For Celery's map it is the mapped one. */
function calledBy({ task, kwargsText }: TaskMessage): string {
  return isMap(task) ? (mappedTask(kwargsText) ?? task) : task;
}
