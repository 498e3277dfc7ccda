// Connects the operator's own scaling decision to the model of a pool. The decision gets what the operator observes:
// queue depths, the ages of pods, and the totals that workers report with their leases. It never sees the trace.
import { defined } from '#core/base/defined.ts';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import type { SizeFacts } from '#core/pools/scaling/size-facts.ts';
import { addWork, meanTaskMs, workSince, type WorkDone } from '#core/pools/scaling/task-time.ts';
import type { ModelPool } from './model-pool.ts';
import { maxPods, nextPollMs, type Autoscaler, type Scenario } from './replay.ts';

/** The operator reads depths four times as often. */
const readingIntervalMs = 1_000;
/** The model cordons and removes surplus pods itself, in the same way for KEDA. */
const workers = [] as const;

/** `QueueDepth` has its default of one task for each slot. */
export function arpeggio({ slots, podStartMs, targetWaitMs }: Scenario, policy: 'Adaptive' | 'QueueDepth'): Autoscaler {
  const limits = { minReplicas: 0, maxReplicas: maxPods, scaleDownDelayMs: 60_000 };
  const spec = { kind: 'Auto', ...limits, slotsPerReplica: slots, tasksPerSlot: 1 } as const;
  const reports = new WorkerReports();
  let memory: SizeMemory = {};
  let startMs: number | undefined;
  const factsOf = (pool: ModelPool, nowMs: number): SizeFacts => {
    const { waiting, inFlight, lastTaskAtMs, pods } = pool;
    const seen = { demand: { waiting, held: 0, inFlight }, replicas: pods.length, ...defined({ lastTaskAtMs }) };
    if (policy === 'QueueDepth') return { nowMs, spec, seen, workers };
    const startingForMs = pods.filter(({ isReady }) => !isReady).map(({ createdAtMs }) => nowMs - createdAtMs);
    const readyPods = pods.length - startingForMs.length;
    if (readyPods > 0) startMs = podStartMs;
    const target = { waitMs: targetWaitMs, ...defined({ taskMs: meanTaskMs(reports.recent) }) };
    const adaptive = { readyPods, startingForMs, startMs, done: reports.total };
    return { nowMs, spec: { ...spec, target }, seen, workers, adaptive };
  };
  let seenChanges = 0;
  let recheckAtMs = 0;
  return (pool, nowMs) => {
    // A report alone does not wake the operator, but other events do: several a second while pods start.
    const hasNewReport = reports.read(pool);
    if (hasNewReport || pool.changes !== seenChanges || nowMs >= recheckAtMs) {
      const decision = decidePoolSize(factsOf(pool, nowMs), memory);
      pool.resize(decision.replicas);
      memory = memoryAfterApply(decision, pool.pods.length);
      seenChanges = pool.changes;
      recheckAtMs = decision.recheckAtMs;
    }
    const atMs = reports.isBehind(pool) ? nowMs : Math.min(pool.nextEventAtMs, recheckAtMs);
    return nextPollMs(atMs, nowMs, readingIntervalMs);
  };
}

/** The work that the workers had done when they last renewed their leases. */
class WorkerReports {
  total: WorkDone = { ended: 0, workedMs: 0 };
  recent: WorkDone | undefined;

  /** Returns whether a worker has reported more work. */
  read(pool: ModelPool): boolean {
    const total = pool.readReports();
    const work = workSince(this.total, total);
    this.total = total;
    this.recent = addWork(this.recent, work);
    return work.ended + work.workedMs > 0;
  }

  isBehind(pool: ModelPool): boolean {
    return pool.inFlight > 0 || pool.done.ended > this.total.ended;
  }
}
