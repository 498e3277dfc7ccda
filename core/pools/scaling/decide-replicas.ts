// The stage of `decidePoolSize` that applies the spec: from the demand on a pool's queues and its recent history to a
// replica count and a reason. The count rises immediately, and falls only after `scaleDownDelay`.
import { type Demand, sumDemand } from './demand.ts';

/** No task should wait longer than `waitMs`. */
export interface WaitTarget {
  readonly waitMs: number;
  /** How long a task takes. Absent while unknown. */
  readonly taskMs?: number;
}

/** The state of a pool's windows at one moment. */
export interface WindowState {
  /** A sentence on the window that sets the minimum. Absent if none raises it. */
  readonly raisedBy?: string;
  /** A sentence on the first invalid window. Such a window stays closed. */
  readonly problem?: string;
  /** No window opens or closes before this time. */
  readonly recheckAtMs: number;
}

/** How the number of a pool's pods is chosen. */
export type ScalingSpec = { readonly kind: 'Fixed'; readonly replicas: number } | AutoscalingSpec;

export interface AutoscalingSpec {
  readonly kind: 'Auto';
  /** The minimum that applies now, which an open window may have raised. */
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly windows?: WindowState;
  /** The capacity of one pod: how many tasks it runs at once. */
  readonly slotsPerReplica: number;
  /** How many waiting or running tasks are allowed per slot before another pod is needed. */
  readonly tasksPerSlot: number;
  /** The target from which `tasksPerSlot` was derived, if the spec gives a waiting time instead of a number. */
  readonly target?: WaitTarget;
  readonly scaleDownDelayMs: number;
  /** How long the last pod stays after the last task. Default: `scaleDownDelayMs`. */
  readonly idleTimeoutMs?: number | undefined;
  /** How long the adaptive policy may keep spare pods after the last task. Default: `defaultMaxIdleMs`. */
  readonly maxIdleMs?: number | undefined;
}

export interface ScalingObservation {
  /** Absent while the depth of a queue is not known. */
  readonly demand?: Demand;
  /** The part of the demand that is known, while the whole is not. */
  readonly partialDemand?: Demand;
  /** Slots of running pods that cannot be used, because a task there has to run alone. Default 0. */
  readonly closedSlots?: number;
  /** The pods that the demand calls for, if the adaptive policy has computed them. Default: by `tasksPerSlot`. */
  readonly needed?: number | undefined;
  /** The current replica count. */
  readonly replicas: number;
  /** The replica count of the previous decision. Absent at the first decision. */
  readonly asked?: number | undefined;
  /** How many of `replicas` exist only for expected work (`startAhead`). The delays do not keep them. Default 0. */
  readonly ahead?: number;
  /** When the pool last had a task, which may have come and gone between two decisions. Absent if unknown. */
  readonly lastTaskAtMs?: number;
}

/** The minimum delay before a scale-down, because there is no work for a moment between two steps of a chain. */
const minDelayMs = 1_000;

/**
 * The replica counts that were desired within the last `scaleDownDelay`, each with the time until which it was desired.
 * The largest and oldest comes first. Pods are removed only when no larger count was desired during the whole delay.
 */
export type ScalingHistory = readonly { readonly wanted: number; readonly untilMs: number }[];

export type ScalingReason =
  | 'Fixed'
  | 'Paused'
  | 'Demand'
  | 'NoDemand'
  | 'MinReplicas'
  | 'Window'
  | 'MaxReplicas'
  | 'ScaleDownDelay'
  | 'IdleTimeout'
  | 'StartAhead'
  | 'VerifyTemplate'
  | 'DeclareBindings'
  | 'HoldsCountdowns'
  | 'OtherScaler'
  | 'ExpectedLoad'
  | 'RecurringBursts'
  | 'KeptWarm'
  | 'Stalled'
  | 'UnknownDepth';

export type ScalingLimit = 'WithinBounds' | 'TooManyReplicas' | 'TooFewReplicas' | 'NotAutoscaled' | 'UnknownDepth';

export interface ScalingVerdict {
  readonly replicas: number;
  readonly reason: ScalingReason;
  /** Whether `minReplicas` or `maxReplicas` changed the count that the demand calls for. */
  readonly limit: ScalingLimit;
  /** To be passed to the next call. */
  readonly history: ScalingHistory;
  /** When the verdict will change even if its inputs do not, in milliseconds of the same clock as `nowMs`. */
  readonly recheckAtMs?: number;
}

/** A paused pool has no pods. */
export const pausedVerdict: ScalingVerdict = { replicas: 0, reason: 'Paused', limit: 'NotAutoscaled', history: [] };

/**
 * Decides how many pods a pool should have: enough for its demand, within its limits. While the depth of a queue is
 * unknown, the count may rise for the other queues, but does not fall.
 *
 * Without a history, the current count is treated as desired until now. So is a count that somebody else raised: if two
 * operators lead at once and observe different things, they must not keep undoing each other's changes.
 */
export function decideReplicas(
  spec: ScalingSpec,
  seen: ScalingObservation,
  history: ScalingHistory | undefined,
  nowMs: number,
): ScalingVerdict {
  if (spec.kind === 'Fixed') {
    return { replicas: spec.replicas, reason: 'Fixed', limit: 'NotAutoscaled', history: [] };
  }
  const { delayMs, idleMs } = delaysOf(spec);
  const past = historyUntilNow(seen, history, nowMs, idleMs);
  if (seen.demand === undefined) {
    const atLeast = seen.partialDemand === undefined ? 0 : podsFor(seen.partialDemand, seen, spec);
    const replicas = clamp(Math.max(seen.replicas, atLeast), spec);
    const held = extend(past, withoutAhead(replicas, seen), nowMs);
    const reason = atLeast > 0 && atLeast >= replicas ? reasonOf(atLeast, replicas, spec) : 'UnknownDepth';
    return { replicas, reason, limit: 'UnknownDepth', history: held };
  }
  const needed = seen.needed ?? podsFor(seen.demand, seen, spec);
  const wanted = clamp(needed, spec);
  const next = extend(past, wanted, nowMs);
  const settled = { reason: reasonOf(needed, wanted, spec), limit: limitOf(needed, wanted), history: next };
  return delayScaleDown({ ...settled, replicas: wanted }, { spec, current: seen.replicas, delayMs, idleMs, nowMs });
}

function podsFor(demand: Demand, { closedSlots = 0 }: ScalingObservation, spec: AutoscalingSpec): number {
  return Math.ceil((sumDemand(demand) + closedSlots * spec.tasksPerSlot) / (spec.slotsPerReplica * spec.tasksPerSlot));
}

/** Counts `used` pods, which were started ahead and have just received their work, as desired until now. */
export function keepUsedPods(
  verdict: ScalingVerdict,
  used: number,
  { spec, seen, nowMs }: { readonly spec: ScalingSpec; readonly seen: ScalingObservation; readonly nowMs: number },
): ScalingVerdict {
  const wanted = verdict.history.at(-1)?.wanted;
  if (spec.kind === 'Fixed' || wanted === undefined || used <= wanted) return verdict;
  const history = extend(extend(verdict.history, used, nowMs), wanted, nowMs);
  const context = { spec, current: seen.replicas, ...delaysOf(spec), nowMs };
  const delayed = delayScaleDown({ ...verdict, replicas: wanted, history }, context);
  return delayed.replicas < verdict.replicas ? { ...verdict, history } : delayed;
}

function delaysOf({ scaleDownDelayMs, idleTimeoutMs = 0 }: AutoscalingSpec) {
  const delayMs = Math.max(minDelayMs, scaleDownDelayMs);
  return { delayMs, idleMs: Math.max(delayMs, idleTimeoutMs) };
}

/** Returns the history up to now, including pods that count as desired although no verdict requested them. */
function historyUntilNow(
  seen: ScalingObservation,
  history: ScalingHistory | undefined,
  nowMs: number,
  idleMs: number,
): ScalingHistory {
  const { replicas, asked = replicas } = seen;
  const known = withLastTask(continuedUntil(history ?? [], nowMs, idleMs), seen, nowMs - idleMs);
  return history === undefined || replicas > asked ? extend(known, withoutAhead(replicas, seen), nowMs) : known;
}

/** One pod counts as desired until the last task, unless that was before `sinceMs`. */
function withLastTask(history: ScalingHistory, { lastTaskAtMs }: ScalingObservation, sinceMs: number): ScalingHistory {
  const wantedUntilMs = history.findLast(({ wanted }) => wanted > 0)?.untilMs ?? sinceMs;
  if (lastTaskAtMs === undefined || lastTaskAtMs <= wantedUntilMs) return history;
  return [...extend(history, 1, lastTaskAtMs), ...history.filter(({ wanted }) => wanted === 0)];
}

function withoutAhead(replicas: number, { ahead = 0 }: ScalingObservation): number {
  return Math.max(0, replicas - ahead);
}

interface ScaleDownContext {
  readonly spec: AutoscalingSpec;
  readonly current: number;
  readonly delayMs: number;
  readonly idleMs: number;
  readonly nowMs: number;
}

/** Delays a scale-down: pods are removed only after the delay, and the last one only after the idle timeout. */
function delayScaleDown(
  settled: ScalingVerdict,
  { spec, current, delayMs, idleMs, nowMs }: ScaleDownContext,
): ScalingVerdict {
  const { replicas: wanted, history } = settled;
  const peak = history.find(({ untilMs }) => untilMs > nowMs - delayMs) ?? { wanted, untilMs: nowMs };
  // Keeps as many of the existing pods as were desired at any time within the delay.
  const kept = Math.min(peak.wanted, current);
  if (kept > wanted) {
    const recheckAtMs = peak.untilMs + delayMs;
    return { ...settled, replicas: clamp(kept, spec), reason: 'ScaleDownDelay', recheckAtMs };
  }
  const last = history.findLast((entry) => entry.wanted > 0);
  if (wanted > 0 || current === 0 || last === undefined) return settled;
  return { ...settled, replicas: 1, reason: 'IdleTimeout', recheckAtMs: last.untilMs + idleMs };
}

/** Extends the newest entry until now, and drops the entries that are older than the delay. */
function continuedUntil(history: ScalingHistory, nowMs: number, delayMs: number): ScalingHistory {
  return history
    .map((entry, at) => (at === history.length - 1 ? { ...entry, untilMs: nowMs } : entry))
    .filter(({ untilMs }) => untilMs > nowMs - delayMs);
}

/** Appends the newest count, and drops smaller ones, which can never be the peak again. */
function extend(history: ScalingHistory, wanted: number, nowMs: number): ScalingHistory {
  return [...history.filter((entry) => entry.wanted > wanted), { wanted, untilMs: nowMs }];
}

function clamp(replicas: number, { minReplicas, maxReplicas }: { minReplicas: number; maxReplicas: number }): number {
  return Math.min(maxReplicas, Math.max(minReplicas, replicas));
}

function reasonOf(needed: number, wanted: number, { windows }: AutoscalingSpec): ScalingReason {
  if (needed > wanted) return 'MaxReplicas';
  if (needed < wanted) return windows?.raisedBy === undefined ? 'MinReplicas' : 'Window';
  return wanted === 0 ? 'NoDemand' : 'Demand';
}

function limitOf(needed: number, wanted: number): ScalingLimit {
  if (needed > wanted) return 'TooManyReplicas';
  return needed < wanted ? 'TooFewReplicas' : 'WithinBounds';
}
