// Reproduces the order in which a Kubernetes ReplicaSet removes pods when it scales down, for the simulated cluster.

/** The properties by which a ReplicaSet ranks a pod. */
export interface RankedPod {
  readonly uid: string;
  readonly isScheduled: boolean;
  readonly isRunning: boolean;
  readonly isReady: boolean;
  /** The annotation `controller.kubernetes.io/pod-deletion-cost`, or 0 without it. */
  readonly deletionCost: number;
  readonly readyForMs: number;
  readonly restarts: number;
  readonly ageMs: number;
}

type Comparison = (one: RankedPod, other: RankedPod) => number;

/** The criteria of Kubernetes (`ActivePodsWithRanks.Less`, without the ranks of nodes), most significant first. */
const comparisons: readonly Comparison[] = [
  (one, other) => Number(one.isScheduled) - Number(other.isScheduled),
  (one, other) => Number(one.isRunning) - Number(other.isRunning),
  (one, other) => Number(one.isReady) - Number(other.isReady),
  (one, other) => one.deletionCost - other.deletionCost,
  // Younger pods go first. Ages are compared on a logarithmic scale, so that the order among pods of a similar age is
  // random.
  (one, other) => magnitude(one.readyForMs) - magnitude(other.readyForMs),
  (one, other) => other.restarts - one.restarts,
  (one, other) => magnitude(one.ageMs) - magnitude(other.ageMs),
  (one, other) => (one.uid < other.uid ? -1 : 1),
];

/** Sorts the pods, with the first one to remove at the front. */
export function inScaleDownOrder<T extends RankedPod>(pods: readonly T[]): readonly T[] {
  return pods.toSorted((one, other) => {
    for (const compare of comparisons) {
      const order = compare(one, other);
      if (order !== 0) return order;
    }
    return 0;
  });
}

function magnitude(ms: number): number {
  return Math.floor(Math.log2(Math.max(1, ms)));
}
