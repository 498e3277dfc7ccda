// A prediction is expected work for which a pool has started or kept pods early (`startAhead`). This file has its time
// budget, the rule for when expected work may start or keep pods, and the measure of what a prediction saved or wasted.
import type { ExpectedWork } from './expected-work.ts';

/** Expected work for which a pool has pods, or had some. */
export interface Prediction extends Pick<ExpectedWork, 'id' | 'work' | 'workflow'> {
  readonly source: string;
  readonly expectedAtMs: number;
  readonly pods: number;
  /** Since when it has had pods. Present exactly while `pods` is above 0. */
  readonly sinceMs?: number | undefined;
  /** Whether the pods already existed at `sinceMs`, and were kept instead of started. */
  readonly isKept: boolean;
  /** How long it had pods before `sinceMs`. */
  readonly spentMs: number;
  /** Since when the work is no longer expected. */
  readonly goneSinceMs?: number | undefined;
}

/** How far ahead of work a pool acts, in milliseconds. */
export interface AheadTimes {
  /** How long one prediction may have pods. */
  readonly budgetMs: number;
  /** Pods are started when the work is due within this time. */
  readonly leadMs: number;
  /** Existing pods are kept when the work is due within this time. */
  readonly keepMs: number;
}

/** The approximate time that an idle pod needs to terminate, which counts towards `startAhead`. */
const podShutdownMs = 2_000;
const minKeepMs = 60_000;
/**
 * No pods are started for work that is nearer than this. It will cause a scale-up itself in a moment, and may already
 * be counted as demand.
 */
const tooNearMs = 500;

/** `limitMs` is `startAhead`. While the start time of pods is unknown, they start as early as the limit allows. */
export function aheadTimesOf(limitMs: number, startMs: number | undefined): AheadTimes {
  const budgetMs = limitMs - Math.min(podShutdownMs, limitMs / 20);
  // The remainder of the budget is for work that arrives slightly late.
  const farthestMs = 0.9 * budgetMs;
  const leadMs = Math.min(farthestMs, startMs === undefined ? Infinity : 1.05 * startMs + 2_000);
  return { budgetMs, leadMs, keepMs: Math.min(farthestMs, Math.max(minKeepMs, 2 * leadMs)) };
}

/** Returns how much longer a prediction may have pods. */
export function remainingBudgetMsOf(
  prediction: Prediction | undefined,
  { budgetMs }: AheadTimes,
  nowMs: number,
): number {
  return budgetMs - (prediction?.spentMs ?? 0) - (nowMs - (prediction?.sinceMs ?? nowMs));
}

/** Decides whether expected work may start pods now, may only keep existing ones, or neither (undefined). */
export function podRequestOf(
  { atMs, isLate = false }: ExpectedWork,
  prediction: Prediction | undefined,
  times: AheadTimes,
  nowMs: number,
): 'Start' | 'Keep' | undefined {
  const inMs = Math.max(0, atMs - nowMs);
  if (inMs > times.keepMs || inMs >= remainingBudgetMsOf(prediction, times, nowMs)) return undefined;
  if (isLate) return prediction?.sinceMs === undefined ? undefined : 'Keep';
  return inMs <= times.leadMs && inMs >= tooNearMs ? 'Start' : 'Keep';
}

/** The outcome of a prediction whose pods were used or released. */
export interface PredictionOutcome {
  readonly isUsed: boolean;
  readonly pods: number;
  /** How much longer the work would have waited for a pod. */
  readonly savedMs: number;
  /** The pod time, summed over all pods, that would not have been spent without the prediction. */
  readonly wastedMs: number;
}

export function predictionOutcomeOf(
  prediction: Prediction,
  isUsed: boolean,
  startMs: number | undefined,
  nowMs: number,
): PredictionOutcome {
  const { pods, sinceMs = nowMs, isKept } = prediction;
  const heldMs = Math.max(0, nowMs - sinceMs);
  if (!isUsed) return { isUsed, pods, savedMs: 0, wastedMs: pods * heldMs };
  if (isKept) return { isUsed, pods, savedMs: startMs ?? 0, wastedMs: pods * heldMs };
  const savedMs = Math.min(heldMs, startMs ?? Infinity);
  return { isUsed, pods, savedMs, wastedMs: pods * (heldMs - savedMs) };
}
