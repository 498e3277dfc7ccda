// Tracks how long the pods of a pool take to become ready, as the median of the latest measurements in
// `status.podStart`. `startAhead` uses it to decide how early to start pods.
import { parseDurationMs } from '#core/base/duration.ts';
import { podStartSampleSize, type PodStart } from '#core/resources/worker-pool/start-ahead.ts';

/** Adds one measurement. Of two middle values the longer is the median, so that pods start early rather than late. */
export function withPodStart(known: PodStart | undefined, tookMs: number): PodStart {
  const newest = `${Math.round(tookMs / 100) / 10}s`;
  const latest = [newest, ...(known?.latest ?? [])].slice(0, podStartSampleSize);
  const sorted = latest.toSorted((one, other) => (parseDurationMs(one) ?? 0) - (parseDurationMs(other) ?? 0));
  return { usual: sorted[Math.floor(sorted.length / 2)] ?? newest, latest };
}

/** Returns the median start time, or undefined until a pod has been measured. */
export function typicalStartMs(known: PodStart | undefined): number | undefined {
  return known === undefined ? undefined : parseDurationMs(known.usual);
}
