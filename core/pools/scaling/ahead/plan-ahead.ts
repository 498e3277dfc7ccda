// Predictive scaling (`startAhead`): decides for which expected work a worker pool starts or keeps pods before the work
// arrives. Each such pod belongs to one prediction, and each prediction has pods for at most `startAhead`, however
// often its expected time changes.
import { defined } from '#core/base/defined.ts';
import { maxPredictions } from '#core/resources/worker-pool/start-ahead.ts';
import { ExpectedLoad, type CurrentLoad } from './expected-load.ts';
import type { ExpectedWork } from './expected-work.ts';
import { expiringLimitMsOf, isForExpiry } from './expiring-work.ts';
import {
  aheadTimesOf,
  podRequestOf,
  remainingBudgetMsOf,
  predictionOutcomeOf,
  type AheadTimes,
  type Prediction,
  type PredictionOutcome,
} from './prediction.ts';

export interface AheadSpec {
  /** `startAhead`. With 0, all predictions end, except those for work that expires. */
  readonly limitMs: number;
  /** How long a pod takes to become ready. Absent while unknown. */
  readonly startMs?: number | undefined;
  readonly tasksPerPod: number;
  readonly maxReplicas: number;
}

export interface AheadObservation {
  readonly expected: readonly ExpectedWork[];
  /** False while the operator is still resuming runs. Work that is missing from `expected` may then still come. */
  readonly isComplete: boolean;
  readonly present: CurrentLoad;
  /** The number of pods that the pool would have without expected work. */
  readonly wanted: number;
  /** The current replica count. */
  readonly replicas: number;
  /** When new tasks were last seen on the pool's queues. */
  readonly workCameAtMs: number;
}

export interface AheadPlan {
  /** To be passed to the next call. The pool needs their pods in addition to `wanted`. */
  readonly predictions: readonly Prediction[];
  /** The outcomes of the predictions that have just lost their pods. */
  readonly outcomes: readonly PredictionOutcome[];
  /** When the plan will change even if its inputs do not. `Infinity` if never. */
  readonly recheckAtMs: number;
}

/** Work that is no longer expected has usually become due. Its pods wait this long for it to appear in a queue. */
const arrivalMs = 10_000;
/** Work may appear in a queue this long before the forecast drops it. */
const forecastLagMs = 2_000;
/** Maximum number of pod requests that are considered. The effort grows with the square of this number. */
const maxPodRequests = 300;

interface PlanningContext {
  readonly spec: AheadSpec;
  readonly seen: AheadObservation;
  readonly timesOf: (work: { readonly id: string }) => AheadTimes;
  readonly nowMs: number;
  /** The work that is still to come, by id. */
  readonly coming: ReadonlyMap<string, ExpectedWork>;
}

/** Computes the next predictions from the `known` ones and the current forecast. */
export function planAhead(
  spec: AheadSpec,
  seen: AheadObservation,
  known: readonly Prediction[],
  nowMs: number,
): AheadPlan {
  const coming = new Map(seen.expected.filter((work) => mayCome(work, seen, nowMs)).map((work) => [work.id, work]));
  const times = aheadTimesOf(spec.limitMs, spec.startMs);
  const forExpiry = aheadTimesOf(expiringLimitMsOf(spec.startMs), spec.startMs);
  const timesOf: PlanningContext['timesOf'] = (work) => (isForExpiry(work) ? forExpiry : times);
  const planning = { spec, seen, nowMs, coming, timesOf };
  const before = withinLimit(known, coming).map((prediction) => withGoneSince(prediction, planning));
  const granted = grantPods(new Map(before.map((prediction) => [prediction.id, prediction])), planning);
  const outcomes = before
    .filter(({ id, pods }) => pods > 0 && !granted.has(id))
    .map((prediction) => predictionOutcomeOf(prediction, isUsed(prediction, planning), spec.startMs, nowMs));
  const idle = before.filter((prediction) => !granted.has(prediction.id) && isRemembered(prediction, planning));
  const predictions = [...granted.values(), ...idle.map((prediction) => withoutPods(prediction, nowMs))];
  return { predictions, outcomes, recheckAtMs: nextChange(predictions, planning) };
}

function mayCome(work: ExpectedWork, { present, workCameAtMs }: AheadObservation, nowMs: number): boolean {
  const { source, atMs, queue } = work;
  const { maxStarts, elsewhere = 0 } = present.capacities.get(queue) ?? {};
  if (maxStarts === 0) return false;
  if (!isForExpiry(work)) return source === 'History' || atMs > nowMs;
  // The last pod must not go between the due time and the reading that shows the task.
  return elsewhere === 0 && workCameAtMs < atMs && nowMs < atMs + forecastLagMs;
}

/**
 * When the list is full, drops the predictions for overdue runs. They get no pods anyway until their run has made
 * progress.
 */
function withinLimit(known: readonly Prediction[], coming: PlanningContext['coming']): readonly Prediction[] {
  if (known.length < maxPredictions) return known;
  return known.filter(({ id, pods }) => pods > 0 || coming.get(id)?.isLate !== true);
}

function withGoneSince(prediction: Prediction, { coming, seen, nowMs }: PlanningContext): Prediction {
  const isGone = seen.isComplete && !coming.has(prediction.id);
  return { ...prediction, goneSinceMs: isGone ? (prediction.goneSinceMs ?? nowMs) : undefined };
}

function isUsed(prediction: Prediction, { seen, timesOf, nowMs }: PlanningContext): boolean {
  return (
    seen.workCameAtMs >= (prediction.goneSinceMs ?? nowMs) - forecastLagMs &&
    remainingBudgetMsOf(prediction, timesOf(prediction), nowMs) > 0
  );
}

/**
 * A prediction without pods is retained while its work may still come, so that the budget it has spent still counts.
 */
function isRemembered(prediction: Prediction, planning: PlanningContext): boolean {
  const { goneSinceMs, pods } = prediction;
  if (planning.timesOf(prediction).budgetMs === 0) return false;
  if (goneSinceMs === undefined) return true;
  return planning.nowMs < goneSinceMs + arrivalMs && !(pods > 0 && isUsed(prediction, planning));
}

function withoutPods(prediction: Prediction, nowMs: number): Prediction {
  const spentMs = prediction.spentMs + nowMs - (prediction.sinceMs ?? nowMs);
  return { ...prediction, pods: 0, sinceMs: undefined, isKept: false, spentMs };
}

/** Returns the predictions that have pods from now on, by id. */
function grantPods(known: ReadonlyMap<string, Prediction>, planning: PlanningContext): ReadonlyMap<string, Prediction> {
  const { spec, seen, nowMs } = planning;
  const granted = new Map<string, Prediction>();
  let { wanted: taken } = seen;
  const spare = (): number => Math.max(0, Math.min(seen.replicas, spec.maxReplicas) - taken);
  const grant = (prediction: Prediction, pods: number): void => {
    if (pods <= 0) return;
    granted.set(prediction.id, { ...prediction, pods });
    taken += pods;
  };
  for (const prediction of known.values())
    if (awaitsArrival(prediction, planning)) grant(prediction, Math.min(prediction.pods, spare()));
  const requests = podRequestsOf(known, planning);
  const load = new ExpectedLoad(
    requests.map(({ work }) => work),
    seen.present,
    nowMs,
  );
  const podsFor = (work: ExpectedWork) => (isForExpiry(work) ? 1 : Math.ceil(load.add(work) / spec.tasksPerPod));
  let freeEntries = maxPredictions - known.size;
  for (const { work, guess, claim } of requests) {
    const missing = Math.min(spec.maxReplicas, podsFor(work)) - taken;
    // A prediction keeps its pods when the current demand dips. Otherwise pods would start and stop all the time.
    const pods = Math.max(claim === 'Start' ? missing : 0, Math.min(Math.max(missing, podsOf(guess)), spare()));
    if (pods === 0 || (guess === undefined && freeEntries === 0)) continue;
    if (guess === undefined) freeEntries -= 1;
    grant(withPods(work, guess, { isKept: spare() >= pods, nowMs }), pods);
  }
  return granted;
}

function podsOf(prediction: Prediction | undefined): number {
  return prediction?.pods ?? 0;
}

function awaitsArrival(prediction: Prediction, planning: PlanningContext): boolean {
  const { coming, timesOf, nowMs } = planning;
  return (
    !coming.has(prediction.id) &&
    remainingBudgetMsOf(prediction, timesOf(prediction), nowMs) > 0 &&
    isRemembered(prediction, planning)
  );
}

/**
 * Returns the pod requests of expected work by priority: first work that already has pods, then work with an exact
 * time, then the nearest.
 */
function podRequestsOf(known: ReadonlyMap<string, Prediction>, { coming, timesOf, nowMs }: PlanningContext) {
  const requests = [...coming.values()].flatMap((work) => {
    const prediction = known.get(work.id);
    const claim = podRequestOf(work, prediction, timesOf(work), nowMs);
    const rank = podsOf(prediction) > 0 ? 0 : 1 + Number(work.source === 'History');
    return claim === undefined ? [] : [{ work, guess: prediction, claim, rank }];
  });
  return requests
    .sort((one, other) => one.rank - other.rank || one.work.atMs - other.work.atMs)
    .slice(0, maxPodRequests);
}

function withPods(
  { id, work, workflow, source, atMs }: ExpectedWork,
  prediction: Prediction | undefined,
  { isKept, nowMs }: { readonly isKept: boolean; readonly nowMs: number },
): Prediction {
  if (prediction?.sinceMs !== undefined) return prediction;
  const times = { expectedAtMs: atMs, sinceMs: nowMs, spentMs: prediction?.spentMs ?? 0 };
  return { id, work, source, isKept, pods: 0, ...times, ...defined({ workflow }) };
}

function nextChange(predictions: readonly Prediction[], { coming, timesOf, nowMs, seen }: PlanningContext): number {
  const moments = predictions.flatMap((prediction) => [
    prediction.pods > 0 ? nowMs + remainingBudgetMsOf(prediction, timesOf(prediction), nowMs) : Infinity,
    seen.isComplete ? (prediction.goneSinceMs ?? Infinity) + arrivalMs : nowMs + 1_000,
    // Polls every second, because a short task may come and go between two readings of its queue, and then nothing
    // triggers a reconcile of the pool.
    prediction.pods > 0 && prediction.goneSinceMs !== undefined ? nowMs + 1_000 : Infinity,
    (coming.get(prediction.id)?.atMs ?? Infinity) + (isForExpiry(prediction) ? forecastLagMs : 0),
  ]);
  for (const work of coming.values()) if (work.isLate !== true) moments.push(work.atMs - timesOf(work).leadMs);
  return moments.reduce((first, atMs) => (atMs > nowMs ? Math.min(first, atMs) : first), Infinity);
}
