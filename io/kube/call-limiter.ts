// Limits how many calls `KubeClient` makes to the Kubernetes API concurrently. Waiting calls are served round-robin by
// namespace, so a busy namespace cannot starve the others.
import { NamespaceFairQueue } from '#core/base/namespace-fair-queue.ts';

/**
 * Concurrent calls per namespace, enough for several hundred writes a second. More would only queue up in a busy API
 * server, ahead of the calls of all other namespaces.
 */
export const maxCallsPerNamespace = 8;

export class CallLimiter {
  readonly #queue: NamespaceFairQueue<() => void>;

  constructor(concurrency: number) {
    this.#queue = new NamespaceFairQueue(concurrency, maxCallsPerNamespace);
  }

  /** Makes the call once it gets a permit. Paths without a namespace count as one namespace. */
  async run<T>(path: string, call: () => Promise<T>): Promise<T> {
    const namespace = /\/namespaces\/([^/?]+)/.exec(path)?.[1] ?? '';
    await new Promise<void>((resolve) => {
      this.#queue.add(namespace, resolve);
      this.#beginNext();
    });
    try {
      return await call();
    } finally {
      this.#queue.end(namespace);
      this.#beginNext();
    }
  }

  #beginNext(): void {
    for (let begin = this.#queue.begin(); begin !== undefined; begin = this.#queue.begin()) begin();
  }
}
