// Collects claimed calls of tasks with `batchSize` until their batch gets a slot. A waiting call counts as its share of
// one slot, so the worker holds no more calls than its free slots could start.
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { TaskInfos } from '../runners/call-runner.ts';
import type { WorkerClock } from '../worker-clock.ts';
import type { WorkerPorts } from '../worker-ports.ts';
import { batchKeyOf } from './batch-key.ts';

export interface WaitingCall {
  readonly delivery: Delivery;
  readonly message: TaskMessage;
}

interface WaitingBatch {
  readonly key: string;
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
  readonly #tasks: TaskInfos;
  readonly #after: WorkerClock['after'];
  readonly #onDue: () => void;
  readonly #maxSlots: number;

  /** `maxSlots` bounds the calls that come without a claim, such as those whose eta has come. */
  constructor({ tasks, after }: Pick<WorkerPorts, 'tasks' | 'after'>, maxSlots: number, onDue: () => void) {
    this.#maxSlots = maxSlots;
    this.#tasks = tasks;
    this.#after = after;
    this.#onDue = onDue;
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

  /** Returns false for a call that runs alone, and if too many wait. */
  add(delivery: Delivery, message: TaskMessage): boolean {
    const batching = this.#tasks.get(message.task)?.batching;
    const key = batching && batchKeyOf(delivery, message, batching);
    if (batching === undefined || key === undefined) {
      this.#expect(undefined);
      return false;
    }
    if (this.#slotsTaken() >= this.#maxSlots) return false;
    const { size, waitMs } = batching;
    this.#expectTask(message.task, size);
    const batch = this.#open.get(key) ?? this.#begin(key, size, waitMs);
    if (batch.calls.push({ delivery, message }) >= size) {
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
  take(freeSlots: number): readonly WaitingCall[] | undefined {
    const due = this.#batches.values().find(({ stopWaiting }) => stopWaiting === undefined);
    const batch = due ?? (this.#slotsTaken() >= freeSlots ? this.#batches.values().next().value : undefined);
    if (batch !== undefined) this.#remove(batch);
    return batch?.calls;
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

  #begin(key: string, size: number, waitMs: number): WaitingBatch {
    const batch: WaitingBatch = { key, size, calls: [], stopWaiting: undefined };
    if (waitMs > 0)
      batch.stopWaiting = this.#after(waitMs, () => {
        endWait(batch);
        this.#onDue();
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

function endWait(batch: WaitingBatch): void {
  batch.stopWaiting?.();
  batch.stopWaiting = undefined;
}
