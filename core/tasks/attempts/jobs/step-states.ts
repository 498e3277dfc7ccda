// Derives the state of each step of a job: from its latest record, its stored result, or the steps around it.
import type { JobStepState } from '#core/resources/queue-contents/celery-job.ts';
import type { JobRecord } from './job-records.ts';
import type { JobStep, JobSteps } from './job-steps.ts';
import type { StoredOutcome } from './stored-outcomes.ts';

export interface StepVerdict {
  readonly state: JobStepState;
  /** The step that explains the state: for `Waiting` and `Skipped` an earlier one, and otherwise the step itself. */
  readonly cause: JobStep;
  /** Set if the state is that of the step's stored result, and that is an error. */
  readonly error?: string | undefined;
}

/** After a step in such a state, Celery sends no further step of its chain, and not the body of its chord. */
export const stoppingStates: ReadonlySet<JobStepState> = new Set([
  'Failed',
  'Lost',
  'Rejected',
  'Revoked',
  'Ignored',
  'Skipped',
]);

/** The states that say that no later record exists, which is unknown if the history has dropped records. */
const inferredStates: ReadonlySet<JobStepState> = new Set(['Pending', 'Retrying']);

/**
 * `trimmedUntilMs`: the task history has dropped attempts that ended before this time. `searchedAtMs`: when all waiting
 * messages were read, or 0 if some could not be. `stored`: by task id.
 */
export function stepVerdictsOf(
  steps: JobSteps,
  trimmedUntilMs: number,
  searchedAtMs: number,
  stored: ReadonlyMap<string, StoredOutcome> = new Map(),
): ReadonlyMap<JobStep, StepVerdict> {
  const passed = passedStepsOf(steps.all);
  const verdicts = new Map<JobStep, StepVerdict>();
  const verdictOf = (step: JobStep): StepVerdict => {
    const known = verdicts.get(step);
    if (known !== undefined) return known;
    // Ends the recursion, if reused ids make a step wait for itself.
    verdicts.set(step, { state: 'Unknown', cause: step });
    const verdict = judge(step, passed.has(step), () => [...step.before].map(outcomeOf));
    const isDoubtful =
      inferredStates.has(verdict.state) && (lastSeenMsOf(step) <= trimmedUntilMs || isOverdue(step, searchedAtMs));
    const derived: StepVerdict = isDoubtful ? { state: 'Unknown', cause: step } : verdict;
    const outcome = steps.withId(step.id).at(-1) === step ? stored.get(step.id) : undefined;
    const isStored = outcome !== undefined && overrides(outcome, step, derived);
    verdicts.set(step, isStored ? { state: outcome.state, error: outcome.error, cause: step } : derived);
    return verdicts.get(step) ?? verdict;
  };
  // The successors of a task that has replaced itself wait for the end of its replacement.
  const outcomeOf = (step: JobStep): StepVerdict =>
    verdictOf(steps.withId(step.id).at(step.generation > 0 ? step.generation : -1) ?? step);
  for (const step of steps.all) verdictOf(step);
  return verdicts;
}

/** Whether a stored result says more about a step than the state that was derived from the records. */
function overrides(outcome: StoredOutcome, step: JobStep, { state, cause }: StepVerdict): boolean {
  if (outcome.state === 'Revoked') return !hasRun(step, state);
  // A chord fails only once, also if the failed member is sent again and succeeds.
  const isFailedChord = outcome.error?.startsWith('ChordError') === true;
  // After a failure the step stays skipped, because its stored error is only a copy.
  if (state === 'Skipped') return isFailedChord && latestRecordOf(cause)?.state !== 'Failed';
  if (isFailedChord && step.records.length === 0) return true;
  // Such a copy also remains while a chain whose failed step was sent again moves on.
  const isOutdated = [step, ...step.before].some(({ records }) => outcome.doneAtMs < (records.at(-1)?.beganAtMs ?? 0));
  return (state === 'Pending' || state === 'Unknown') && !isOutdated;
}

function hasRun({ records }: JobStep, state: JobStepState): boolean {
  return state === 'Running' || state === 'Succeeded' || (records.length > 0 && stoppingStates.has(state));
}

/** The steps after which a later one was sent. They have succeeded, also if no worker of a pool has recorded that. */
function passedStepsOf(ordered: readonly JobStep[]): ReadonlySet<JobStep> {
  const passed = new Set<JobStep>();
  for (const step of ordered.toReversed())
    if (step.records.length > 0 || passed.has(step)) for (const earlier of step.before) passed.add(earlier);
  return passed;
}

function judge(step: JobStep, isPassed: boolean, earlierOutcomes: () => readonly StepVerdict[]): StepVerdict {
  const latest = latestRecordOf(step);
  const state = latest && stateOf(latest);
  if (isPassed && (state === undefined || state === 'Unknown' || inferredStates.has(state)))
    return { state: 'Succeeded', cause: step };
  if (state !== undefined) return { state, cause: step };
  const unfinished = earlierOutcomes().filter((earlier) => earlier.state !== 'Succeeded');
  const stopped = unfinished.find((earlier) => stoppingStates.has(earlier.state));
  if (stopped !== undefined) return { state: 'Skipped', cause: stopped.cause };
  const awaited = unfinished.find((earlier) => earlier.state !== 'Unknown');
  if (awaited !== undefined) return { state: 'Waiting', cause: awaited.cause };
  return { state: unfinished.length === 0 ? 'Pending' : 'Unknown', cause: step };
}

/** A message was seen before the attempts were read, so an attempt that is running is newer. */
export function latestRecordOf({ records }: JobStep): JobRecord | undefined {
  const last = records.at(-1);
  const running = records.findLast(({ state }) => state === 'Running');
  return running !== undefined && last?.at === undefined && running.retries === last?.retries ? running : last;
}

export function isToRunAgain(record: JobRecord): boolean {
  return stateOf(record) === 'Retrying';
}

/** Within this time, a message that was sent again is in a queue, or its next attempt is on record. */
const requeueMs = 20_000;

/** Whether the step's message was sent again a while ago, and has been seen neither in a queue nor in a worker. */
export function isOverdue(step: JobStep, nowMs: number): boolean {
  const record = latestRecordOf(step);
  if (record === undefined || !isToRunAgain(record)) return false;
  return Math.max(record.endedAtMs ?? record.beganAtMs, record.untilMs ?? 0) + requeueMs < nowMs;
}

function stateOf({ state, error, canvas }: JobRecord): JobStepState {
  if (state === 'Merged') return error === undefined ? 'Succeeded' : 'Failed';
  if (state === 'Lost') return canvas?.isAckedEarly === true ? 'Lost' : 'Retrying';
  return state === 'Retried' || state === 'Requeued' ? 'Retrying' : state;
}

/** When the step, or else the last of the steps before it, was last recorded. */
function lastSeenMsOf(step: JobStep): number {
  const records = (step.records.length > 0 ? [step] : [...step.before]).flatMap((each) => each.records.at(-1) ?? []);
  if (records.length === 0) return Infinity;
  return records.reduce((latest, { endedAtMs = Infinity }) => Math.max(latest, endedAtMs), 0);
}
