// Tracks the WorkerPools that need one pod although they have no work, because a canvas that a Celery client sent waits
// until a worker reports how the app routes its tasks. Canvas intake adds the requests, and the WorkerPool controller
// reads them.
import { Listeners } from '#core/base/listeners.ts';

/** A request expires after this time, so that no pod keeps running for a canvas that was revoked. */
const requestTtlMs = 15_000;

/** The pools with a pending request for a pod. */
export class ProbedPools {
  readonly #requests = new Map<string, NodeJS.Timeout>();
  readonly #listeners = new Listeners<[key: string]>();

  /** Whether the pool with this `namespace/name` needs a pod. */
  has(key: string): boolean {
    return this.#requests.has(key);
  }

  /** Requests a pod, or renews the request. Call it repeatedly while the pod is needed. */
  requestPod(key: string): void {
    const known = this.#requests.get(key);
    if (known !== undefined) {
      known.refresh();
      return;
    }
    const expire = (): void => {
      this.#requests.delete(key);
      this.#listeners.notify(key);
    };
    this.#requests.set(key, setTimeout(expire, requestTtlMs).unref());
    this.#listeners.notify(key);
  }

  /** Calls the listener with the key of a pool when its request starts or expires. */
  subscribe(listener: (key: string) => void): () => void {
    return this.#listeners.add(listener);
  }
}
