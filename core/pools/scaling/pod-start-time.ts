// Tracks how long the pods of a pool take to become ready, as the median of the latest measurements in
// `status.podStart`, and in which phases. `startAhead` uses the median to decide how early to start pods.
import { parseDurationMs } from '#core/base/duration.ts';
import { podStartSampleSize, type PodStart } from '#core/resources/worker-pool/start-ahead.ts';
import { isSamePhase, maxStartPhases, type StartPhase } from '#core/resources/worker-pool/start-phases.ts';

/** How far the start of a pod has come. */
export interface StartProgress {
  readonly phase: StartPhase;
  readonly sinceMs: number;
  /** The time spent in the phases that it has left. One that recurs, as when a server restarts, has one entry. */
  readonly earlier: readonly { readonly phase: StartPhase; readonly ms: number }[];
}

export function enterPhase(progress: StartProgress | undefined, phase: StartPhase, nowMs: number): StartProgress {
  if (progress !== undefined && isSamePhase(progress.phase, phase)) return progress;
  return { phase, sinceMs: nowMs, earlier: progress === undefined ? [] : timesOf(progress, nowMs) };
}

function timesOf({ phase, sinceMs, earlier }: StartProgress, nowMs: number): StartProgress['earlier'] {
  const at = earlier.findIndex((each) => isSamePhase(each.phase, phase));
  const entry = { phase, ms: (earlier[at]?.ms ?? 0) + nowMs - sinceMs };
  return at === -1 ? [...earlier, entry] : earlier.with(at, entry);
}

const secondsOf = (ms: number): string => `${Math.round(ms / 100) / 10}s`;

/** Adds a start that has ended. Of two middle values the longer is the median, so that pods start early rather than late. */
export function withPodStart(known: PodStart | undefined, progress: StartProgress, nowMs: number): PodStart {
  const times = timesOf(progress, nowMs).filter(({ ms }) => ms > 0);
  const phases = times.slice(-maxStartPhases).map(({ phase, ms }) => ({ ...phase, took: secondsOf(ms) }));
  const newest = secondsOf(times.reduce((sum, { ms }) => sum + ms, 0));
  const latest = [newest, ...(known?.latest ?? [])].slice(0, podStartSampleSize);
  const sorted = latest.toSorted((one, other) => (parseDurationMs(one) ?? 0) - (parseDurationMs(other) ?? 0));
  return { usual: sorted[Math.floor(sorted.length / 2)] ?? newest, latest, phases };
}

/** Returns the median start time, or undefined until a pod has been measured. */
export function typicalStartMs(known: PodStart | undefined): number | undefined {
  return known === undefined ? undefined : parseDurationMs(known.usual);
}
