// Admission control for the small canvases of a connection that need the operator's engine to send their steps. In the
// engine, a run takes about 30 KB of the operator's memory. Runs for which there is no memory wait in Redis. Each queue
// may always have some runs in the engine, so that runs which wait for one queue never block those of another.
import type { BacklogEntry } from '#io/worker-driven-runs/record-store.ts';
import type { LiveCanvasRuns } from '../canvas-runs/live-canvas-runs.ts';

/** The backlog queue of runs that the engine will end soon, such as failed ones. No real queue has this name. */
export const ENDING = '';

const RESERVE_FOR_ENDING = 1_000;
const RESERVE_PER_QUEUE = 100;
const MAX_RESERVES = 20;
/** A run that is due later than this waits in Redis, unless the engine has fewer than `MAX_RUNS_BEFORE_EARLY` runs. */
const DUE_SOON_MS = 30_000;
const MAX_RUNS_BEFORE_EARLY = 1_000;

export class EngineCapacity {
  readonly #liveRuns: Pick<LiveCanvasRuns, 'runs'>;
  readonly #hasCapacity: (more: number) => boolean;
  /** The runs that were admitted and have not arrived yet. */
  readonly #arriving = new Set<string>();
  /** The runs that use the reserve of each queue. */
  readonly #onReserve = new Map<string, Set<string>>();

  /** `hasCapacity` returns whether the operator has memory for `more` additional runs. */
  constructor(liveRuns: Pick<LiveCanvasRuns, 'runs'>, hasCapacity: (more: number) => boolean) {
    this.#liveRuns = liveRuns;
    this.#hasCapacity = hasCapacity;
  }

  /**
   * Decides whether a run may enter the engine. If so, call `arrived` afterwards. `isFull` means that another limit of
   * the engine is reached.
   */
  admit({ queue, name, dueAtMs }: BacklogEntry, nowMs: number, isFull = false): boolean {
    const more = this.#arriving.size + 1;
    const isAdmitted =
      dueAtMs > nowMs + DUE_SOON_MS
        ? !isFull && this.#liveRuns.runs.size + more <= MAX_RUNS_BEFORE_EARLY
        : (!isFull && this.#hasCapacity(queue === ENDING ? more - RESERVE_FOR_ENDING : more)) ||
          this.#reserve(queue, name);
    if (isAdmitted) this.#arriving.add(name);
    return isAdmitted;
  }

  /** Call it when an admitted run is in the engine, or will not get there. */
  arrived(name: string): void {
    this.#arriving.delete(name);
  }

  /** Frees the reserves of runs that have left the engine. */
  prune(): void {
    for (const [queue, names] of this.#onReserve) {
      for (const name of names) if (!this.#arriving.has(name) && !this.#liveRuns.runs.has(name)) names.delete(name);
      if (names.size === 0) this.#onReserve.delete(queue);
    }
  }

  #reserve(queue: string, name: string): boolean {
    const names = this.#onReserve.get(queue) ?? new Set();
    if (names.size >= RESERVE_PER_QUEUE || (names.size === 0 && this.#onReserve.size >= MAX_RESERVES)) return false;
    this.#onReserve.set(queue, names.add(name));
    return true;
  }
}
