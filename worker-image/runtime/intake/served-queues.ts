import type { WorkerPorts } from '../worker-ports.ts';

/**
 * The queues that a worker currently consumes. Celery's `add_consumer` and `cancel_consumer` commands change them until
 * the worker exits.
 */
export class ServedQueues {
  readonly #ports: Pick<WorkerPorts, 'consumer' | 'log'>;
  #names: readonly string[];
  readonly #suspended = new Set<string>();
  #isClosed = false;

  constructor(ports: Pick<WorkerPorts, 'consumer' | 'log'>, names: readonly string[]) {
    this.#ports = ports;
    this.#names = names;
  }

  get names(): readonly string[] {
    return this.#names;
  }

  add(queue: string): void {
    if (!this.#names.includes(queue)) this.#change([...this.#names, queue]);
  }

  /** Stops consuming a queue. Tasks that the worker has already claimed run to completion. */
  cancel(queue: string): void {
    if (this.#names.includes(queue)) this.#change(this.#names.filter((each) => each !== queue));
  }

  /** Claims nothing from a queue until `resume`. The worker still counts as serving it. */
  suspend(queue: string): void {
    this.#suspended.add(queue);
    this.#apply();
  }

  resume(): void {
    if (this.#suspended.size === 0) return;
    this.#suspended.clear();
    this.#apply();
  }

  /** A closed worker claims from no queue, so the broker keeps no message for it. */
  setClosed(isClosed: boolean): void {
    if (isClosed === this.#isClosed) return;
    this.#isClosed = isClosed;
    this.#apply();
  }

  #change(queues: readonly string[]): void {
    this.#names = queues;
    this.#apply();
    this.#ports.log.info({ queues }, 'remote control has changed the queues of this worker');
  }

  #apply(): void {
    this.#ports.consumer.takeFrom(this.#isClosed ? [] : this.#names.filter((each) => !this.#suspended.has(each)));
  }
}
