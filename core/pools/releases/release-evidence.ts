// Collects what the outcomes of a pool's tasks show about its current release: which tasks have failed from their first
// attempts on. A task that has worked on the release is never held against it.
import { attemptRetention } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { defined } from '#core/base/defined.ts';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import { failureLimits, unknownTask } from '#core/resources/worker-pool/release-health.ts';
import type { FailedTask, OutcomeCounts } from '#core/resources/worker-pool/release-health.ts';
import { isEstablished, outageMs } from './judge-release.ts';
import { chooseTarget, countsOn, hasWorkedOn, storedOn, type StoredCounts } from './release-history.ts';
import { withCounts, type PoolHistories } from './shared-evidence.ts';
import { failsMoreThan, isWorking, memoryError, minAttempts, minFailures, networkErrorKind } from './task-outcome.ts';
import type { TaskOutcome } from './task-outcome.ts';

/** One try of one task on the current release. */
interface Trial {
  state: 'Open' | 'Working' | 'Failing';
  readonly shown: FailedTask;
  errorKind?: string;
  successesInRow: number;
  firstFailedAtMs?: number;
  /** The end times of the first successes of older pods that began after that failure. */
  olderSuccessesMs: number[];
  /** The error for which the release was last undone. */
  readonly undoneFor?: string | undefined;
}

/** The failures of a task on releases on which it has worked, since it last succeeded three times in a row. */
interface Outage {
  failed: number;
  successesInRow: number;
  errorKinds: readonly string[];
  /** When one of those errors was last seen, in this task or another. */
  lastAtMs: number;
}

interface TaskEvidence {
  trial: Trial;
  outage?: Outage | undefined;
  stored: readonly StoredCounts[];
}

const countedAfterRestore = 20;
/** Tasks whose failures are further apart than this do not share an outage. */
const sameOutageMs = 5 * 60_000;
const shownForMs = 24 * 3_600_000;

function newTrial(name: string, undoneFor?: string): Trial {
  const shown = { name, errorType: '', failed: 0, total: 0, lastFailedAt: '' };
  return { state: 'Open', shown, successesInRow: 0, olderSuccessesMs: [], undoneFor };
}

export class ReleaseEvidence {
  readonly #tasks = new Map<string, TaskEvidence>();
  #pools: PoolHistories;
  /** Whether a task that works on the release has run out of memory, which points to its input. */
  #hasLargeInputs = false;
  firstSuccessAtMs: number | undefined;

  /** A new leader continues from status. */
  constructor(pools: PoolHistories) {
    this.#pools = pools;
    for (const task of pools.own.health.tasks ?? []) if (task.pool === undefined) this.#setFailing(task);
  }

  /** Takes the latest verdicts. A new release, and one that is rolled out again, begin without counts. */
  follow(pools: PoolHistories): void {
    const known = this.#pools.own.health;
    const { release, tasks } = pools.own.health;
    this.#pools = pools;
    if (release === known.release && (known.verdict !== 'Undone' || tasks !== undefined)) return;
    this.firstSuccessAtMs = undefined;
    this.#hasLargeInputs = false;
    for (const [name, evidence] of this.#tasks) {
      const { state, errorKind } = evidence.trial;
      evidence.trial = newTrial(name, state === 'Failing' && release === known.release ? errorKind : undefined);
    }
  }

  /** Adds outcomes of one task. `stored` includes them, and is needed only if one of them is a failure. */
  add(task: string, outcomes: readonly TaskOutcome[], stored: readonly StoredCounts[] | undefined): void {
    const { release, verdict } = this.#pools.own.health;
    const evidence = this.#evidenceOf(task);
    if (stored !== undefined) this.#readStored(evidence, outcomes, stored);
    const history = stored === undefined ? [] : withCounts(this.#pools, task, stored);
    const before = countsOn(chooseTarget(history, release, [task]), task);
    const worked = new Set(history.filter((entry) => hasWorkedOn(entry, task)).map((entry) => entry.release));
    for (const outcome of outcomes.toSorted((a, b) => a.endedAtMs - b.endedAtMs)) {
      const isCurrent = outcome.release === release;
      const hasWorked = isCurrent ? evidence.trial.state === 'Working' : worked.has(outcome.release);
      evidence.outage = outageAfter(evidence.outage, outcome, hasWorked);
      // An outage lasts while any task fails with one of its errors.
      const outage = this.#outageWith(outcome.errorKind, outcome.endedAtMs);
      if (outage !== undefined) outage.lastAtMs = Math.max(outage.lastAtMs, outcome.endedAtMs);
      if (isCurrent) this.#addCurrent(evidence, outcome, before);
      else addOlder(evidence.trial, outcome);
      if (verdict === 'Undone') this.#addRestored(evidence, outcome);
    }
    if (stored !== undefined && verdict !== 'Undone') this.#dropExcused();
  }

  /**
   * A task that kills its container within a second is never reported, so the pods' kills count instead. Nothing
   * shows whether that task has worked on the release before, so an established release is not suspected.
   */
  setMemoryKills(kills: number, nowMs: number): void {
    const { health } = this.#pools.own;
    if (health.verdict === 'Undone') return;
    const { trial } = this.#evidenceOf(unknownTask);
    if (kills < minFailures || this.#hasLargeInputs || isEstablished(health, nowMs)) trial.state = 'Open';
    else if (trial.state === 'Open' || kills !== trial.shown.failed) {
      const counts = { failed: kills, total: kills, lastFailedAt: secondsTimeOf(nowMs) };
      const isConclusive = trial.undoneFor === undefined ? trial.shown.isConclusive : true;
      this.#setFailing({ name: unknownTask, errorType: memoryError, ...counts, ...defined({ isConclusive }) });
    }
  }

  /** Returns the tasks that count against the release, those with the most failures first. */
  failingTasks(nowMs: number): readonly FailedTask[] {
    const { previous, verdict } = this.#pools.own.health;
    if (previous === undefined) return [];
    return [...this.#tasks.values()]
      .flatMap(({ trial }) => (trial.state === 'Failing' ? { ...trial.shown } : []))
      .filter(({ lastFailedAt }) => verdict === 'Undone' || nowMs < msOf(lastFailedAt) + shownForMs)
      .sort((a, b) => b.failed - a.failed)
      .slice(0, failureLimits.tasks);
  }

  /** Returns the tasks that have worked on the release, and so get no verdict. */
  workingTasks(): readonly string[] {
    return [...this.#tasks].flatMap(([name, { trial }]) => (trial.state === 'Working' ? name : [])).sort();
  }

  storedCountsOf(task: string): readonly StoredCounts[] {
    return this.#tasks.get(task)?.stored ?? [];
  }

  #setFailing(task: FailedTask): void {
    // A status of format 9 tells network errors only by their class.
    const { errorType, isNetworkError = /Connect|Timeout|Unavailable|OperationalError/.test(errorType) } = task;
    const shown = { ...task, isNetworkError };
    const errorKind = isNetworkError ? networkErrorKind : errorType;
    this.#evidenceOf(task.name).trial = { ...newTrial(task.name), state: 'Failing', errorKind, shown };
  }

  #evidenceOf(task: string): TaskEvidence {
    const evidence = this.#tasks.get(task) ?? { trial: newTrial(task), stored: [] };
    this.#tasks.delete(task);
    this.#tasks.set(task, evidence);
    if (this.#tasks.size <= attemptRetention.names) return evidence;
    const [leastRecent = ''] = [...this.#tasks].find(([, { trial }]) => trial.state !== 'Failing') ?? [];
    this.#tasks.delete(leastRecent);
    return evidence;
  }

  /** The task may have worked under another leader, or before the owner returned to this release. */
  #readStored(evidence: TaskEvidence, added: readonly TaskOutcome[], stored: readonly StoredCounts[]): void {
    const { trial } = evidence;
    const { pool, health } = this.#pools.own;
    // The record before a failing release must not include what happens after its undo.
    if (trial.state !== 'Failing') evidence.stored = stored;
    if (trial.shown.failed > 0 || trial.undoneFor !== undefined) return;
    const own = added.filter(({ release }) => release === health.release);
    const addedSuccesses = own.filter(({ errorType }) => errorType === undefined).length;
    const all = storedOn(pool, health, stored);
    // The stored counts lack the failures that were retried or lost.
    const failed = Math.max(0, all.failed - (own.length - addedSuccesses));
    if (isWorking({ failed, total: failed + all.total - all.failed - addedSuccesses })) trial.state = 'Working';
  }

  #addCurrent(evidence: TaskEvidence, outcome: TaskOutcome, before: OutcomeCounts): void {
    const { trial } = evidence;
    const { errorKind, endedAtMs } = outcome;
    if (errorKind === undefined) this.firstSuccessAtMs ??= endedAtMs;
    if (trial.state === 'Working') this.#hasLargeInputs ||= errorKind === memoryError;
    else if (errorKind === undefined) countSuccess(trial);
    else if (trial.state === 'Failing') countFailure(trial, outcome);
    else if (!this.#isExcused(evidence, errorKind, endedAtMs)) {
      countFailure(trial, outcome);
      if (!failsMoreThan(before, trial.shown, 0.5)) return;
      trial.state = 'Failing';
      if (this.#isRepeated(trial, errorKind, 'SecondTry')) trial.shown.isConclusive = true;
    }
  }

  /** Whether the release was undone for this error, and then resumed for this reason. */
  #isRepeated({ undoneFor }: Trial, errorKind: string, resumedFor: string): boolean {
    return undoneFor === errorKind && this.#pools.own.health.resumedFor === resumedFor;
  }

  #addRestored({ trial }: TaskEvidence, { release, errorType }: TaskOutcome): void {
    if (release !== this.#pools.own.health.previous?.release) return;
    const unknown = errorType === undefined ? this.#tasks.get(unknownTask)?.trial : undefined;
    for (const { shown } of unknown === undefined ? [trial] : [trial, unknown]) {
      const { failed = 0, total = 0 } = { ...shown.restored };
      const counts = { failed: failed + Number(errorType !== undefined), total: total + 1 };
      if (total < countedAfterRestore) shown.restored = { ...shown.restored, ...counts, ...defined({ errorType }) };
    }
  }

  /** An outage may show in other tasks only after it has made one count as failing. */
  #dropExcused(): void {
    for (const evidence of this.#tasks.values()) {
      const { state, shown, errorKind = '', undoneFor } = evidence.trial;
      if (state !== 'Failing' || shown.isConclusive === true) continue;
      if (this.#isExcused(evidence, errorKind, msOf(shown.lastFailedAt)))
        evidence.trial = newTrial(shown.name, undoneFor);
    }
  }

  /** Whether something other than the release explains an error: an outage, or that the restored release failed too. */
  #isExcused({ trial, outage }: TaskEvidence, errorKind: string, atMs: number): boolean {
    const { since = '' } = this.#pools.own.health;
    if (this.#isRepeated(trial, errorKind, 'BothFail') && atMs < msOf(since) + outageMs) return true;
    const failedAlike = outage !== undefined && outage.failed > 1 && outage.errorKinds.includes(errorKind);
    return failedAlike || this.#outageWith(errorKind, atMs) !== undefined;
  }

  #outageWith(errorKind: string | undefined, atMs: number): Outage | undefined {
    if (errorKind === undefined) return undefined;
    const outages = [...this.#tasks.values()].flatMap(({ outage }) => outage ?? []);
    const ongoing = outages.filter(({ failed, lastAtMs }) => failed >= minAttempts && atMs - lastAtMs < sameOutageMs);
    return ongoing.find(({ errorKinds }) => errorKinds.includes(errorKind));
  }
}

function outageAfter(known: Outage | undefined, outcome: TaskOutcome, hasWorked: boolean): Outage | undefined {
  const { errorKind, endedAtMs: lastAtMs } = outcome;
  if (errorKind === undefined) return known !== undefined && ++known.successesInRow < minAttempts ? known : undefined;
  if (!hasWorked) return known;
  const errorKinds = [...new Set([errorKind, ...(known?.errorKinds ?? [])])].slice(0, failureLimits.tasks);
  return { failed: (known?.failed ?? 0) + 1, successesInRow: 0, errorKinds, lastAtMs };
}

function addOlder(trial: Trial, { errorType, beganAtMs, endedAtMs }: TaskOutcome): void {
  if (errorType !== undefined) trial.olderSuccessesMs = [];
  else if (beganAtMs > (trial.firstFailedAtMs ?? Infinity) && trial.olderSuccessesMs.length < minAttempts)
    trial.olderSuccessesMs.push(endedAtMs);
}

function countSuccess(trial: Trial): void {
  const { shown } = trial;
  shown.total += 1;
  trial.successesInRow += 1;
  // A task that has only failed so far recovers sooner than one that fails now and then.
  const hasRecovered = trial.successesInRow >= (trial.successesInRow === shown.total - shown.failed ? minAttempts : 10);
  if (trial.state === 'Failing' ? hasRecovered : isWorking(shown)) trial.state = 'Working';
}

function countFailure(trial: Trial, outcome: TaskOutcome): void {
  const { errorType = '', errorKind = '', isMissingCode, beganAtMs, endedAtMs } = outcome;
  const { shown } = trial;
  shown.total += 1;
  shown.failed += 1;
  shown.lastFailedAt = secondsTimeOf(endedAtMs);
  trial.successesInRow = 0;
  trial.firstFailedAtMs ??= endedAtMs;
  // No outage explains missing code, or that older pods have completed the task between its failures.
  const isInterleaved =
    beganAtMs > (trial.olderSuccessesMs[minAttempts - 1] ?? Infinity) && shown.failed === shown.total;
  if (isMissingCode || isInterleaved) shown.isConclusive = true;
  if (trial.state !== 'Open') return;
  trial.errorKind = errorKind;
  shown.errorType = errorType;
  shown.isNetworkError = errorKind === networkErrorKind || shown.isNetworkError === true;
}
