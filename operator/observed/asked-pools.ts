/** A wish ends by itself after this time, so that no pod stays for a canvas that was revoked. */
const wishMs = 15_000;

/** The pools that need a pod although they have no work: a canvas waits until their app says how it routes its tasks. */
export class AskedPools {
  readonly #wishes = new Map<string, NodeJS.Timeout>();
  readonly #listeners = new Set<(key: string) => void>();

  /** By `namespace/name`. */
  has(key: string): boolean {
    return this.#wishes.has(key);
  }

  /** Call it again and again while the pod is needed. */
  ask(key: string): void {
    const known = this.#wishes.get(key);
    if (known !== undefined) {
      known.refresh();
      return;
    }
    const end = (): void => {
      this.#wishes.delete(key);
      this.#tell(key);
    };
    this.#wishes.set(key, setTimeout(end, wishMs).unref());
    this.#tell(key);
  }

  /** Calls the listener with the key of a pool when a wish begins or ends. */
  subscribe(listener: (key: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #tell(key: string): void {
    for (const listener of this.#listeners) listener(key);
  }
}
