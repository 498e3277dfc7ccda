// An in-memory cache of how long earlier runs took, from which the end of each live run is estimated. Runs with the
// same steps share one reference-counted entry, because ten thousand copies would take a tenth of the operator's
// memory.
import type { PastTimes } from '#core/runs/history/expected-end.ts';

interface TrackedRun {
  readonly shape: string;
  /** When the milestones of this run ended. */
  readonly ends: Map<number, number>;
}

/** Maps each live run to the timings of earlier runs with its shape. */
export class PastTimesCache {
  readonly #shapes = new Map<string, { past: readonly PastTimes[]; runs: number }>();
  readonly #runs = new Map<string, TrackedRun>();

  has(uid: string): boolean {
    return this.#runs.has(uid);
  }

  /** The new timings replace those of all runs with the same shape. */
  add(uid: string, shape: string, past: readonly PastTimes[]): void {
    this.forget(uid);
    this.#runs.set(uid, { shape, ends: new Map() });
    this.#shapes.set(shape, { past, runs: (this.#shapes.get(shape)?.runs ?? 0) + 1 });
  }

  of(uid: string): { readonly past: readonly PastTimes[]; readonly ends: Map<number, number> } | undefined {
    const run = this.#runs.get(uid);
    return run && { past: this.#shapes.get(run.shape)?.past ?? [], ends: run.ends };
  }

  forget(uid: string): void {
    const { shape = '' } = this.#runs.get(uid) ?? {};
    const known = this.#shapes.get(shape);
    this.#runs.delete(uid);
    if (known === undefined) return;
    known.runs -= 1;
    if (known.runs === 0) this.#shapes.delete(shape);
  }

  /** The number of cached shapes. */
  get size(): number {
    return this.#shapes.size;
  }
}
