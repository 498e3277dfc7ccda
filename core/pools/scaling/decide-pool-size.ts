// Decides how many pods a WorkerPool has, and why. The controller, the simulation and the replay all call
// `decidePoolSize`. Its stages adjust one count from top to bottom. Each names in brackets the reasons that it gives in
// `status.lastDecision`.
//
// The Deployment has another count only if `pool-deployer.ts` cannot apply this one: the API server refuses it or drops
// fields of the pod template, new pods would get a missing or unchecked queue or a forbidden label or annotation, or
// the pods are refreshing their Secret.
import { nextAdaptiveMemory } from './adaptive/adaptive-memory.ts';
import type { AdaptiveMemory } from './adaptive/adaptive-state.ts';
import { planAdaptive, withSparePods } from './adaptive/plan-adaptive.ts';
import { planPredictedPods, restoreAhead, withPredictedPods, type AheadMemory } from './ahead/predicted-pods.ts';
import type { PredictionOutcome } from './ahead/prediction.ts';
import {
  decideReplicas,
  keepUsedPods,
  pausedVerdict,
  type ScalingHistory,
  type ScalingVerdict,
} from './decide-replicas.ts';
import { yieldToScaler } from './other-scaler.ts';
import { planRemoval, type Removal } from './plan-removal.ts';
import type { SizeFacts } from './size-facts.ts';

/** What one decision passes to the next. It is empty at an operator's first decision. */
export interface SizeMemory {
  readonly history?: ScalingHistory | undefined;
  /** The replica count that the API server last accepted. */
  readonly requested?: number | undefined;
  readonly adaptive?: AdaptiveMemory | undefined;
  readonly ahead?: AheadMemory;
  /** The UIDs of pods that were uncordoned, until a reading confirms it. An older one would still show them as idle. */
  readonly uncordoned?: readonly string[];
}

export interface SizeDecision extends Removal {
  /** The size that the pool's work calls for, and why. `replicas` is the size that it can have now. */
  readonly verdict: ScalingVerdict;
  readonly endedPredictions: readonly PredictionOutcome[];
  /** When to decide again even if no fact changes. `Infinity` if never. */
  readonly recheckAtMs: number;
  /** Holds until the size is applied. See `memoryAfterApply`. */
  readonly memory: SizeMemory;
}

export function decidePoolSize(facts: SizeFacts, memory: SizeMemory): SizeDecision {
  const { spec, nowMs } = facts;
  const knownAhead = memory.ahead ?? restoreAhead(facts);
  const seen = { ...facts.seen, asked: memory.requested, ahead: knownAhead.pods };

  // 1. The policy says how many pods the waiting and running tasks need [Demand, NoDemand]. `QueueDepth` needs a slot
  //    for every `tasksPerSlot` tasks. `Adaptive` needs the fewest pods that begin them within `targetWait`, or a slot
  //    for each task if they have waited much longer than it predicted [Stalled].
  const adaptive = planAdaptive(facts, seen, memory);
  const needed = adaptive?.state.needed;
  const { history } = adaptive ?? memory;

  // 2. The spec replaces that count [Paused, Fixed] or bounds it [MinReplicas, Window, MaxReplicas]. The count rises
  //    at once, falls after `scaleDownDelay` [ScaleDownDelay], and reaches zero after `idleTimeout` [IdleTimeout]. It
  //    does not fall while a queue cannot be read [UnknownDepth].
  let verdict = facts.isPaused ? pausedVerdict : decideReplicas(spec, { ...seen, needed }, history, nowMs);

  // 3. `Adaptive` keeps spare pods for tasks that a new pod would be too late for: for the usual load [ExpectedLoad],
  //    for bursts [RecurringBursts], or one for the next task [KeptWarm]. They stay for at most `maxIdle` without a task.
  verdict = withSparePods(verdict, adaptive);
  const learned = nextAdaptiveMemory(facts, memory.adaptive, adaptive, verdict);

  // 4. `startAhead` adds pods for work that timers, schedules and earlier runs predict [StartAhead]. The delays of
  //    stage 2 keep such a pod only if its work has arrived. Even without `startAhead`, work that would expire during
  //    a start from zero gets one pod [StartAhead].
  const predicted = planPredictedPods(facts, knownAhead, verdict.replicas);
  const ahead = withPredictedPods(keepUsedPods(verdict, predicted.used, facts), predicted, facts);
  verdict = ahead.verdict;

  // 5. `verifyTemplate` starts one pod to check a new pod template, unless that was refused or the pool is paused
  //    [VerifyTemplate]. One pod also declares the bindings of a RabbitMQ queue, if only the app knows them
  //    [DeclareBindings]. The last pod stays while it may hold messages for RabbitMQ until their eta, which would
  //    otherwise return to the queue and start the next one [HoldsCountdowns].
  if (verdict.replicas === 0) verdict = withPodWithoutWork(verdict, facts);

  // 6. If another program keeps resizing the Deployment, the pool keeps the pods that it added and omits those that it
  //    removed, even beyond the spec's bounds [OtherScaler]. A paused pool does not yield, and work always gets one pod.
  verdict = yieldToScaler(verdict, facts.otherScaler, seen.replicas);

  // 7. No pod is added while the connection would reject its worker, and none runs on a queue of another runtime.
  //    While its servers keep exiting, an autoscaled pool grows only to two pods. The condition `Ready` reports these.
  const wanted = Math.min(verdict.replicas, usablePodsOf(facts));

  // 8. Surplus pods are cordoned. They stay until their tasks have ended [BusyPods], and until Kubernetes would remove
  //    exactly them [Rollout]. Only the spec's maximum removes a busy pod.
  const { uncordoned, recheckAtMs: pollAtMs, ...removal } = planRemoval(facts, wanted, memory.uncordoned);

  const kept = { history: historyBeforeApply(facts, memory, verdict.history), requested: memory.requested };
  return {
    ...removal,
    verdict,
    endedPredictions: predicted.outcomes,
    recheckAtMs: Math.min(recheckAtMsOf(verdict, facts), learned.recheckAtMs, ahead.recheckAtMs, pollAtMs),
    memory: { ...kept, adaptive: learned.memory, ahead: ahead.memory, uncordoned },
  };
}

/** A second pod shows whether a server fails only on one node. */
const podsWithFailingServers = 2;

function usablePodsOf({ spec, seen, isConnectionClosed, hasRuntimeConflict, areServersFailing }: SizeFacts): number {
  if (hasRuntimeConflict) return 0;
  if (isConnectionClosed) return seen.replicas;
  return areServersFailing && spec.kind === 'Auto' ? Math.max(seen.replicas, podsWithFailingServers) : Infinity;
}

function recheckAtMsOf({ recheckAtMs = Infinity }: ScalingVerdict, { spec }: SizeFacts): number {
  return spec.kind === 'Auto' && spec.windows ? Math.min(recheckAtMs, spec.windows.recheckAtMs) : recheckAtMs;
}

function withPodWithoutWork(verdict: ScalingVerdict, facts: SizeFacts): ScalingVerdict {
  if (facts.needsVerifyingPod) return { ...verdict, replicas: 1, reason: 'VerifyTemplate' };
  const mayHold = facts.spec.kind === 'Auto' && facts.isPaused !== true && facts.seen.replicas > 0;
  if (mayHold && facts.hasHeldEtas) return { ...verdict, replicas: 1, reason: 'HoldsCountdowns' };
  return facts.lacksBindings ? { ...verdict, replicas: 1, reason: 'DeclareBindings' } : verdict;
}

/**
 * Observed work counts even if the write of the size fails, because the delays start from it. A pause does not, and
 * neither does the first history, which starts from a number of pods that may be stale until a write succeeds.
 */
function historyBeforeApply({ isPaused }: SizeFacts, { history }: SizeMemory, next: SizeMemory['history']) {
  return history === undefined || isPaused ? history : next;
}

/** The memory once the API server has answered. `requested` is the new replica count, or undefined if it was refused. */
export function memoryAfterApply({ memory, verdict }: SizeDecision, requested: number | undefined): SizeMemory {
  return { ...memory, history: verdict.history, requested: requested ?? memory.requested };
}
