// The last stage of `decidePoolSize`: how many pods the pool can have now, and which cordons to set, renew or lift.
import { planScaleIn, type CordonablePod, type ScaleInPlan } from './scale-in.ts';
import type { SizeFacts } from './size-facts.ts';

/** The changes that carry out a `ScaleInPlan`. Pods are named by UID. */
export interface Removal extends Omit<ScaleInPlan, 'cordoned'> {
  readonly toCordon: readonly string[];
  readonly toUncordon: readonly string[];
}

/** How long a cordon lasts unless it is renewed. If the operator dies, the workers therefore soon take tasks again. */
export const cordonTtlMs = 30_000;
const renewBelowMs = 20_000;
/** How often a pool with cordoned pods is checked, to renew the cordons or repeat a command that was missed. */
const cordonPollIntervalMs = 5_000;

/**
 * No pod is removed while the workers' state is unknown or they cannot be cordoned. For example, a new leader briefly
 * knows nothing, and the pods of a paused pool may be busy. The spec's maximum still applies.
 */
export function planRemoval(
  { spec, seen: { replicas }, workers, isConnectionClosed, nowMs }: SizeFacts,
  wanted: number,
  uncordoned: readonly string[] = [],
): Removal & { readonly uncordoned: readonly string[]; readonly recheckAtMs: number } {
  const maxReplicas = spec.kind === 'Fixed' ? spec.replicas : spec.maxReplicas;
  if (workers === undefined || (isConnectionClosed && wanted < replicas)) {
    const kept = Math.max(wanted, Math.min(replicas, maxReplicas));
    return { replicas: kept, costs: new Map(), toCordon: [], toUncordon: [], uncordoned, recheckAtMs: Infinity };
  }
  const uidsOf = (test: (pod: CordonablePod) => boolean): string[] => workers.filter(test).map(({ uid }) => uid);
  const stale = new Set(uidsOf(({ uid, cordonMs }) => cordonMs > 0 && uncordoned.includes(uid)));
  const pods = workers.map((pod) => (stale.has(pod.uid) ? { ...pod, isCordoned: false } : pod));
  const { cordoned: chosen, ...plan } = planScaleIn(pods, { replicas, wanted, maxReplicas });
  const outOfService = uidsOf(({ isOutOfService }) => isOutOfService === true);
  const cordoned = new Set([...chosen.filter((uid) => !stale.has(uid)), ...outOfService]);
  const toCordon = uidsOf(({ uid, cordonMs }) => cordoned.has(uid) && cordonMs < renewBelowMs);
  const toUncordon = uidsOf(({ uid, cordonMs }) => !cordoned.has(uid) && cordonMs > 0);
  const recheckAtMs = chosen.length + outOfService.length > 0 ? nowMs + cordonPollIntervalMs : Infinity;
  return { toCordon, toUncordon, uncordoned: toUncordon, recheckAtMs, ...plan };
}
