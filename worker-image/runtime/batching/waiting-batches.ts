// Collects claimed calls of tasks with `batchSize` until their batch gets a slot. The worker claims as many calls as
// could fill its free slots. If they form more batches than it can start soon, the others return to their queues.
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { AttemptBatch } from '#core/tasks/attempts/attempt-event.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { WorkerPorts } from '../worker-ports.ts';
import { batchKeyOf } from './batch-key.ts';
import { SizeLimits } from './size-limits.ts';

/** A message that has waited this long for a slot returns to its queue. A batch is short if the one before took less. */
export const HOLD_MS = 1_000;

export interface WaitingCall {
  readonly delivery: Delivery;
  readonly message: TaskMessage;
  readonly sinceMs: number;
}

export interface DueBatch extends Pick<AttemptBatch, 'limit' | 'reducedTo'> {
  readonly calls: readonly WaitingCall[];
  readonly onEnd: (tookMs: number, tooLargeSize: number | undefined) => void;
}

interface WaitingBatchesOptions extends Pick<WorkerPorts, 'tasks' | 'after' | 'nowMs'> {
  readonly slots: number;
  /** Bounds the calls that come without a claim, such as those whose eta has come. */
  readonly maxSlots: number;
  readonly onDue: () => void;
  /** Undefined if no other worker could run the calls. */
  readonly requeue: ((deliveries: readonly Delivery[]) => void) | undefined;
}

interface WaitingBatch {
  readonly key: string;
  readonly task: string;
  readonly size: number;
  calls: WaitingCall[];
  /** Cancels the timer of `batchWait`. Undefined once the batch may start. */
  stopWaiting: (() => void) | undefined;
}

export class WaitingBatches {
  /** The sizes that the lease reports: of the latest call's task, or of all tasks before the first call. */
  sizes: Readonly<Record<string, number>> | undefined;
  /** The largest batch that the next messages are expected to form. */
  #expectedSize = 1;
  /** The oldest comes first. */
  readonly #batches = new Set<WaitingBatch>();
  /** By key, the batch that is not full yet. */
  readonly #open = new Map<string, WaitingBatch>();
  readonly #options: WaitingBatchesOptions;
  readonly #limits = new SizeLimits();
  /** How long the latest batch has kept its slot. */
  #tookMs = Infinity;
  /** How many of the next calls are probably those that were requeued, and so have had their `batchWait`. */
  #requeuedCount = 0;
  #cancelHold: (() => void) | undefined;

  constructor(options: WaitingBatchesOptions) {
    this.#options = options;
    const { tasks } = options;
    const sizes = [...tasks.values()].flatMap(({ name, batching }) =>
      batching ? [[name, batching.size] as const] : [],
    );
    if (sizes.length > 0 && sizes.length === tasks.size) this.#expect(Object.fromEntries(sizes));
  }

  get isEmpty(): boolean {
    return this.#batches.size === 0;
  }

  get calls(): readonly WaitingCall[] {
    return [...this.#batches].flatMap(({ calls }) => calls);
  }

  /** How many batches wait only for a slot. */
  get dueCount(): number {
    return this.isEmpty ? 0 : [...this.#batches].filter(isDue).length;
  }

  /** Returns false for a call that runs alone, and if too many wait. */
  add(delivery: Delivery, message: TaskMessage): boolean {
    const { tasks, maxSlots, nowMs } = this.#options;
    const batching = tasks.get(message.task)?.batching;
    const key = batching && batchKeyOf(delivery, message, batching);
    if (batching === undefined || key === undefined) {
      this.#expect(undefined);
      return false;
    }
    if (this.#slotsTaken() >= maxSlots) return false;
    const { task } = message;
    const sinceMs = nowMs();
    const size = this.#limits.sizeOf(task, batching.size, sinceMs);
    this.#expectTask(task, size);
    const batch =
      this.#open.get(key) ?? this.#begin({ key, task, size }, this.#requeuedCount > 0 ? 0 : batching.waitMs);
    this.#requeuedCount = Math.max(0, this.#requeuedCount - 1);
    if (batch.calls.push({ delivery, message, sinceMs }) >= batch.size) {
      this.#open.delete(key);
      endWait(batch);
    }
    return true;
  }

  /** How many messages fill these slots. */
  claimSizeFor(freeSlots: number): number {
    return Math.max(1, Math.round((freeSlots - this.#slotsTaken()) * this.#expectedSize));
  }

  /** Whether a further claim could fill a batch for one of these slots. */
  wantsMore(freeSlots: number): boolean {
    return this.#expectedSize > 1 && this.#open.size > 0 && this.#slotsTaken() < freeSlots;
  }

  /** Removes the oldest batch that may start. None keeps waiting if the worker can claim no calls to fill it. */
  take(freeSlots: number): DueBatch | undefined {
    const due = this.#batches.values().find(isDue);
    const batch = due ?? (this.#slotsTaken() >= freeSlots ? this.#batches.values().next().value : undefined);
    if (batch === undefined) return undefined;
    this.#remove(batch);
    this.#endHold();
    const { calls, task, size } = batch;
    const limit = this.#options.tasks.get(task)?.batching?.size ?? size;
    const onEnd: DueBatch['onEnd'] = (tookMs, tooLargeSize) => {
      this.#tookMs = tookMs;
      if (tooLargeSize !== undefined) this.#limits.halve(task, tooLargeSize, { tookMs, nowMs: this.#options.nowMs() });
    };
    return { calls, limit, reducedTo: size < limit ? size : undefined, onEnd };
  }

  /**
   * Call this when no slot is free. Keeps the due batches that should start within `HOLD_MS` at the pace of the latest
   * one, and requeues the others. If no batch starts in that time, it requeues all.
   */
  requeueSurplus(keep = Math.floor((this.#options.slots * HOLD_MS) / this.#tookMs)): void {
    const { requeue, after } = this.#options;
    if (requeue === undefined) return;
    const due = [...this.#batches].filter(isDue);
    const surplus = due.slice(keep);
    if (due.length === surplus.length) this.#endHold();
    else this.#cancelHold ??= after(HOLD_MS, () => this.requeueSurplus(0));
    if (surplus.length === 0) return;
    for (const batch of surplus) this.#remove(batch);
    const deliveries = surplus.flatMap(({ calls }) => calls.map(({ delivery }) => delivery));
    this.#requeuedCount += deliveries.length;
    requeue(deliveries);
  }

  /** Removes all calls, or only those for which `predicate` returns true. */
  release(predicate: (call: WaitingCall) => boolean = () => true): readonly Delivery[] {
    return [...this.#batches].flatMap((batch) => {
      const released = batch.calls.filter(predicate);
      batch.calls = batch.calls.filter((call) => !released.includes(call));
      if (batch.calls.length === 0) this.#remove(batch);
      return released.map(({ delivery }) => delivery);
    });
  }

  /** `sizes` stays the same object while the task does, so that the lease gets no needless reports. */
  #expectTask(task: string, size: number): void {
    if (this.sizes?.[task] !== size || this.#expectedSize !== size) this.#expect({ [task]: size });
  }

  #expect(sizes: WaitingBatches['sizes']): void {
    this.sizes = sizes;
    this.#expectedSize = sizes === undefined ? 1 : Math.min(...Object.values(sizes));
  }

  /** The result is rounded, because 64 times 1/64 of a slot must be one slot. */
  #slotsTaken(): number {
    let slots = 0;
    for (const { calls, size } of this.#batches) slots += calls.length / size;
    return Math.round(slots * 1e6) / 1e6;
  }

  #endHold(): void {
    this.#cancelHold?.();
    this.#cancelHold = undefined;
  }

  #begin({ key, task, size }: Pick<WaitingBatch, 'key' | 'task' | 'size'>, waitMs: number): WaitingBatch {
    const batch: WaitingBatch = { key, task, size, calls: [], stopWaiting: undefined };
    if (waitMs > 0)
      batch.stopWaiting = this.#options.after(waitMs, () => {
        endWait(batch);
        this.#options.onDue();
      });
    this.#batches.add(batch);
    this.#open.set(key, batch);
    return batch;
  }

  #remove(batch: WaitingBatch): void {
    endWait(batch);
    this.#batches.delete(batch);
    if (this.#open.get(batch.key) === batch) this.#open.delete(batch.key);
  }
}

function isDue({ stopWaiting }: WaitingBatch): boolean {
  return stopWaiting === undefined;
}

function endWait(batch: WaitingBatch): void {
  batch.stopWaiting?.();
  batch.stopWaiting = undefined;
}
