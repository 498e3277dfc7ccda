// Converts the predictions of `startAhead` (expected work for which pods were started early) to and from
// `status.ahead.guesses` of a WorkerPool. The next leader restores them from there, so that their time budgets survive
// a failover.
import { truncateText } from '../../base/truncate.ts';
import { defined } from '../../base/defined.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { msOf } from '../../base/iso-date.ts';
import { plainLine } from '../../base/plain-text.ts';
import { maxPredictionTextLength, type PredictionStatus } from '../../resources/worker-pool/start-ahead.ts';
import { utcText } from '../../schedules/time-text.ts';
import type { Prediction } from './prediction.ts';

/** Times are rounded so that the next operator never has more of the `startAhead` budget left than this one. */
export function predictionToStatus(prediction: Prediction): PredictionStatus {
  const { id, work, workflow, source, expectedAtMs, pods, sinceMs, isKept, spentMs } = prediction;
  return {
    id,
    work: truncateText(plainLine(work), maxPredictionTextLength),
    source,
    expectedAt: utcText(expectedAtMs),
    pods,
    ...defined({ workflow, since: sinceMs === undefined ? undefined : utcText(sinceMs) }),
    ...(isKept ? { kept: true } : {}),
    ...(spentMs > 0 ? { spent: `${Math.ceil(spentMs / 1_000)}s` } : {}),
  };
}

/**
 * Inverse of `predictionToStatus`. A time in the future was written by an operator whose clock is ahead, and counts as
 * now.
 */
export function predictionFromStatus(shown: PredictionStatus, nowMs: number): Prediction {
  const { id, work, workflow, source, expectedAt, pods, since = '', kept = false, spent = '' } = shown;
  return {
    id,
    work,
    source,
    pods,
    isKept: kept,
    ...defined({ workflow }),
    expectedAtMs: msOf(expectedAt) || nowMs,
    sinceMs: pods === 0 ? undefined : Math.min(nowMs, msOf(since) || nowMs),
    spentMs: parseDurationMs(spent) ?? 0,
  };
}
