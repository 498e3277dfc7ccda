// Converts the predictions of `startAhead` to and from `status.ahead.guesses` of a WorkerPool. The next leader restores
// them from there, so that their time budgets survive a failover.
import { cutText } from '../../base/cut-text.ts';
import { defined } from '../../base/defined.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { msOf } from '../../base/iso-date.ts';
import { plainLine } from '../../base/plain-text.ts';
import { mostGuessCharacters, type ShownGuess } from '../../resources/start-ahead.ts';
import { utcText } from '../../schedules/time-text.ts';
import type { Guess } from './guess.ts';

/** Times are rounded so that the next operator never has more of the `startAhead` budget left than this one. */
export function shownGuess(guess: Guess): ShownGuess {
  const { id, work, workflow, source, expectedAtMs, pods, sinceMs, isKept, spentMs } = guess;
  return {
    ...{ id, work: cutText(plainLine(work), mostGuessCharacters), source, expectedAt: utcText(expectedAtMs), pods },
    ...defined({ workflow, since: sinceMs === undefined ? undefined : utcText(sinceMs) }),
    ...(isKept ? { kept: true } : {}),
    ...(spentMs > 0 ? { spent: `${Math.ceil(spentMs / 1_000)}s` } : {}),
  };
}

/**
 * Inverse of `predictionToStatus`. A time in the future was written by an operator whose clock is ahead, and counts as
 * now.
 */
export function guessOf(shown: ShownGuess, nowMs: number): Guess {
  const { id, work, workflow, source, expectedAt, pods, since = '', kept = false, spent = '' } = shown;
  return {
    ...{ id, work, source, pods, isKept: kept, ...defined({ workflow }) },
    expectedAtMs: msOf(expectedAt) || nowMs,
    sinceMs: pods === 0 ? undefined : Math.min(nowMs, msOf(since) || nowMs),
    spentMs: parseDurationMs(spent) ?? 0,
  };
}
