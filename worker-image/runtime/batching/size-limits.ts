// Lowers the batch size of a task in this worker after a batch has exceeded a time limit that its calls keep alone.

/** The cause may have been a slow moment, so a lowered size doubles again after this long. */
const MIN_RECOVERY_MS = 600_000;
/** A longer time limit delays that, so that batches which time out take at most 1% of a slot's time. */
const RECOVERY_FACTOR = 100;

export class SizeLimits {
  readonly #lowered = new Map<string, { size: number; sinceMs: number; recoveryMs: number }>();

  sizeOf(task: string, declared: number, nowMs: number): number {
    const lowered = this.#lowered.get(task);
    if (lowered === undefined) return declared;
    const doublings = Math.floor(Math.max(0, nowMs - lowered.sinceMs) / lowered.recoveryMs);
    return Math.min(declared, lowered.size * 2 ** doublings);
  }

  halve(task: string, size: number, { tookMs, nowMs }: { readonly tookMs: number; readonly nowMs: number }): void {
    const recoveryMs = Math.max(MIN_RECOVERY_MS, RECOVERY_FACTOR * tookMs);
    this.#lowered.set(task, { size: Math.ceil(size / 2), sinceMs: nowMs, recoveryMs });
  }
}
