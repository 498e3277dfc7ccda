import { isLaterVersion, type KubeObject } from './object.ts';

/**
 * Measures the lag of a Kubernetes watch for metrics: the time from the response to our own write until the watch
 * reports that write. Both times come from our own clock. One write is tracked at a time, so a watch that is far behind
 * costs no memory.
 */
export class WatchLag {
  readonly #nowMs: () => number;
  readonly #report: (seconds: number) => void;
  #pendingWrite: { readonly written: KubeObject['metadata']; readonly atMs: number } | undefined;

  constructor(nowMs: () => number, report: (seconds: number) => void) {
    this.#nowMs = nowMs;
    this.#report = report;
  }

  /** Starts a measurement. `isNew` is false if the watch was faster than the response. */
  wrote({ metadata }: KubeObject, isNew: boolean): void {
    if (this.#pendingWrite !== undefined) return;
    if (isNew) this.#pendingWrite = { written: metadata, atMs: this.#nowMs() };
    else this.#report(0);
  }

  /** Records that the watch or list of one namespace, or of all, has reached this resourceVersion. */
  reached(namespace: string | undefined, version: string | undefined): void {
    if (this.#pendingWrite === undefined) return;
    const { written, atMs } = this.#pendingWrite;
    if (namespace !== undefined && namespace !== written.namespace) return;
    if (isLaterVersion(written.resourceVersion, version)) return;
    this.#pendingWrite = undefined;
    this.#report(Math.max(0, this.#nowMs() - atMs) / 1_000);
  }
}
