// Decides the verdict on a pool's release from the tasks that fail on it: whether it is failing, is to be undone, or is
// to be rolled out again. The verdict is `status.releaseHealth`, so a new leader continues from it.
import { defined } from '../base/defined.ts';
import { msOf, secondsTimeOf } from '../base/iso-date.ts';
import type { FailingTask, ReleaseHealth } from '../resources/worker-pool/release-health.ts';
import { failsMoreThan, isWorking, minFailures } from './task-outcome.ts';

/** A release that has completed tasks for longer is only named: data may depend on it by then. */
const undoWithinMs = 3_600_000;
/** How long the restored release must have worked before a release with inconclusive failures is tried again. */
const secondTryAfterMs = 10 * 60_000;
/** Each undo replaces all pods twice, so an outage whose errors keep changing must not repeat it forever. */
const maxUndos = 4;
const minEarlierSuccesses = 3;
/** An outage is likely if a task has also succeeded, or fails with an error of the network, so it must fail more often. */
const minDoubtfulFailures = 15;
const networkError = /Connect|Timeout|Unavailable|OperationalError/;
const resumedShownForMs = 3_600_000;

export interface ReleaseFacts {
  readonly tasks: readonly FailingTask[];
  readonly firstSuccessAtMs: number | undefined;
  /** `spec.undoFailingRelease`. */
  readonly mayUndo: boolean;
  /** When the pool's Deployment was last restarted. */
  readonly restartedAt: string | undefined;
  /** `Unavailable`: the Deployment cannot get the previous template. `CannotStart`: it has it, but its pods fail. */
  readonly restoreProblem: 'Unavailable' | 'CannotStart' | undefined;
}

/** Returns the record for the release that the spec has now. A release that has not worked is not compared with. */
export function healthOfRelease(
  known: ReleaseHealth | undefined,
  current: Pick<ReleaseHealth, 'release' | 'image'>,
): ReleaseHealth {
  if (known === undefined || known.release === current.release) return { ...known, ...current };
  const { release, image, workingSince, tasks } = known;
  const hasWorked = tasks === undefined && (workingSince !== undefined || known.previous === undefined);
  const previous = hasWorked ? { release, image } : known.previous;
  return { ...current, ...defined({ previous: previous?.release === current.release ? undefined : previous }) };
}

export function judgeRelease(known: ReleaseHealth, facts: ReleaseFacts, nowMs: number): ReleaseHealth {
  if (known.verdict === 'Undone') return judgeUndone(known, facts, nowMs);
  const { firstSuccessAtMs, tasks, restartedAt } = facts;
  const workingSince = firstSuccessAtMs === undefined ? undefined : secondsTimeOf(firstSuccessAtMs);
  const record = { ...defined({ workingSince }), ...known };
  if (tasks.length === 0) return withoutFailures(record, nowMs);
  const since = known.verdict === 'Failing' ? known.since : undefined;
  const failing: ReleaseHealth = {
    ...record,
    verdict: 'Failing',
    since: since ?? secondsTimeOf(nowMs),
    tasks: [...tasks],
  };
  if (!facts.mayUndo || obstacleToUndo(failing) !== undefined) return failing;
  const undoCount = (known.undoCount ?? 0) + 1;
  return { ...failing, verdict: 'Undone', since: secondsTimeOf(nowMs), undoCount, ...defined({ restartedAt }) };
}

/** Says why a failing release is not undone even with `spec.undoFailingRelease`. */
export function obstacleToUndo(health: ReleaseHealth): string | undefined {
  const { tasks = [], since = '', workingSince = since, undoCount = 0, resumedFor } = health;
  if (resumedFor === 'CannotRestore') return 'the previous template could not be restored';
  if (undoCount >= maxUndos) return `it has been undone ${undoCount} times`;
  if (msOf(since) - msOf(workingSince) > undoWithinMs) return 'it had completed tasks for over an hour';
  const worked = tasks.filter(({ before }) => before.total - before.failed >= minEarlierSuccesses);
  if (worked.length === 0) return 'no earlier release is known to complete these tasks';
  return worked.some(isClear) ? undefined : `an outage could explain fewer than ${minDoubtfulFailures} such failures`;
}

function isClear({ failed, total, errorType, isConclusive = false }: FailingTask): boolean {
  return isConclusive || failed >= minDoubtfulFailures || (failed === total && !networkError.test(errorType));
}

function withoutFailures(known: ReleaseHealth, nowMs: number): ReleaseHealth {
  const { verdict, since = '', tasks: _, ...rest } = known;
  return verdict === 'Resumed' && nowMs < msOf(since) + resumedShownForMs ? known : rest;
}

function judgeUndone(known: ReleaseHealth, facts: ReleaseFacts, nowMs: number): ReleaseHealth {
  const { release, image, previous, undoCount } = known;
  const fresh = { release, image, ...defined({ previous }) };
  // The user asks for the release again, so it gets all its tries again.
  if (!facts.mayUndo || facts.restartedAt !== known.restartedAt) return fresh;
  const undone = withSecondTry({ ...known, tasks: [...facts.tasks] }, nowMs);
  const resumedFor = reasonToResume(undone, facts, nowMs);
  if (resumedFor === undefined) return undone;
  const resumed = { ...fresh, since: secondsTimeOf(nowMs), resumedFor, ...defined({ undoCount }) };
  if (resumedFor === 'CannotRestore') return { ...resumed, verdict: 'Failing', tasks: [...facts.tasks] };
  return { ...resumed, verdict: 'Resumed' };
}

function reasonToResume(known: ReleaseHealth, facts: ReleaseFacts, nowMs: number): ReleaseHealth['resumedFor'] {
  const { tasks, restoreProblem } = facts;
  if (tasks.length === 0) return 'Recovered';
  if (restoreProblem === 'Unavailable' || (restoreProblem && !tasks.some(hasSucceededSince))) return 'CannotRestore';
  if (tasks.some(failsOnBoth) && !tasks.some(isDueToRelease)) return 'BothFail';
  return nowMs >= msOf(known.secondTryAt ?? '') ? 'SecondTry' : undefined;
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
  return { ...health, secondTryAt: secondTryAt ?? secondsTimeOf(nowMs + secondTryAfterMs) };
}
