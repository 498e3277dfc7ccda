// Guards against running a canvas twice after a change of leader. A CanvasRun begins in Redis, without a Workflow
// object, and may get one later. Until that Workflow's status names the run, it looks like a new Workflow, and another
// leader would start a second run for it. So such a Workflow waits until the operator has reloaded the live runs from
// Redis.
import type { Timers } from '#core/base/timers.ts';
import type { LiveCanvasRuns } from './live-canvas-runs.ts';

const retryDelayMs = 500;

/** Tracks the Workflows for which the live runs have been reloaded. */
export class PromotedRunSearch {
  readonly #liveRuns: Pick<LiveCanvasRuns, 'sync' | 'store'>;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #onSearched: () => void;
  readonly #searched = new Set<string>();
  #pending = new Set<string>();
  #isSearching = false;

  constructor(liveRuns: Pick<LiveCanvasRuns, 'sync' | 'store'>, timers: Pick<Timers, 'after'>, onSearched: () => void) {
    [this.#liveRuns, this.#timers, this.#onSearched] = [liveRuns, timers, onSearched];
  }

  /**
   * False until the live runs have been synchronized with Redis after the first call with this Workflow UID. Call again
   * when `onSearched` fires.
   */
  isDone(uid: string): boolean {
    if (this.#searched.has(uid) || this.#liveRuns.store === undefined) return true;
    this.#pending.add(uid);
    if (!this.#isSearching) void this.#search();
    return false;
  }

  async #search(): Promise<void> {
    const uids = this.#pending;
    [this.#pending, this.#isSearching] = [new Set(), true];
    try {
      await this.#liveRuns.sync();
      for (const uid of uids) this.#searched.add(uid);
    } catch {
      await new Promise<void>((resolve) => void this.#timers.after(retryDelayMs, resolve));
    }
    this.#isSearching = false;
    this.#onSearched();
  }
}
