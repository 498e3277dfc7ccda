// Detects workers that run tasks but write no attempt events (reports of task starts and ends), as those of versions
// 0.1.0 and 0.2.0 do, by comparing their leases over time. The aggregator records such periods as gaps, so that users
// learn that statistics are incomplete.
import type { WorkerLease } from '#io/brokers/broker-depths.ts';

/** A worker that reports its attempts has written an event within this time. */
const reportsWithinMs = 20_000;

/** One instance serves one namespace. */
export class NonReportingWorkers {
  /** By pod UID: how many tasks had ended there, and since when it has worked without writing an event. */
  #seen = new Map<string, { readonly ended: number; readonly sinceMs: number | undefined }>();

  /**
   * `leases` are those of the pods from which the record has no events. Returns since when one of them has worked
   * without reporting, and then starts that pod's period anew.
   */
  check(leases: readonly WorkerLease[], nowMs: number): number | undefined {
    const before = this.#seen;
    const overdue: number[] = [];
    this.#seen = new Map();
    for (const lease of leases) {
      const [{ podUid }, ended] = [lease, endedCountOf(lease)];
      const known = before.get(podUid) ?? { ended, sinceMs: undefined };
      const sinceMs = known.sinceMs ?? (hasWorked(lease, known.ended) ? nowMs : undefined);
      const isOverdue = sinceMs !== undefined && nowMs - sinceMs >= reportsWithinMs;
      if (isOverdue) overdue.push(sinceMs);
      this.#seen.set(podUid, { ended, sinceMs: isOverdue ? undefined : sinceMs });
    }
    return overdue.length === 0 ? undefined : Math.min(...overdue);
  }
}

function endedCountOf({ done }: WorkerLease): number {
  return done?.ended ?? 0;
}

/** `busy` may count a message that only waits in the worker, but workers of version 0.1.0 report nothing better. */
function hasWorked({ busy, done }: WorkerLease, endedBefore: number): boolean {
  return done === undefined ? busy > 0 : done.running > 0 || done.ended > endedBefore;
}
