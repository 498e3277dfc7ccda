// Plans a scale-down that interrupts no task. It chooses the pods to remove and cordons them, so that they take no more
// tasks. Once they are idle, it sets pod deletion costs so that Kubernetes removes exactly those pods when the replica
// count is lowered.

/** The facts about a pod that matter when its pool scales down. */
export interface ScaleInPod {
  readonly uid: string;
  /** The pod template. While there are pods of two templates, Kubernetes decides how many of each are removed. */
  readonly template: string;
  /** Whether its worker has started. Kubernetes removes unready pods first, whatever their deletion cost. */
  readonly isReady: boolean;
  /** The number of messages that its worker has in flight. */
  readonly held: number;
  /** Whether it was already cordoned when `held` was counted. */
  readonly isCordoned: boolean;
  /** Whether it was ejected and has not recovered. It is removed before healthy pods. */
  readonly isFailing?: boolean;
  /** The pod deletion cost. Among the pods of one template, the one with the lowest cost is removed first. */
  readonly cost: number;
}

export interface ScaleInTarget {
  /** The current replica count. */
  readonly replicas: number;
  /** The number of pods that is enough for the work. */
  readonly wanted: number;
  /** The configured maximum number of pods, which applies even if they are busy. */
  readonly maxReplicas: number;
}

/** The actions, in this order, that make Kubernetes remove only pods without work. */
export interface ScaleInPlan {
  /** The UIDs of the pods to cordon. All others may claim messages. */
  readonly cordoned: readonly string[];
  /** New pod deletion costs, by UID. */
  readonly costs: ReadonlyMap<string, number>;
  /** The replica count to set. */
  readonly replicas: number;
  /** Why `replicas` is still above the desired count. */
  readonly waitsFor?: ScaleInWait;
}

/** What delays the removal of pods. `Rest`: it is not confirmed yet that they are cordoned. */
export type ScaleInWait = 'BusyPods' | 'Rollout' | 'Rest';

export interface CordonablePod extends ScaleInPod {
  /** The remaining time of the worker's cordon, during which it takes no tasks. */
  readonly cordonMs: number;
  /** Whether it stays cordoned even if the pool keeps it, because it has lost a required GPU. */
  readonly isOutOfService?: boolean;
}

/**
 * Plans a scale-down. The surplus pods, idle ones first and then the least busy, are cordoned, and are removed as soon
 * as they have no messages. A busy pod is removed only if the pool exceeds its maximum. The plan depends only on
 * observations, so any operator can continue it.
 */
export function planScaleIn(
  pods: readonly ScaleInPod[],
  { replicas, wanted, maxReplicas }: ScaleInTarget,
): ScaleInPlan {
  const first = pods.toSorted(compareRemovalOrder).slice(0, Math.max(0, pods.length - wanted));
  // During a rollout there may temporarily be more pods than replicas. That is no reason to cordon a pod.
  const chosen = replicas > wanted ? first : first.filter(({ isCordoned }) => isCordoned);
  const cordoned = chosen.map(({ uid }) => uid);
  // The maximum is enforced even if busy pods must be removed. But which pods are idle is known only once the chosen
  // ones are cordoned.
  if (maxReplicas < replicas && !chosen.every(({ isCordoned }) => isCordoned))
    return { cordoned, costs: new Map(), replicas, waitsFor: 'Rest' };
  const removable = chosen.filter(isRemovable);
  const remaining = Math.max(wanted, pods.length - countRemovable(pods, new Set(removable)));
  const next = replicas > wanted ? Math.min(replicas, remaining, maxReplicas) : wanted;
  const toRemove = [...removable, ...chosen.filter((pod) => !isRemovable(pod))].slice(
    0,
    Math.max(removable.length, pods.length - next),
  );
  const isLowered = next < Math.max(replicas, pods.length);
  const costs = deletionCostsOf(pods, new Set(isLowered ? toRemove : []));
  return { cordoned, costs, replicas: next, ...(next > wanted ? { waitsFor: waitOf(chosen) } : {}) };
}

function waitOf(chosen: readonly ScaleInPod[]): ScaleInWait {
  if (chosen.every(isRemovable)) return 'Rollout';
  return chosen.some((pod) => pod.held > 0 && !isRemovable(pod)) ? 'BusyPods' : 'Rest';
}

/**
 * The order is total, so that two operators choose the same pods. Among equally busy pods, cordoned ones are removed
 * first.
 */
function compareRemovalOrder(one: ScaleInPod, other: ScaleInPod): number {
  return (
    Number(one.isReady) - Number(other.isReady) ||
    Number(one.held > 0) - Number(other.held > 0) ||
    Number(other.isCordoned) - Number(one.isCordoned) ||
    Number(other.isFailing === true) - Number(one.isFailing === true) ||
    one.cost - other.cost ||
    one.held - other.held ||
    (one.uid < other.uid ? -1 : 1)
  );
}

function isRemovable({ isCordoned, held }: ScaleInPod): boolean {
  return isCordoned && held === 0;
}

/**
 * Returns how many pods can be removed without losing one that has messages. During a rollout Kubernetes may take all
 * of them from one template, and it takes unready pods first.
 */
function countRemovable(pods: readonly ScaleInPod[], removable: ReadonlySet<ScaleInPod>): number {
  const counts = [...new Set(pods.map(({ template }) => template))].map((template) => {
    const alike = pods.filter((pod) => pod.template === template);
    const others = alike.filter((pod) => !removable.has(pod));
    if (others.length === 0) return Infinity;
    return others.some(({ isReady, held }) => !isReady && held > 0) ? 0 : alike.length - others.length;
  });
  return Math.min(removable.size, ...counts);
}

/** Returns the fewest changes of deletion costs that make every pod to be removed cheaper than all that stay. */
function deletionCostsOf(pods: readonly ScaleInPod[], toRemove: ReadonlySet<ScaleInPod>): ReadonlyMap<string, number> {
  // A pod that was marked for removal and now stays gets the default cost again.
  const resets = pods.filter((pod) => !toRemove.has(pod) && pod.cost < 0).map(({ uid }) => [uid, 0] as const);
  const costOf = ({ cost }: ScaleInPod): number => Math.max(0, cost);
  const goes = pods.filter((pod) => pod.isReady && toRemove.has(pod));
  const stays = pods.filter((pod) => pod.isReady && !toRemove.has(pod));
  const lowest = Math.min(...stays.map(costOf));
  const highest = Math.max(...goes.map(({ cost }) => cost));
  const tooExpensive = goes.filter(({ cost }) => cost >= lowest).map(({ uid }) => [uid, lowest - 1] as const);
  const tooCheap = stays.filter((pod) => costOf(pod) <= highest).map(({ uid }) => [uid, highest + 1] as const);
  return new Map([...resets, ...(tooCheap.length < tooExpensive.length ? tooCheap : tooExpensive)]);
}
