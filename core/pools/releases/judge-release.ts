// Decides the verdict on a pool's release from the tasks that fail on it: whether it is failing, is to be undone, or is
// to be rolled out again. The verdict is `status.releaseHealth`, so a new leader continues from it.
import { defined } from '#core/base/defined.ts';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import type {
  FailedTask,
  FailingTask,
  PastRelease,
  ReleaseHealth,
} from '#core/resources/worker-pool/release-health.ts';
import { chooseTarget, countsOn, hasWorkedOn, historyOf, withRelease, type StoredCounts } from './release-history.ts';
import { tasksOfSibling, withCounts, type PoolHistories } from './shared-evidence.ts';
import { failsMoreThan, failuresPerDoubt, isWorking, minFailures, statusTextOf } from './task-outcome.ts';

/** How long an outage is assumed to last. A release with inconclusive failures is tried again after that. */
export const outageMs = 10 * 60_000;
const hourMs = 3_600_000;
/** Each undo replaces all pods twice, so an outage whose errors keep changing must not repeat it forever. */
const maxUndos = 4;

export interface ReleaseFacts {
  readonly tasks: readonly FailedTask[];
  readonly storedCountsOf: (task: string) => readonly StoredCounts[];
  readonly firstSuccessAtMs: number | undefined;
  /** `spec.undoFailingRelease`. */
  readonly mayUndo: boolean;
  /** When the pool's Deployment was last restarted. */
  readonly restartedAt: string | undefined;
  /** `Unavailable`: the Deployment cannot get the previous template. `CannotStart`: it has it, but its pods fail. */
  readonly restoreProblem: { readonly kind: 'Unavailable' | 'CannotStart'; readonly message: string } | undefined;
}

/** Returns the record for the release that the spec has now. `sources` is known once the Deployment has its template. */
export function healthOfRelease(known: ReleaseHealth, current: PastRelease): ReleaseHealth {
  const { release, image } = current;
  return { ...(known.release === release && known), release, image, history: [...withRelease(known, current)] };
}

export function judgeRelease(pools: PoolHistories, facts: ReleaseFacts, nowMs: number): ReleaseHealth {
  const { restartedAt } = facts;
  const known = withEvidence(pools, facts);
  if (known.verdict === 'Undone') return judgeUndone(known, facts, nowMs);
  if (known.tasks === undefined) return withoutFailures(known, nowMs);
  const since = known.verdict === 'Failing' ? known.since : undefined;
  const failing: ReleaseHealth = { ...known, verdict: 'Failing', since: since ?? secondsTimeOf(nowMs) };
  if (!facts.mayUndo || obstacleToUndo(failing) !== undefined) return failing;
  const undoCount = (known.undoCount ?? 0) + 1;
  return { ...failing, verdict: 'Undone', since: secondsTimeOf(nowMs), undoCount, ...defined({ restartedAt }) };
}

/** Returns the record with the failing tasks, their counts in the history and, unless it is undone, their target. */
function withEvidence({ own, siblings }: PoolHistories, facts: ReleaseFacts): ReleaseHealth {
  const { tasks: _, ...health } = own.health;
  const isUndone = health.verdict === 'Undone';
  if (!isUndone && facts.firstSuccessAtMs !== undefined) health.workingSince ??= secondsTimeOf(facts.firstSuccessAtMs);
  const pools = { own: { ...own, health }, siblings };
  const followed = siblings.filter((each) => !isEstablished(each.health, msOf(each.health.since ?? '')));
  const hasOwnOutcomes = facts.tasks.length > 0 || health.workingSince !== undefined;
  const failed = hasOwnOutcomes ? facts.tasks : tasksOfSibling({ own, siblings: followed });
  const names = failed.map(({ name }) => name);
  for (const name of names) health.history = [...withCounts(pools, name, facts.storedCountsOf(name))];
  const target = isUndone ? targetOf(health) : chooseTarget(historyOf(health), health.release, names);
  if (target === undefined) return health;
  const tasks = failed.map((task) => ({ ...task, before: countsOn(target, task.name) }));
  return { ...health, previous: { release: target.release, image: target.image }, ...(tasks.length > 0 && { tasks }) };
}

/** A release that has completed tasks for over an hour is not undone: data may depend on it by then. */
export function isEstablished({ workingSince = '' }: ReleaseHealth, atMs: number): boolean {
  return atMs - msOf(workingSince) > hourMs;
}

export function targetOf(health: ReleaseHealth): PastRelease | undefined {
  return historyOf(health).find(({ release }) => release === health.previous?.release);
}

/** Says why a failing release is not undone even with `spec.undoFailingRelease`. */
export function obstacleToUndo(health: ReleaseHealth): string | undefined {
  const { tasks = [], since = '', undoCount = 0, resumedFor, restoreFailure } = health;
  if (resumedFor === 'CannotRestore')
    return ['the previous template could not be restored', restoreFailure].filter(Boolean).join(': ');
  if (undoCount >= maxUndos) return `it has been undone ${undoCount} times`;
  if (isEstablished(health, msOf(since))) return 'it had completed tasks for over an hour';
  const worked = tasks.filter(({ name }) => hasWorkedOn(targetOf(health), name));
  if (worked.length === 0) return 'no earlier release is known to complete these tasks';
  return worked.some(isClear) ? undefined : 'an outage could explain the failures so far';
}

function isClear({ failed, total, isNetworkError = false, isConclusive = false }: FailingTask): boolean {
  return isConclusive || failed >= failuresPerDoubt * (Number(failed < total) + Number(isNetworkError));
}

function withoutFailures(known: ReleaseHealth, nowMs: number): ReleaseHealth {
  const { verdict, since = '', ...rest } = known;
  return verdict === 'Resumed' && nowMs < msOf(since) + hourMs ? known : rest;
}

function judgeUndone(known: ReleaseHealth, facts: ReleaseFacts, nowMs: number): ReleaseHealth {
  const { release, image, previous, history, undoCount, tasks } = known;
  const fresh = { release, image, ...defined({ previous, history }) };
  // The user asks for the release again, so it gets all its tries again.
  if (!facts.mayUndo || facts.restartedAt !== known.restartedAt) return fresh;
  // The sibling that this pool has followed tries the release again.
  if (tasks === undefined && facts.firstSuccessAtMs === undefined) return fresh;
  const undone = withSecondTry(known, nowMs);
  const resumedFor = reasonToResume(undone, facts, nowMs);
  if (resumedFor === undefined) return undone;
  const resumed = { ...fresh, since: secondsTimeOf(nowMs), resumedFor, ...defined({ undoCount }) };
  if (resumedFor !== 'CannotRestore') return { ...resumed, verdict: 'Resumed' };
  const restoreFailure = facts.restoreProblem && statusTextOf(facts.restoreProblem.message);
  return { ...resumed, verdict: 'Failing', ...defined({ tasks, restoreFailure }) };
}

function reasonToResume(known: ReleaseHealth, facts: ReleaseFacts, nowMs: number): ReleaseHealth['resumedFor'] {
  const { tasks, secondTryAt = '' } = known;
  const { kind: problem } = { ...facts.restoreProblem };
  if (tasks === undefined) return 'Recovered';
  if (problem === 'Unavailable' || (problem && !tasks.some(hasSucceededSince))) return 'CannotRestore';
  if (tasks.some(failsOnBoth) && !tasks.some(isDueToRelease)) return 'BothFail';
  return nowMs >= msOf(secondTryAt) ? 'SecondTry' : undefined;
}

/** Bad input that made half of the release's attempts fail may hit fewer of the restored one's. */
function failsOnBoth({ before, restored }: FailingTask): boolean {
  if (restored === undefined) return false;
  // The record before may include the same outage, and then no number of failures is unlikely.
  return failsMoreThan(before, restored, 0.25) || restored.failed >= Math.max(minFailures, restored.total);
}

function isDueToRelease(task: FailingTask): boolean {
  const { restored, isConclusive = false, errorType } = task;
  if (failsOnBoth(task)) return isConclusive && restored?.errorType !== errorType;
  return isConclusive || (restored !== undefined && isWorking(restored));
}

function hasSucceededSince({ restored }: FailingTask): boolean {
  return restored !== undefined && restored.total > restored.failed;
}

/** An outage that ends while the previous release starts looks like a bad release, so that gets one more try. */
function withSecondTry({ secondTryAt, ...health }: ReleaseHealth, nowMs: number): ReleaseHealth {
  const { tasks = [], undoCount = 0 } = health;
  const isSettled = undoCount >= maxUndos || tasks.some(({ isConclusive }) => isConclusive === true);
  if (isSettled || !tasks.some(hasSucceededSince)) return health;
  return { ...health, secondTryAt: secondTryAt ?? secondsTimeOf(nowMs + outageMs) };
}
