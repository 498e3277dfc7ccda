// Starts and ends the leadership terms (unbroken periods of leading) of one operator replica, so that it works in
// exactly the namespaces that are assigned to it. A running term can gain namespaces, but must end before it gives up
// one that has work.
import type { Log } from '#core/base/log.ts';
import type { LocalPartition } from './local-partition.ts';

export interface TermRunnerOptions {
  readonly partition: Pick<LocalPartition, 'namespaces' | 'has' | 'set'>;
  readonly log: Log;
  /** Works in the namespaces of the partition until the signal aborts. */
  readonly runTerm: (term: AbortSignal) => Promise<void>;
}

/** Runs at most one term at a time. */
export class TermRunner {
  readonly #options: TermRunnerOptions;
  #term: { readonly ending: AbortController; readonly ended: Promise<void> } | undefined;
  #hasFailed = false;

  constructor(options: TermRunnerOptions) {
    this.#options = options;
  }

  /** Whether a term has thrown. `end` throws its error. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /**
   * Works in these namespaces from now on. To leave a namespace that has work, the caller must `end` the term first.
   */
  workIn(namespaces: readonly string[]): void {
    const { partition, log, runTerm } = this.#options;
    const gained = namespaces.filter((namespace) => !partition.has(namespace));
    if (gained.length > 0) log.info({ namespaces: gained }, 'became the leader for namespaces');
    if (gained.length > 0 || namespaces.length !== partition.namespaces.size) partition.set(namespaces);
    if (this.#term !== undefined) return;
    const ending = new AbortController();
    this.#term = { ending, ended: runTerm(ending.signal) };
    this.#term.ended.catch(() => (this.#hasFailed = true));
  }

  /** Signals the term to stop, without waiting for it. */
  abort(reason: unknown): void {
    this.#term?.ending.abort(reason);
  }

  /** Stops the term, and resolves when no work is left in any namespace. */
  async end(reason: unknown): Promise<void> {
    this.abort(reason);
    try {
      await this.#term?.ended;
    } finally {
      this.#term = undefined;
      this.#options.partition.set([]);
    }
  }
}
