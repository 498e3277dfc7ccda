// Checks invariant P38 at the end of a world with cost accounting: the time that was charged to pods and runs matches
// what they really did, and no time is charged twice.
import { costParts, emptyPoolUsage, type PoolUsage } from '#core/reports/cost/charges.ts';
import type { RunCost } from '#core/reports/cost/run-cost.ts';
import type { StatusCost } from '#core/resources/workflow/cost.ts';
import type { Findings } from '../findings.ts';
import { gpuMsOf, slotMsOf, sumOf, type RealAttempt, type RealPod } from './real-costs.ts';

export interface ChargedRun {
  readonly run: string;
  /** Its cost in Redis. `shown` is its cost in the status. */
  readonly kept: RunCost | undefined;
  readonly shown: StatusCost | undefined;
}

export interface ObservedCosts {
  readonly pods: readonly RealPod[];
  /** By the name of the pool. The tasks of pods that no operator saw are under the empty name. */
  readonly pools: ReadonlyMap<string, PoolUsage>;
  readonly runs: readonly ChargedRun[];
}

/** The delay with which an operator learns of a change of a pod. */
const lagMs = 30;
/** The tolerance for rounding: fractions of GPUs are rounded in each pass. Slots are whole numbers. */
const roundingMs = 100;

/** Throws a `Violation` if the costs are wrong. */
export function checkCosts(costs: ObservedCosts, findings: Findings): void {
  const { pods, pools, runs } = costs;
  for (const pod of pods) checkPod(pod, pools.get(pod.pool) ?? emptyPoolUsage(), findings);
  const all = [...pools.values()];
  const running = sumOf(all, ({ slots }) => slots.runs + slots.plainTasks);
  checkRunningTime(costs, { name: 'all tasks', chargedMs: running, isOwn: () => true }, findings);
  for (const run of runs) checkRunCost(costs, run, findings);
  const parts = [
    ['slotMs', 'slots', 'runs'],
    ['slotIdleMs', 'slots', 'runsIdle'],
    ['gpuMs', 'gpus', 'runs'],
    ['gpuIdleMs', 'gpus', 'runsIdle'],
  ] as const;
  for (const [use, kind, part] of parts) {
    const ofRuns = sumOf(runs, ({ kept }) => kept?.total[use] ?? 0);
    const ofPools = sumOf(all, (each) => each[kind][part]);
    const why = (): string => `the runs have ${ofRuns} ms as ${use}, and the pools have ${ofPools} ms for them`;
    findings.assert('P38', Math.abs(ofRuns - ofPools) <= roundingMs, why);
  }
}

/** The five parts must add up to the lifetime of the pod, and no time may be `unknown` without a cause. */
function checkPod(pod: RealPod, use: PoolUsage, findings: Findings): void {
  const lifeMs = pod.untilMs - pod.fromMs;
  // An operator that starts later gets the start time of a pod from Kubernetes, in whole seconds.
  const maxMs = lifeMs + lagMs + (sawStart(pod) ? 0 : 1_000);
  for (const kind of ['slots', 'gpus'] as const) {
    const chargedMs = sumOf(costParts, (part) => use[kind][part]);
    const why = (): string =>
      `${pod.pool} had ${pod[kind]} ${kind} for ${lifeMs} ms, and has ${JSON.stringify(use[kind])}`;
    const missingMs = pod[kind] * (lifeMs - lagMs) - chargedMs;
    findings.assert('P38', chargedMs <= pod[kind] * maxMs + 1, why);
    findings.assert('P38', missingMs <= 0, why, {
      PodUnwatched: missingMs > 0 && missingMs <= pod[kind] * unwatchedMsOf(pod),
    });
    findings.assert('P38', use[kind].unknown === 0 || !hasAllEvents(pod), () => `${why()}, though no note was lost`);
  }
}

function checkRunCost(costs: ObservedCosts, { run, kept, shown }: ChargedRun, findings: Findings): void {
  const { slotMs = 0, gpuMs = 0 } = kept?.total ?? {};
  const isOwn = (attempt: RealAttempt): boolean => attempt.run === run;
  checkRunningTime(costs, { name: `run ${run}`, chargedMs: slotMs, isOwn }, findings);
  // A task's fraction of the GPUs depends on the other tasks in its pod, so it is exact only if all of them are known.
  const isKnown = (pod: RealPod): boolean =>
    hasAllEvents(pod) && unwatchedMsOf(pod) === 0 && unreportedMsOf(pod, () => true) === 0;
  const usedMs = sumOf(costs.pods, (pod) => gpuMsOf(pod, run));
  if (costs.pods.every((pod) => isKnown(pod) || !pod.attempts.some(isOwn)))
    findings.assert(
      'P38',
      Math.abs(gpuMs - usedMs) <= roundingMs,
      () => `run ${run} used ${usedMs} ms of GPUs, and has ${gpuMs}`,
    );
  const isShown =
    shown?.slotSeconds === undefined ? slotMs < 1_000 : shown.settled && shown.slotSeconds.running === slotMs / 1_000;
  findings.assert('P38', isShown, () => `run ${run} has ${slotMs} ms, and its status shows ${JSON.stringify(shown)}`);
}

interface RunningTime {
  readonly name: string;
  readonly chargedMs: number;
  readonly isOwn: (attempt: RealAttempt) => boolean;
}

/** No more time may be charged than the tasks ran. Any missing time must be in the `unknown` time of their pods. */
function checkRunningTime(
  { pods, pools }: ObservedCosts,
  { name, chargedMs, isOwn }: RunningTime,
  findings: Findings,
): void {
  const ranMsIn = (pod: RealPod): number => slotMsOf(pod.attempts.filter(isOwn));
  const ranMs = sumOf(pods, ranMsIn);
  const missingMsBeyond = (excusedMsOf: (pod: RealPod) => number): number =>
    ranMs -
    chargedMs -
    sumOf(pods, (pod) => Math.min(ranMsIn(pod), (pools.get(pod.pool)?.slots.unknown ?? 0) + excusedMsOf(pod)));
  const missingMs = missingMsBeyond(() => 0);
  findings.assert('P38', chargedMs <= ranMs + 1, () => `${name} ran for ${ranMs} ms, and ${chargedMs} ms are booked`);
  const unreported = (pod: RealPod): number => unreportedMsOf(pod, isOwn);
  const isAccounted = missingMs <= lagMs;
  findings.assert(
    'P38',
    isAccounted,
    () => `${name} ran for ${ranMs} ms, and ${missingMs} ms are neither booked nor unknown`,
    {
      TaskUnreported: !isAccounted && missingMsBeyond(unreported) <= lagMs,
      PodUnwatched: !isAccounted && missingMsBeyond((pod) => unreported(pod) + pod.slots * unwatchedMsOf(pod)) <= lagMs,
    },
  );
}

function hasAllEvents({ hasLostEvents, openWrites }: RealPod): boolean {
  return !hasLostEvents && openWrites === 0;
}

/**
 * The time of the tasks that were never reported to Redis, or so late that their pod could already have been charged as
 * idle.
 */
function unreportedMsOf({ attempts, isHeld }: RealPod, isOwn: RunningTime['isOwn']): number {
  return slotMsOf(attempts.filter((each) => isOwn(each) && each.reportedAtMs - each.fromMs > (isHeld ? 500 : 15_000)));
}

function sawStart({ charges: [first], fromMs }: RealPod): boolean {
  return first !== undefined && first.watchesSinceMs < fromMs;
}

/**
 * The time before the first charge and after the last, unless the operator that saw the pod's start or end charged it.
 */
function unwatchedMsOf(pod: RealPod): number {
  const { charges: bookings, fromMs, untilMs } = pod;
  const alive = bookings.filter(({ watchesSinceMs }) => watchesSinceMs < untilMs);
  const first = alive[0];
  const last = alive.at(-1);
  if (first === undefined || last === undefined) return untilMs - fromMs;
  return (sawStart(pod) ? 0 : first.atMs - fromMs) + Math.max(0, untilMs - last.polledAtMs);
}
