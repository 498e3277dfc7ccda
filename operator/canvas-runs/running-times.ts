// Measures how long each CanvasRun (a run without a Workflow object) has had a task running, by sampling the stored
// state of its tasks. A run that reaches its queue's `workflowAfter` gets a Workflow.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { slotBytes, slotStates, type Slots } from '#core/workflow/state/slots.ts';

interface SampledRun {
  readonly run: StoredCanvasRun;
  readonly slots: Slots | undefined;
}

interface RunningTime {
  readonly ms: number;
  /** When a task of the run was last seen running. */
  readonly runningAtMs: number;
}

const minPruneSize = 1_000;

/** Time in a queue and countdowns do not count. A new leader counts from zero. */
export class RunningTimes {
  readonly #times = new Map<string, RunningTime>();
  #sampledAtMs = -Infinity;
  #pruneFrom = minPruneSize;

  /** Takes one sample, and returns the runs that have been running for long enough. */
  sample<T extends SampledRun>(runs: readonly T[], nowMs: number): T[] {
    const before = this.#sampledAtMs;
    this.#sampledAtMs = nowMs;
    const long = runs.filter(({ run: { metadata, objectless }, slots }) => {
      const { ms: earlierMs = 0, runningAtMs } = this.#times.get(metadata.uid) ?? {};
      const isRunning = hasRunning(slots);
      const ms = isRunning && runningAtMs === before ? earlierMs + nowMs - before : earlierMs;
      if (isRunning) this.#times.set(metadata.uid, { ms, runningAtMs: nowMs });
      return ms > 0 && ms >= (objectless.workflowAfterMs ?? 0);
    });
    if (this.#times.size >= this.#pruneFrom) this.#prune(new Set(runs.map(({ run }) => run.metadata.uid)));
    return long;
  }

  #prune(seen: ReadonlySet<string>): void {
    for (const uid of this.#times.keys()) if (!seen.has(uid)) this.#times.delete(uid);
    this.#pruneFrom = Math.max(minPruneSize, this.#times.size * 2);
  }
}

function hasRunning(slots: Slots = new Uint8Array()): boolean {
  for (let at = 0; at < slots.length; at += slotBytes) if (slots[at] === slotStates.Running) return true;
  return false;
}
