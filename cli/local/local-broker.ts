import type { Publication } from '#io/brokers/broker.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';

/**
 * The in-memory broker of a local run. TypeScript and Python tasks may share a queue, so messages for Python go to a
 * second broker, from which the Python worker consumes.
 */
export class LocalBroker extends MemoryBroker {
  readonly python = new MemoryBroker();
  readonly #isForPython: (text: string) => boolean;

  constructor(isForPython: (text: string) => boolean = () => false) {
    super();
    this.#isForPython = isForPython;
  }

  /** Returns the number of waiting messages in each queue, for both languages together. */
  depths(queues: readonly string[]): ReadonlyMap<string, number> {
    return new Map(queues.map((queue) => [queue, this.count(queue) + this.python.count(queue)]));
  }

  override publish(publications: readonly Publication[]): Promise<void> {
    const { python = [], others = [] } = Object.groupBy(publications, ({ text }) =>
      this.#isForPython(text) ? 'python' : 'others',
    );
    if (python.length > 0) void this.python.publish(python);
    return super.publish(others);
  }

  override async find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    return unionOf(await Promise.all([super.find(queue, ids), this.python.find(queue, ids)]));
  }

  override async withdraw(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    return unionOf(await Promise.all([super.withdraw(queue, ids), this.python.withdraw(queue, ids)]));
  }

  override revoke(ids: ReadonlySet<string>, terminate = true): Promise<void> {
    void this.python.revoke(ids, terminate);
    return super.revoke(ids, terminate);
  }
}

function unionOf(sets: readonly ReadonlySet<string>[]): ReadonlySet<string> {
  return new Set(sets.flatMap((ids) => [...ids]));
}
