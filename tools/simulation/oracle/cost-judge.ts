import { costParts, emptyPoolUsage, type PoolUsage } from '#core/cost/charges.ts';
import type { RunCost } from '#core/cost/run-cost.ts';
import type { StatusCost } from '#core/resources/cost.ts';
import type { Findings } from './findings.ts';
import { gpuMsOf, slotMsOf, sumOf, type RealAttempt, type RealPod } from './real-costs.ts';

export interface BookedRun {
  readonly run: string;
  /** In Redis, and in the status. */
  readonly kept: RunCost | undefined;
  readonly shown: StatusCost | undefined;
}

export interface JudgedCosts {
  readonly pods: readonly RealPod[];
  /** By the name of the pool. The tasks of pods that no operator saw are under the empty name. */
  readonly pools: ReadonlyMap<string, PoolUsage>;
  readonly runs: readonly BookedRun[];
}

/** An operator hears of a pod a moment late. */
const lagMs = 30;
/** Shares of GPUs are rounded in each turn. Slots are whole. */
const roundingMs = 100;

/** P38: holds what is booked at the end to what the pods and their tasks really did. */
export function judgeCosts(costs: JudgedCosts, findings: Findings): void {
  const { pods, pools, runs } = costs;
  for (const pod of pods) judgePod(pod, pools.get(pod.pool) ?? emptyPoolUsage(), findings);
  const all = [...pools.values()];
  const running = sumOf(all, ({ slots }) => slots.runs + slots.plainTasks);
  judgeRunning(costs, { name: 'all tasks', bookedMs: running, isOwn: () => true }, findings);
  for (const run of runs) judgeRun(costs, run, findings);
  const parts = [
    ['slotMs', 'slots', 'runs'],
    ['slotIdleMs', 'slots', 'runsIdle'],
    ['gpuMs', 'gpus', 'runs'],
    ['gpuIdleMs', 'gpus', 'runsIdle'],
  ] as const;
  for (const [use, kind, part] of parts) {
    const [ofRuns, ofPools] = [
      sumOf(runs, ({ kept }) => kept?.total[use] ?? 0),
      sumOf(all, (each) => each[kind][part]),
    ];
    const why = (): string => `the runs have ${ofRuns} ms as ${use}, and the pools have ${ofPools} ms for them`;
    findings.hold('P38', Math.abs(ofRuns - ofPools) <= roundingMs, why);
  }
}

/** The five parts add up to the life of the pod, and nothing is unknown without a cause. */
function judgePod(pod: RealPod, use: PoolUsage, findings: Findings): void {
  const lifeMs = pod.untilMs - pod.fromMs;
  // Kubernetes tells a later operator the start of a pod in whole seconds.
  const mostMs = lifeMs + lagMs + (sawStart(pod) ? 0 : 1_000);
  for (const kind of ['slots', 'gpus'] as const) {
    const bookedMs = sumOf(costParts, (part) => use[kind][part]);
    const why = (): string =>
      `${pod.pool} had ${pod[kind]} ${kind} for ${lifeMs} ms, and has ${JSON.stringify(use[kind])}`;
    const lacksMs = pod[kind] * (lifeMs - lagMs) - bookedMs;
    findings.hold('P38', bookedMs <= pod[kind] * mostMs + 1, why);
    findings.hold('P38', lacksMs <= 0, why, { PodUnwatched: lacksMs > 0 && lacksMs <= pod[kind] * unwatchedMsOf(pod) });
    findings.hold('P38', use[kind].unknown === 0 || !hasAllNotes(pod), () => `${why()}, though no note was lost`);
  }
}

function judgeRun(costs: JudgedCosts, { run, kept, shown }: BookedRun, findings: Findings): void {
  const { slotMs = 0, gpuMs = 0 } = kept?.total ?? {};
  const isOwn = (attempt: RealAttempt): boolean => attempt.run === run;
  judgeRunning(costs, { name: `run ${run}`, bookedMs: slotMs, isOwn }, findings);
  // A task's share of the GPUs depends on its neighbours, so it is right only where all of them are known.
  const isKnown = (pod: RealPod): boolean =>
    hasAllNotes(pod) && unwatchedMsOf(pod) === 0 && unreportedMsOf(pod, () => true) === 0;
  const usedMs = sumOf(costs.pods, (pod) => gpuMsOf(pod, run));
  if (costs.pods.every((pod) => isKnown(pod) || !pod.attempts.some(isOwn)))
    findings.hold(
      'P38',
      Math.abs(gpuMs - usedMs) <= roundingMs,
      () => `run ${run} used ${usedMs} ms of GPUs, and has ${gpuMs}`,
    );
  const isShown =
    shown?.slotSeconds === undefined ? slotMs < 1_000 : shown.settled && shown.slotSeconds.running === slotMs / 1_000;
  findings.hold('P38', isShown, () => `run ${run} has ${slotMs} ms, and its status shows ${JSON.stringify(shown)}`);
}

interface Running {
  readonly name: string;
  readonly bookedMs: number;
  readonly isOwn: (attempt: RealAttempt) => boolean;
}

/** No more is booked than tasks ran. What is missing is in the unknown time of their pods. */
function judgeRunning({ pods, pools }: JudgedCosts, { name, bookedMs, isOwn }: Running, findings: Findings): void {
  const ranMsIn = (pod: RealPod): number => slotMsOf(pod.attempts.filter(isOwn));
  const ranMs = sumOf(pods, ranMsIn);
  const lacksMsBeyond = (excusedMsOf: (pod: RealPod) => number): number =>
    ranMs -
    bookedMs -
    sumOf(pods, (pod) => Math.min(ranMsIn(pod), (pools.get(pod.pool)?.slots.unknown ?? 0) + excusedMsOf(pod)));
  const lacksMs = lacksMsBeyond(() => 0);
  findings.hold('P38', bookedMs <= ranMs + 1, () => `${name} ran for ${ranMs} ms, and ${bookedMs} ms are booked`);
  const unreported = (pod: RealPod): number => unreportedMsOf(pod, isOwn);
  const isKept = lacksMs <= lagMs;
  findings.hold('P38', isKept, () => `${name} ran for ${ranMs} ms, and ${lacksMs} ms are neither booked nor unknown`, {
    TaskUnreported: !isKept && lacksMsBeyond(unreported) <= lagMs,
    PodUnwatched: !isKept && lacksMsBeyond((pod) => unreported(pod) + pod.slots * unwatchedMsOf(pod)) <= lagMs,
  });
}

function hasAllNotes({ hasLostNotes, openWrites }: RealPod): boolean {
  return !hasLostNotes && openWrites === 0;
}

/** The time of the tasks that Redis heard of only when their pod could have been booked as idle, or never. */
function unreportedMsOf({ attempts, isHeld }: RealPod, isOwn: Running['isOwn']): number {
  return slotMsOf(attempts.filter((each) => isOwn(each) && each.reportedAtMs - each.fromMs > (isHeld ? 500 : 15_000)));
}

function sawStart({ bookings: [first], fromMs }: RealPod): boolean {
  return first !== undefined && first.watchesSinceMs < fromMs;
}

/** The time before the first booking and after the last, unless the operator that saw the start or the end booked it. */
function unwatchedMsOf(pod: RealPod): number {
  const { bookings, fromMs, untilMs } = pod;
  const alive = bookings.filter(({ watchesSinceMs }) => watchesSinceMs < untilMs);
  const [first, last] = [alive[0], alive.at(-1)];
  if (first === undefined || last === undefined) return untilMs - fromMs;
  return (sawStart(pod) ? 0 : first.atMs - fromMs) + Math.max(0, untilMs - last.lookedAtMs);
}
