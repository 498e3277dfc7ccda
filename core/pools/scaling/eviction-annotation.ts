// Decides when to annotate a worker pod as busy or idle, so that node autoscalers such as the Cluster Autoscaler do not
// evict a pod that is running tasks. Changes are delayed to avoid a write for every short task.

/** A period in which a pod has been continuously busy, or continuously idle. */
export interface ActivityPeriod {
  readonly isBusy: boolean;
  readonly sinceMs: number;
}

/** What a pod's annotations say to programs that remove nodes. Undefined until the pod is first annotated. */
export type EvictionState = 'Busy' | 'Idle';

/** A pod is marked as busy only after this time, because tasks of a few seconds are not worth a write. */
const busyAfterMs = 10_000;
/**
 * A pod is marked as idle only after this time. Most idle pods are deleted by then, and nodes are removed only after
 * ten minutes.
 */
const idleAfterMs = 120_000;

/** Continues the period of a pod, or starts a new one if the pod has become busy or idle. */
export function continuedPeriod(before: ActivityPeriod | undefined, isBusy: boolean, nowMs: number): ActivityPeriod {
  return before?.isBusy === isBusy ? before : { isBusy, sinceMs: nowMs };
}

/** Returns the annotation to write now, or else when to check again. Both are absent if the annotations are correct. */
export function decideEvictionState(
  { isBusy, sinceMs }: ActivityPeriod,
  annotated: EvictionState | undefined,
  nowMs: number,
): { readonly note?: EvictionState; readonly atMs?: number } {
  const wantedState = isBusy ? 'Busy' : 'Idle';
  if (wantedState === annotated) return {};
  const atMs = sinceMs + (isBusy ? busyAfterMs : idleAfterMs);
  return atMs <= nowMs ? { note: wantedState } : { atMs };
}
