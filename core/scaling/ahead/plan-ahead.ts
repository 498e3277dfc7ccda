// Predictive scaling (`startAhead`): decides for which expected work a worker pool starts or keeps pods before the work
// arrives. Each such pod belongs to one prediction, and each prediction has pods for at most `startAhead`, however
// often its expected time changes.
import { defined } from '../../base/defined.ts';
import { mostGuesses } from '../../resources/start-ahead.ts';
import { ExpectedLoad, type PresentLoad } from './expected-load.ts';
import type { ExpectedWork } from './expected-work.ts';
import { aheadTimesOf, claimOf, leftMsOf, outcomeOf, type AheadTimes, type Guess, type GuessOutcome } from './guess.ts';

export interface AheadSpec {
  /** `startAhead`. With 0, all predictions end. */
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
  readonly present: PresentLoad;
  /** The number of pods that the pool would have without expected work. */
  readonly wanted: number;
  /** The current replica count. */
  readonly replicas: number;
  /** When new tasks were last seen on the pool's queues. */
  readonly workCameAtMs: number;
}

export interface AheadPlan {
  /** To be passed to the next call. The pool needs their pods in addition to `wanted`. */
  readonly guesses: readonly Guess[];
  /** The outcomes of the predictions that have just lost their pods. */
  readonly outcomes: readonly GuessOutcome[];
  /** When the plan will change even if its inputs do not. `Infinity` if never. */
  readonly recheckAtMs: number;
}

/** Work that is no longer expected has usually become due. Its pods wait this long for it to appear in a queue. */
const arrivalMs = 10_000;
/** Work may appear in a queue this long before the forecast drops it. */
const forecastLagMs = 2_000;
/** Maximum number of pod requests that are considered. The effort grows with the square of this number. */
const mostClaims = 300;

interface Planning {
  readonly spec: AheadSpec;
  readonly seen: AheadObservation;
  readonly times: AheadTimes;
  readonly nowMs: number;
  /** The work that is still to come, by id. */
  readonly coming: ReadonlyMap<string, ExpectedWork>;
}

/** Computes the next predictions from the `known` ones and the current forecast. */
export function planAhead(spec: AheadSpec, seen: AheadObservation, known: readonly Guess[], nowMs: number): AheadPlan {
  const mayCome = ({ source, atMs, queue }: ExpectedWork): boolean =>
    (source === 'History' || atMs > nowMs) && seen.present.rooms.get(queue)?.most !== 0;
  const coming = new Map(seen.expected.filter(mayCome).map((work) => [work.id, work]));
  const planning = { spec, seen, nowMs, coming, times: aheadTimesOf(spec.limitMs, spec.startMs) };
  const before = withinLimit(known, coming).map((guess) => withGoneSince(guess, planning));
  const granted = grantPods(new Map(before.map((guess) => [guess.id, guess])), planning);
  const outcomes = before
    .filter(({ id, pods }) => pods > 0 && !granted.has(id))
    .map((guess) => outcomeOf(guess, isUsed(guess, planning), spec.startMs, nowMs));
  const idle = before.filter((guess) => !granted.has(guess.id) && isRemembered(guess, planning));
  const guesses = [...granted.values(), ...idle.map((guess) => withoutPods(guess, nowMs))];
  return { guesses, outcomes, recheckAtMs: nextChange(guesses, planning) };
}

/**
 * When the list is full, drops the predictions for overdue runs. They get no pods anyway until their run has made
 * progress.
 */
function withinLimit(known: readonly Guess[], coming: Planning['coming']): readonly Guess[] {
  if (known.length < mostGuesses) return known;
  return known.filter(({ id, pods }) => pods > 0 || coming.get(id)?.isLate !== true);
}

function withGoneSince(guess: Guess, { coming, seen, nowMs }: Planning): Guess {
  const isGone = seen.isComplete && !coming.has(guess.id);
  return { ...guess, goneSinceMs: isGone ? (guess.goneSinceMs ?? nowMs) : undefined };
}

function isUsed(guess: Guess, { seen, times, nowMs }: Planning): boolean {
  return seen.workCameAtMs >= (guess.goneSinceMs ?? nowMs) - forecastLagMs && leftMsOf(guess, times, nowMs) > 0;
}

/**
 * A prediction without pods is retained while its work may still come, so that the budget it has spent still counts.
 */
function isRemembered(guess: Guess, planning: Planning): boolean {
  const { goneSinceMs, pods } = guess;
  if (planning.spec.limitMs === 0) return false;
  if (goneSinceMs === undefined) return true;
  return planning.nowMs < goneSinceMs + arrivalMs && !(pods > 0 && isUsed(guess, planning));
}

function withoutPods(guess: Guess, nowMs: number): Guess {
  const spentMs = guess.spentMs + nowMs - (guess.sinceMs ?? nowMs);
  return { ...guess, pods: 0, sinceMs: undefined, isKept: false, spentMs };
}

/** Returns the predictions that have pods from now on, by id. */
function grantPods(known: ReadonlyMap<string, Guess>, planning: Planning): ReadonlyMap<string, Guess> {
  const { spec, seen, nowMs } = planning;
  const granted = new Map<string, Guess>();
  let { wanted: taken } = seen;
  const spare = (): number => Math.max(0, Math.min(seen.replicas, spec.maxReplicas) - taken);
  const grant = (guess: Guess, pods: number): void => {
    if (pods <= 0) return;
    granted.set(guess.id, { ...guess, pods });
    taken += pods;
  };
  for (const guess of known.values()) if (awaitsArrival(guess, planning)) grant(guess, Math.min(guess.pods, spare()));
  const claims = claimsOf(known, planning);
  const load = new ExpectedLoad(
    claims.map(({ work }) => work),
    seen.present,
    nowMs,
  );
  let freeEntries = mostGuesses - known.size;
  for (const { work, guess, claim } of claims) {
    const missing = Math.min(spec.maxReplicas, Math.ceil(load.add(work) / spec.tasksPerPod)) - taken;
    // A prediction keeps its pods when the current demand dips. Otherwise pods would start and stop all the time.
    const pods = Math.max(claim === 'Start' ? missing : 0, Math.min(Math.max(missing, podsOf(guess)), spare()));
    if (pods === 0 || (guess === undefined && freeEntries === 0)) continue;
    if (guess === undefined) freeEntries -= 1;
    grant(withPods(work, guess, { isKept: spare() >= pods, nowMs }), pods);
  }
  return granted;
}

function podsOf(guess: Guess | undefined): number {
  return guess?.pods ?? 0;
}

function awaitsArrival(guess: Guess, planning: Planning): boolean {
  const { coming, times, nowMs } = planning;
  return !coming.has(guess.id) && leftMsOf(guess, times, nowMs) > 0 && isRemembered(guess, planning);
}

/**
 * Returns the pod requests of expected work by priority: first work that already has pods, then work with an exact
 * time, then the nearest.
 */
function claimsOf(known: ReadonlyMap<string, Guess>, { coming, times, nowMs }: Planning) {
  const claims = [...coming.values()].flatMap((work) => {
    const guess = known.get(work.id);
    const claim = claimOf(work, guess, times, nowMs);
    const rank = podsOf(guess) > 0 ? 0 : 1 + Number(work.source === 'History');
    return claim === undefined ? [] : [{ work, guess, claim, rank }];
  });
  return claims.sort((one, other) => one.rank - other.rank || one.work.atMs - other.work.atMs).slice(0, mostClaims);
}

function withPods(
  { id, work, workflow, source, atMs }: ExpectedWork,
  guess: Guess | undefined,
  { isKept, nowMs }: { readonly isKept: boolean; readonly nowMs: number },
): Guess {
  if (guess?.sinceMs !== undefined) return guess;
  const times = { expectedAtMs: atMs, sinceMs: nowMs, spentMs: guess?.spentMs ?? 0 };
  return { id, work, source, isKept, pods: 0, ...times, ...defined({ workflow }) };
}

function nextChange(guesses: readonly Guess[], { coming, times, nowMs, seen }: Planning): number {
  const moments = guesses.flatMap((guess) => [
    guess.pods > 0 ? nowMs + leftMsOf(guess, times, nowMs) : Infinity,
    seen.isComplete ? (guess.goneSinceMs ?? Infinity) + arrivalMs : nowMs + 1_000,
    // Polls every second, because a short task may come and go between two readings of its queue, and then nothing
    // triggers a reconcile of the pool.
    guess.pods > 0 && guess.goneSinceMs !== undefined ? nowMs + 1_000 : Infinity,
    coming.get(guess.id)?.atMs ?? Infinity,
  ]);
  for (const { atMs, isLate } of coming.values()) if (isLate !== true) moments.push(atMs - times.leadMs);
  return moments.reduce((first, atMs) => (atMs > nowMs ? Math.min(first, atMs) : first), Infinity);
}
