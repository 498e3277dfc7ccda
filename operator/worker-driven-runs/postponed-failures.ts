// Postpones the takeover of failed worker-driven runs (small canvases whose workers send each next step) while the
// connection's workers are busy. A takeover costs as much as dozens of successful runs, and nobody waits for that of a
// chain whose workers have already stored its failure. Such runs wait in the engine's backlog in Redis.
import { statusOf } from '#core/celery/results/result-meta.ts';
import { mayPostponeTakeover } from '#core/runs/worker-driven/audit-verdict.ts';
import { lastClaimAtMs, stepsInFlight, type RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { BacklogEntry, RecordPoll } from '#io/worker-driven-runs/record-store.ts';
import type { AuditScope } from './audit-scope.ts';
import { ENDING } from './engine-capacity.ts';

/** Workers count as busy for one window after they have ended this many steps within one. */
const BUSY_STEPS = 100;
const WINDOW_MS = 500;
const MAX_DELAY_MS = 5_000;

export class PostponedFailures {
  readonly #scope: Pick<AuditScope, 'engine' | 'store'>;
  #previous = { nowMs: Infinity, done: Infinity };
  #window = { beganAtMs: -Infinity, steps: 0 };
  #busyUntilMs = -Infinity;

  constructor(scope: Pick<AuditScope, 'engine' | 'store'>) {
    this.#scope = scope;
  }

  /** Estimates how many steps have ended since the previous poll. Runs that have left since then make it too low. */
  observe({ nowMs, records, counts: { done } }: RecordPoll): void {
    const previous = this.#previous;
    const ended = records.filter((each) => lastClaimAtMs(each) > previous.nowMs && stepsInFlight(each).length === 0);
    if (nowMs - this.#window.beganAtMs > WINDOW_MS) this.#window = { beganAtMs: nowMs, steps: 0 };
    const steps = Math.max(ended.length, done - previous.done);
    this.#window.steps += steps;
    if (steps > 0 && this.#window.steps >= BUSY_STEPS) this.#busyUntilMs = nowMs + WINDOW_MS;
    this.#previous = { nowMs, done };
  }

  /** Puts the runs that can wait into the backlog, and returns the others. Throws what the stores throw. */
  async postpone(ending: readonly RunRecord[], nowMs: number): Promise<readonly RunRecord[]> {
    const { engine, store } = this.#scope;
    const candidates = ending.flatMap((record) => {
      const entry = { queue: ENDING, name: record.name, dueAtMs: lastClaimAtMs(record) + MAX_DELAY_MS };
      return mayPostponeTakeover(record) && this.isHeld(entry, nowMs) ? [{ id: record.id, entry }] : [];
    });
    if (candidates.length === 0) return ending;
    const glances = await engine.ports.results.preview(candidates.map(({ id }) => id));
    const postponed = candidates.filter((_, at) => statusOf(glances[at]?.head ?? '') === 'FAILURE');
    await Promise.all(postponed.map(({ entry }) => store.records.defer(entry)));
    const names = new Set(postponed.map(({ entry }) => entry.name));
    return ending.filter(({ name }) => !names.has(name));
  }

  /** Whether a run stays in the backlog although the engine may have capacity for it. */
  isHeld({ queue, dueAtMs }: BacklogEntry, nowMs: number): boolean {
    return queue === ENDING && nowMs < Math.min(dueAtMs, this.#busyUntilMs);
  }
}
