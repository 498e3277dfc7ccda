// Groups ended task attempts by time for storage in Redis: into statistics per minute and per hour, and into the packed
// entries of the ring buffers that list recent attempts.
import { countingSteps, stepStart } from './kept-limits.ts';
import { packAttempts, type EndedAttempt } from './recorded-attempt.ts';
import { countIn, emptyTally, type Tally } from './tally.ts';

/** A time bucket of a minute or an hour. */
export interface TimeStep {
  readonly stepMs: number;
  readonly startMs: number;
}

export interface StepTallies extends TimeStep {
  /** How much longer the bucket must be retained. */
  readonly keptMs: number;
  readonly byName: Map<string, Tally>;
}

/**
 * Counts attempts in the minute and in the hour in which they ended. An end time in the future, from a skewed clock,
 * counts as now.
 */
export function tallyBySteps(
  byName: ReadonlyMap<string, readonly EndedAttempt[]>,
  nowMs: number,
  maxAgeMs: number,
): StepTallies[] {
  return countingSteps.flatMap(({ stepMs, reachMs }) => {
    const steps = new Map<number, StepTallies>();
    for (const [name, attempts] of byName) {
      for (const attempt of attempts) {
        const startMs = stepStart(Math.min(attempt.endedAtMs, nowMs), stepMs);
        const keptMs = startMs + stepMs + Math.min(reachMs, maxAgeMs) - nowMs;
        const step = steps.get(startMs) ?? { stepMs, startMs, keptMs, byName: new Map<string, Tally>() };
        const tally = step.byName.get(name) ?? emptyTally();
        countIn(tally, attempt);
        steps.set(startMs, step);
        step.byName.set(name, tally);
      }
    }
    return [...steps.values()].filter(({ keptMs }) => keptMs > 0);
  });
}

/** The attempts in one entry of a ring buffer ended less than this long before its `atMs`. */
export const entrySpanMs = 10_000;
const attemptsInEntry = 200;

export interface RingEntry {
  /** When the last of its attempts ended. */
  readonly atMs: number;
  readonly text: string;
}

export function ringEntriesOf(attempts: readonly EndedAttempt[]): readonly RingEntry[] {
  const entries: RingEntry[] = [];
  for (const close of Map.groupBy(attempts, ({ endedAtMs }) => stepStart(endedAtMs, entrySpanMs)).values()) {
    for (let at = 0; at < close.length; at += attemptsInEntry) {
      const part = close.slice(at, at + attemptsInEntry);
      entries.push({ atMs: Math.max(...part.map(({ endedAtMs }) => endedAtMs)), text: packAttempts(part) });
    }
  }
  return entries;
}
