// Counts a worker's running and started tasks in shared memory, so that the lease thread can report them even while the
// main thread is blocked.
import { WorkMeter } from './work-meter.ts';

const COUNTERS_BYTES = 2 * Int32Array.BYTES_PER_ELEMENT;

export class TaskCounters {
  readonly memory: SharedArrayBuffer;
  /** How long tasks have occupied slots. */
  readonly work: WorkMeter;
  readonly #byTask = new Map<string, number>();
  /** `[active, processed]` */
  readonly #counters: Int32Array;

  constructor(memory = new SharedArrayBuffer(COUNTERS_BYTES + WorkMeter.bytes)) {
    this.memory = memory;
    this.#counters = new Int32Array(memory, 0, 2);
    this.work = new WorkMeter(memory, COUNTERS_BYTES);
  }

  /** How many executions have started, by task name. Empty in other threads. */
  get byTask(): ReadonlyMap<string, number> {
    return this.#byTask;
  }

  get active(): number {
    return Atomics.load(this.#counters, 0);
  }

  /** How many executions have started. */
  get processed(): number {
    return Atomics.load(this.#counters, 1);
  }

  began(task: string): void {
    this.#byTask.set(task, (this.#byTask.get(task) ?? 0) + 1);
    Atomics.add(this.#counters, 0, 1);
    Atomics.add(this.#counters, 1, 1);
  }

  ended(): void {
    Atomics.sub(this.#counters, 0, 1);
  }
}
