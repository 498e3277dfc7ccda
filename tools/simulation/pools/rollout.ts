// Simulates one step of a Kubernetes Deployment's rolling update: how many pods to create, and which to stop.
import { inScaleDownOrder } from './scale-down-order.ts';
import type { SimulatedPod } from './simulated-pod.ts';

/** The next step from the existing pods towards the desired ones. */
export interface PlannedPods {
  readonly coming: number;
  readonly leaving: readonly SimulatedPod[];
}

/** Plans a rolling update with `maxSurge` and `maxUnavailable` of 25%. Without old pods, that is plain scaling. */
export function plannedPods(
  active: readonly SimulatedPod[],
  { hash, replicas, nowMs }: { readonly hash: string; readonly replicas: number; readonly nowMs: number },
): PlannedPods {
  const fresh = active.filter((pod) => pod.hash === hash);
  const old = active.filter((pod) => pod.hash !== hash);
  const maxPods = replicas + (old.length === 0 ? 0 : Math.ceil(replicas / 4));
  const coming = Math.max(0, Math.min(replicas - fresh.length, maxPods - active.length));
  const minReady = replicas - Math.floor(replicas / 4);
  const ready = active.filter(({ isReady }) => isReady).length;
  const unready = old.filter(({ isReady }) => !isReady).length;
  const spare = old.length === 0 ? 0 : Math.min(old.length, unready + Math.max(0, ready - minReady));
  const leaving = [...firstOf(old, spare, nowMs), ...firstOf(fresh, fresh.length - replicas, nowMs)];
  return { coming, leaving };
}

function firstOf(pods: readonly SimulatedPod[], count: number, nowMs: number): readonly SimulatedPod[] {
  if (count <= 0) return [];
  return inScaleDownOrder(pods.map((pod) => pod.rankAt(nowMs)))
    .slice(0, count)
    .map(({ pod }) => pod);
}
