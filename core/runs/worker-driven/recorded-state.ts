// Reconstructs the engine's state for a worker-driven run (a small canvas whose workers send each next step) from its
// Redis record of finished steps and from the results that its workers stored. Used to show the run's status and to
// move the run to the engine.
import { defaultPayloadLimits, type PayloadLimits } from '#core/base/payload-limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { Plan, TaskStep } from '#core/runs/canvas/plan.ts';
import { decideInPlace } from '#core/runs/workflow/decide/decide.ts';
import type { AttemptReport, Observation } from '#core/runs/workflow/decide/observation.ts';
import { countsFromDue } from '#core/runs/workflow/evaluate/counts-from-due.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { readSlot, slotBytes, slotStateAt, ticksSince, writeSlot } from '#core/runs/workflow/state/slots.ts';
import type { Slot, Slots } from '#core/runs/workflow/state/slots.ts';
import { finalSteps, hasSucceeded, isSent, RESULT_DEADLINE_MS, sentAtMsOf, wireIdOf } from './run-record.ts';
import type { RecordedStep, RunRecord } from './run-record.ts';
import { firstRoundOf, type RunDetails } from './stored-status.ts';

/** A worker's attempt event also says when it started the task. */
export type StepObservation = Observation & { readonly beganAtMs?: number };

export interface RecordEvidence {
  readonly record: RunRecord;
  readonly plan: Plan;
  /** What the results and attempt events of its steps report. */
  readonly seen: readonly StepObservation[];
  /** By the clock of the run's Redis. */
  readonly nowMs: number;
  /** How far that clock is ahead of cluster time, in which etas and attempt events are. Default: 0. */
  readonly clockOffsetMs?: number;
  readonly payloadLimits?: PayloadLimits;
  /**
   * The chords from `failedChordsOf` whose body has no result yet, so their errbacks may not have been called. Default:
   * none.
   */
  readonly openChords?: readonly FailedChord[];
}

/**
 * A failed chord header with errbacks. The last member to report calls them, and then stores the failure under
 * `bodyId`.
 */
export interface FailedChord {
  readonly group: number;
  readonly bodyId: string;
}

export interface RecordedState extends Pick<RunDetails, 'workers' | 'reports'> {
  readonly stored: StoredRun;
  readonly clockOffsetMs: number;
  /** When each started step was sent, in ticks. Its state slot holds the start time instead. */
  readonly sentTimes: readonly (readonly [step: number, atTicks: number])[];
}

/**
 * The observations that are applied here. The engine decides about a revoked, lost or oversized result itself, because
 * that takes more than the result.
 */
const ordinaryObservations: ReadonlySet<Observation['seen']> = new Set([
  'Succeeded',
  'Failed',
  'Started',
  'Retrying',
  'Reported',
]);

/**
 * Every step that a worker or the client has sent is in flight or has ended, and all others wait for the engine. The
 * claims say which is which. Results supply values and failures, and may be missing.
 */
export function stateFromRecord(evidence: RecordEvidence): RecordedState {
  const { record, plan, nowMs, clockOffsetMs = 0, payloadLimits = defaultPayloadLimits } = evidence;
  const { uid, name, sentAtMs: begunAtMs } = record;
  const slots = new Uint8Array(plan.steps.length * slotBytes);
  // A Celery worker outside a pool continues without a claim. A failure proves nothing: Celery copies it to later ids.
  const succeeded = new Set(evidence.seen.flatMap(({ seen, step }) => (seen === 'Succeeded' ? step : [])));
  const sent = record.steps.filter((each) => isSent(record, each) || succeeded.has(each.step));
  for (const each of sent) writeSlot(slots, each.step, publishedSlot(evidence, each));
  const ordinary = evidence.seen.filter(
    (each) => ordinaryObservations.has(each.seen) && agreesWithClaims(record, sent, each),
  );
  const seen = [...ordinary, ...expiredFailures(evidence)];
  for (const { step } of valuelessSuccesses(evidence, succeeded)) updateSlot(slots, step, { state: 'Succeeded' });

  const context = { nowTicks: ticksSince(begunAtMs, nowMs), run48: run48Of(uid), payloadLimits };
  const run = { name, uid, namespace: '' };
  const before = { ...initialState(begunAtMs), slots, clockOffsetMs };
  const { records, state } = decideInPlace(plan, before, seen, { ...context, run });
  const kept = new Map(records.flatMap(({ at, keep }) => (keep === undefined ? [] : [[at, keep] as const])));
  setTimes(evidence, state.slots);
  for (const step of calledErrbacks(evidence, state.slots))
    updateSlot(state.slots, step, { state: 'Succeeded', carried: true, atTicks: context.nowTicks });
  const stored = firstRoundOf({ uid, rev: 1 + record.claims.size, begunAtMs, slots: state.slots, kept });
  const begun = sent.filter(({ step }) => ['Running', 'Retrying'].includes(slotStateAt(state.slots, step)));
  const sentTimes = begun.map((each) => [each.step, publishedSlot(evidence, each).atTicks] as const);
  return { stored, sentTimes, clockOffsetMs, ...detailsIn(seen) };
}

/** Sets each state slot to the time at which its step started or ended, instead of the time of this decision. */
function setTimes({ record, seen, clockOffsetMs = 0 }: RecordEvidence, slots: Slots): void {
  const setTime = (step: number, atMs: number): void =>
    updateSlot(slots, step, { atTicks: ticksSince(record.sentAtMs, atMs) });
  for (const { step, beganAtMs } of seen)
    if (beganAtMs !== undefined && slotStateAt(slots, step) === 'Running') setTime(step, beganAtMs + clockOffsetMs);
  for (const [step, { atMs }] of record.claims)
    if (['Succeeded', 'Failed'].includes(slotStateAt(slots, step))) setTime(step, atMs);
}

/** A wait limit counts from the time in the state slot, so a step with such a limit gets its due time. */
function publishedSlot(evidence: RecordEvidence, step: RecordedStep): Slot {
  const { record, plan } = evidence;
  const planned = plan.steps[step.step];
  const dueAtMs = planned?.kind === 'Task' && countsFromDue(planned) ? dueAtMsOf(evidence, step, planned) : 0;
  const atTicks = ticksSince(record.sentAtMs, Math.max(sentAtMsOf(record, step), dueAtMs));
  const slot = { state: 'Published', lost: 0, carried: false, attempt: 0, atTicks } as const;
  return step.id === undefined ? slot : { ...slot, given: true };
}

function dueAtMsOf(
  { record, clockOffsetMs = 0 }: Omit<RecordEvidence, 'seen'>,
  step: RecordedStep,
  { etaMs, countdownMs = -Infinity }: TaskStep,
): number {
  return etaMs === undefined ? sentAtMsOf(record, step) + countdownMs : etaMs + clockOffsetMs;
}

/** A claimed success is final, because the steps that follow it may already be running. */
function agreesWithClaims(record: RunRecord, sent: readonly RecordedStep[], { step, seen }: Observation): boolean {
  return sent.some((each) => each.step === step) && (seen !== 'Failed' || !hasSucceeded(record, step));
}

/**
 * The claimed successes without a result. If the engine needs such a value, it runs the task again. The final steps of a
 * live run stay in flight instead, because their workers may be about to store the result.
 */
function valuelessSuccesses(evidence: RecordEvidence, succeeded: ReadonlySet<number>): readonly RecordedStep[] {
  const { record } = evidence;
  const awaited =
    record.owner === 'Finished' ? [] : finalSteps(record).filter(({ step }) => !isPastResultDeadline(evidence, step));
  return record.steps.filter(
    (each) => hasSucceeded(record, each.step) && !succeeded.has(each.step) && !awaited.includes(each),
  );
}

/** The engine would repeat a failed task whose result has expired, although its client has seen the failure. */
function expiredFailures(evidence: RecordEvidence): readonly Observation[] {
  const failure = engineFailure('ResultLost', 'the task has failed, and its exception is no longer stored');
  return [...evidence.record.claims]
    .filter(([step, { outcome }]) => outcome === 'Failed' && isPastResultDeadline(evidence, step))
    .map(([step]) => ({ step, member: 0, attempt: 0, seen: 'Failed', failure }));
}

function isPastResultDeadline({ record, nowMs }: RecordEvidence, step: number): boolean {
  return nowMs - (record.claims.get(step)?.atMs ?? nowMs) > RESULT_DEADLINE_MS;
}

/** The errbacks that workers have called: those of a failed task, and those of a chord to which all members reported. */
function calledErrbacks({ record, plan, openChords = [] }: RecordEvidence, slots: Slots): readonly number[] {
  if (plan.sent?.asCelery !== true) return [];
  const hasFailed = (step: number): boolean =>
    record.claims.get(step)?.outcome === 'Failed' && slotStateAt(slots, step) === 'Failed';
  return plan.steps.flatMap((step) => {
    const tasks = step.kind === 'Group' ? step.members : [step.index];
    const isOpen = openChords.some(({ group }) => group === step.index);
    return haveReported(record, tasks) && tasks.some(hasFailed) && !isOpen ? step.linkErrors : [];
  });
}

function haveReported({ claims }: RunRecord, steps: readonly number[]): boolean {
  return steps.every((step) => (claims.get(step)?.outcome ?? 'Stopped') !== 'Stopped');
}

/** The chords whose errbacks a worker has called, or is about to call unless it has died. */
export function failedChordsOf(record: RunRecord, plan: Plan): readonly FailedChord[] {
  const groups = plan.sent?.asCelery === true ? plan.steps.filter((step) => step.kind === 'Group') : [];
  return groups.flatMap(({ index, members, linkErrors }) => {
    const hasFailed = haveReported(record, members) && !members.every((each) => hasSucceeded(record, each));
    const body = record.steps.find(({ needs, isCallback }) => isCallback !== true && needs[0] === members[0]);
    return hasFailed && linkErrors.length > 0 && body ? [{ group: index, bodyId: wireIdOf(record.uid, body) }] : [];
  });
}

function detailsIn(seen: readonly Observation[]): Pick<RunDetails, 'workers' | 'reports'> {
  const workers = new Map<number, { attempt: number; worker: string }>();
  const reports = new Map<number, AttemptReport>();
  for (const each of seen) {
    if (each.worker !== undefined) workers.set(each.step, { attempt: 0, worker: each.worker });
    if (each.seen === 'Reported') reports.set(each.step, { ...each.report, attempt: 0 });
  }
  return { workers, reports };
}

function updateSlot(slots: Slots, step: number, fields: Partial<Slot>): void {
  writeSlot(slots, step, { ...readSlot(slots, step), ...fields });
}

/** For display only: a step whose message waits for its countdown or eta is shown as scheduled. */
export function withSchedule(stored: StoredRun, evidence: Omit<RecordEvidence, 'seen'>): StoredRun {
  const { record, plan, nowMs } = evidence;
  const slots = stored.slots.slice();
  for (const each of record.steps) {
    const step = plan.steps[each.step];
    if (step?.kind !== 'Task' || slotStateAt(slots, each.step) !== 'Published') continue;
    const dueAtMs = dueAtMsOf(evidence, each, step);
    if (dueAtMs > nowMs)
      updateSlot(slots, each.step, { state: 'Scheduled', atTicks: ticksSince(record.sentAtMs, dueAtMs) });
  }
  return { ...stored, slots };
}
