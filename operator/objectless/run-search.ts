import type { Timers } from '#core/base/timers.ts';
import type { LiveShelf } from './live-shelf.ts';

const againMs = 500;

/**
 * Looks in Redis for the runs for which another leader has made Workflows. Until its status names the run, such a Workflow
 * looks like a new one, and would run its canvas a second time.
 */
export class RunSearch {
  readonly #shelf: Pick<LiveShelf, 'agree' | 'store'>;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #onSearched: () => void;
  readonly #searched = new Set<string>();
  #wanted = new Set<string>();
  #isSearching = false;

  constructor(shelf: Pick<LiveShelf, 'agree' | 'store'>, timers: Pick<Timers, 'after'>, onSearched: () => void) {
    [this.#shelf, this.#timers, this.#onSearched] = [shelf, timers, onSearched];
  }

  /** False until the shelf was compared with Redis since this UID of an object was first asked for. Ask again at `onSearched`. */
  isDone(uid: string): boolean {
    if (this.#searched.has(uid) || this.#shelf.store === undefined) return true;
    this.#wanted.add(uid);
    if (!this.#isSearching) void this.#search();
    return false;
  }

  async #search(): Promise<void> {
    const uids = this.#wanted;
    [this.#wanted, this.#isSearching] = [new Set(), true];
    try {
      await this.#shelf.agree();
      for (const uid of uids) this.#searched.add(uid);
    } catch {
      await new Promise<void>((resolve) => void this.#timers.after(againMs, resolve));
    }
    this.#isSearching = false;
    this.#onSearched();
  }
}
