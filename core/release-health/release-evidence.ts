// Collects what the outcomes of a pool's tasks show about its current release: which tasks have failed from their first
// attempts on, although they worked before. A task that has worked on the release is never held against it.
import { attemptRetention } from '../attempts/aggregate/retention-limits.ts';
import type { ReleaseTally } from '../attempts/aggregate/task-profile.ts';
import { defined } from '../base/defined.ts';
import { msOf, secondsTimeOf } from '../base/iso-date.ts';
import { failureLimits } from '../resources/worker-pool/release-health.ts';
import type { FailingTask, OutcomeCounts, ReleaseHealth } from '../resources/worker-pool/release-health.ts';
import { failsMoreThan, isWorking, type TaskOutcome } from './task-outcome.ts';

/** The failures of a task on one release since it last succeeded three times in a row. */
interface FailureSpell {
  failed: number;
  successesInRow: number;
  readonly errorKinds: Set<string>;
  /** When one of those errors was last seen, in this task or another. */
  lastAtMs: number;
  /** False if the task may never have worked. */
  readonly followsSuccess: boolean;
}

/** One try of one task on the current release. */
interface Trial {
  state: 'Open' | 'Working' | 'Failing';
  failed: number;
  total: number;
  successesInRow: number;
  errorType: string;
  errorKind: string;
  lastFailedAtMs: number;
  /** When its first failure ended. */
  failingSinceMs?: number;
  /** When the first successes of older pods ended that began after that. */
  olderSuccessesMs: number[];
  isConclusive?: true;
  restored?: FailingTask['restored'];
}

interface TaskEvidence {
  trial: Trial;
  before: OutcomeCounts;
  spell?: FailureSpell | undefined;
  previousSpell?: FailureSpell | undefined;
  /** The error for which the release was last undone, and why it was resumed. */
  readonly lastTry?: { readonly errorKind: string; readonly health: ReleaseHealth };
}

const conclusiveSuccesses = 3;
const countedAfterRestore = 20;
/** A release with this many stored successes has worked, even if an outage has added more failures since. */
const provenSuccesses = 20;
/** Tasks whose failures are further apart than this do not share an outage. */
const sameOutageMs = 5 * 60_000;
/** After both releases have failed with different errors, that of the release is excused for this long. */
const excusedForMs = 10 * 60_000;
const maxErrorKinds = 8;
const shownForMs = 24 * 3_600_000;

function newTrial(): Trial {
  return {
    state: 'Open',
    failed: 0,
    total: 0,
    successesInRow: 0,
    errorType: '',
    errorKind: '',
    lastFailedAtMs: 0,
    olderSuccessesMs: [],
  };
}

export class ReleaseEvidence {
  readonly #tasks = new Map<string, TaskEvidence>();
  #known: ReleaseHealth;
  #firstSuccessAtMs: number | undefined;
  /** Whether the stored counts of the release include an earlier try. */
  #isRepeated = false;

  /** A new leader continues from status. */
  constructor(known: ReleaseHealth) {
    this.#known = known;
    for (const { name, before, lastFailedAt, isConclusive, ...counts } of known.tasks ?? []) {
      const trial: Trial = {
        ...newTrial(),
        ...counts,
        errorKind: counts.errorType,
        state: 'Failing',
        lastFailedAtMs: msOf(lastFailedAt),
      };
      this.#tasks.set(name, { before, trial: isConclusive === true ? { ...trial, isConclusive } : trial });
    }
  }

  get firstSuccessAtMs(): number | undefined {
    return this.#firstSuccessAtMs;
  }

  /** Takes the latest verdict. A new release, and one that is rolled out again, begin without counts. */
  follow(next: ReleaseHealth): void {
    const known = this.#known;
    this.#known = next;
    const isResumed = known.verdict === 'Undone' && next.tasks === undefined;
    if (next.release === known.release && !isResumed) return;
    this.#firstSuccessAtMs = undefined;
    this.#isRepeated = next.release === known.release;
    const isPromoted = next.previous?.release === known.release;
    for (const [name, { trial, before, spell, previousSpell }] of this.#tasks) {
      const lastTry = trial.state === 'Failing' ? { errorKind: trial.errorKind, health: next } : undefined;
      const carried = { before, previousSpell: isPromoted ? spell : previousSpell, ...defined({ lastTry }) };
      this.#tasks.set(name, { ...carried, trial: newTrial() });
    }
  }

  /**
   * Adds outcomes of one task. `stored` are the pool's counts of that task for each release, which include these
   * outcomes. They are needed only if one of the outcomes is a failure.
   */
  add(task: string, outcomes: readonly TaskOutcome[], stored: readonly ReleaseTally[] | undefined): void {
    const { release, previous } = this.#known;
    const evidence = this.#evidenceOf(task);
    if (stored !== undefined && evidence.trial.state === 'Open') this.#readStored(evidence, outcomes, stored);
    for (const outcome of outcomes.toSorted((a, b) => a.endedAtMs - b.endedAtMs)) {
      if (outcome.release === release) this.#addCurrent(evidence, outcome);
      else if (outcome.release === previous?.release) this.#addPrevious(evidence, outcome);
    }
  }

  /** Returns the tasks that count against the release, and forgets the failures that have another explanation. */
  failingTasks(nowMs: number): readonly FailingTask[] {
    const failing = [...this.#tasks].filter(([, { trial }]) => trial.state === 'Failing');
    const found = failing.flatMap(([name, evidence]): FailingTask[] => {
      const { errorType, errorKind, failed, total, lastFailedAtMs, restored, isConclusive } = evidence.trial;
      const isExcused = isConclusive !== true && this.#isExcused(evidence, errorKind, lastFailedAtMs);
      const isOver = nowMs >= lastFailedAtMs + shownForMs || isExcused;
      if (isOver && this.#known.verdict !== 'Undone') {
        evidence.trial = newTrial();
        return [];
      }
      const counts = { failed, total, lastFailedAt: secondsTimeOf(lastFailedAtMs), before: evidence.before };
      return [{ name, errorType, ...counts, ...defined({ restored, isConclusive }) }];
    });
    return found.sort((a, b) => b.failed - a.failed).slice(0, failureLimits.tasks);
  }

  #evidenceOf(task: string): TaskEvidence {
    const evidence = this.#tasks.get(task) ?? { trial: newTrial(), before: { failed: 0, total: 0 } };
    this.#tasks.delete(task);
    this.#tasks.set(task, evidence);
    if (this.#tasks.size <= attemptRetention.names) return evidence;
    const [leastRecent = ''] = [...this.#tasks].find(([, { trial }]) => trial.state !== 'Failing') ?? [];
    this.#tasks.delete(leastRecent);
    return evidence;
  }

  #readStored(evidence: TaskEvidence, added: readonly TaskOutcome[], stored: readonly ReleaseTally[]): void {
    const { release, previous } = this.#known;
    const ofPrevious = stored.filter((each) => previous !== undefined && each.release === previous.release);
    // A rare task may not have run on the previous release. The latest counts come first.
    const earlier = stored.filter((each) => each.release !== release && each.tally.succeeded > 0).slice(0, 1);
    evidence.before = countsOf(ofPrevious.length > 0 ? ofPrevious : earlier);
    // The task may have worked under another leader, or before the user returned to this release.
    const own = added.filter((each) => each.release === release);
    const all = countsOf(stored.filter((each) => each.release === release));
    const failed = all.failed - own.filter(({ errorType }) => errorType !== undefined).length;
    const total = all.total - own.length;
    const hasWorked = isWorking({ failed, total }) || total - failed >= provenSuccesses;
    if (hasWorked && !this.#isRepeated) evidence.trial.state = 'Working';
  }

  #addCurrent(evidence: TaskEvidence, outcome: TaskOutcome): void {
    const { trial } = evidence;
    const { errorKind, endedAtMs } = outcome;
    evidence.spell = spellAfter(evidence.spell, outcome);
    if (errorKind === undefined) this.#firstSuccessAtMs ??= endedAtMs;
    if (trial.state === 'Working' || this.#known.previous === undefined) return;
    if (errorKind === undefined) countSuccess(trial);
    else if (trial.state === 'Failing' || !this.#isExcused(evidence, errorKind, endedAtMs))
      countFailure(evidence, outcome);
  }

  #addPrevious(evidence: TaskEvidence, outcome: TaskOutcome): void {
    const { trial } = evidence;
    const { errorType, beganAtMs, endedAtMs } = outcome;
    evidence.previousSpell = spellAfter(evidence.previousSpell, outcome);
    if (errorType !== undefined) trial.olderSuccessesMs = [];
    else if (beganAtMs > (trial.failingSinceMs ?? Infinity) && trial.olderSuccessesMs.length < conclusiveSuccesses)
      trial.olderSuccessesMs.push(endedAtMs);
    if (this.#known.verdict === 'Undone') trial.restored = restoredAfter(trial.restored, outcome);
  }

  /** Whether the previous release, or a task that has worked on this one, keeps failing with the same error. */
  #isExcused({ previousSpell, lastTry }: TaskEvidence, errorKind: string, atMs: number): boolean {
    const { resumedFor, since = '' } = { ...(lastTry?.errorKind === errorKind ? lastTry.health : {}) };
    if (resumedFor === 'BothFail' && atMs < msOf(since) + excusedForMs) return true;
    const outage = this.#outageWith(errorKind, atMs);
    if (outage !== undefined) outage.lastAtMs = Math.max(outage.lastAtMs, atMs);
    return outage !== undefined || keepsFailing(previousSpell, errorKind, 2);
  }

  #outageWith(errorKind: string, atMs: number): FailureSpell | undefined {
    const isOutage = (spell: FailureSpell | undefined): boolean =>
      spell?.followsSuccess === true && atMs - spell.lastAtMs < sameOutageMs && keepsFailing(spell, errorKind, 3);
    for (const { trial, spell, previousSpell } of this.#tasks.values()) {
      if (isOutage(previousSpell)) return previousSpell;
      if (trial.state === 'Working' && isOutage(spell)) return spell;
    }
    return undefined;
  }
}

function keepsFailing(spell: FailureSpell | undefined, errorKind: string, minFailures: number): boolean {
  return spell !== undefined && spell.failed >= minFailures && spell.errorKinds.has(errorKind);
}

function spellAfter(known: FailureSpell | undefined, { errorKind, endedAtMs }: TaskOutcome): FailureSpell {
  const spell = known ?? {
    failed: 0,
    successesInRow: 0,
    errorKinds: new Set(),
    lastAtMs: 0,
    followsSuccess: !errorKind,
  };
  if (errorKind === undefined) {
    spell.successesInRow += 1;
    return spell.successesInRow === 3 ? { ...spell, failed: 0, errorKinds: new Set(), followsSuccess: true } : spell;
  }
  if (spell.errorKinds.size < maxErrorKinds) spell.errorKinds.add(errorKind);
  return { ...spell, failed: spell.failed + 1, successesInRow: 0, lastAtMs: endedAtMs };
}

function countSuccess(trial: Trial): void {
  trial.total += 1;
  trial.successesInRow += 1;
  // A task that has only failed so far recovers sooner than one that fails now and then.
  const hasRecovered = trial.successesInRow >= (trial.successesInRow === trial.total - trial.failed ? 3 : 10);
  if (trial.state === 'Failing' ? hasRecovered : isWorking(trial)) trial.state = 'Working';
}

function countFailure({ trial, before, lastTry }: TaskEvidence, outcome: TaskOutcome): void {
  const { errorType = '', errorKind = '', endedAtMs } = outcome;
  trial.total += 1;
  trial.failed += 1;
  trial.successesInRow = 0;
  trial.lastFailedAtMs = endedAtMs;
  trial.failingSinceMs ??= endedAtMs;
  if (rulesOutOutage(trial, outcome)) trial.isConclusive = true;
  if (trial.state !== 'Open') return;
  Object.assign(trial, { errorType, errorKind });
  if (!failsMoreThan(before, trial, 0.5)) return;
  trial.state = 'Failing';
  if (lastTry?.health.resumedFor === 'SecondTry' && lastTry.errorKind === errorKind) trial.isConclusive = true;
}

/** Whether code is missing, or older pods have completed the task between its failures. */
function rulesOutOutage({ olderSuccessesMs, failed, total }: Trial, failure: TaskOutcome): boolean {
  const isInterleaved = failure.beganAtMs > (olderSuccessesMs[conclusiveSuccesses - 1] ?? Infinity);
  return failure.isMissingCode || (isInterleaved && failed === total);
}

function restoredAfter(known: FailingTask['restored'], { errorType }: TaskOutcome): FailingTask['restored'] {
  const { failed = 0, total = 0 } = { ...known };
  if (total >= countedAfterRestore) return known;
  return { ...known, failed: failed + Number(errorType !== undefined), total: total + 1, ...defined({ errorType }) };
}

function countsOf(tallies: readonly ReleaseTally[]): OutcomeCounts {
  const sumOf = (outcome: 'failed' | 'succeeded'): number =>
    tallies.reduce((sum, each) => sum + each.tally[outcome], 0);
  return { failed: sumOf('failed'), total: sumOf('failed') + sumOf('succeeded') };
}
