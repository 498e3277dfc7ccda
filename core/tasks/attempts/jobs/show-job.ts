// Builds the CeleryJob object of the data API from the records of a job: its state, a sentence on what it waits for or
// why it has stopped, its steps, and what is not known.
import { defined } from '#core/base/defined.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { CeleryJobFields, JobStepState } from '#core/resources/queue-contents/celery-job.ts';
import { taskObject } from '../show/task-object.ts';
import { activeStates, countsOf, failedStates, jobElementsOf } from './job-elements.ts';
import { jobGapsOf } from './job-gaps.ts';
import { isLinked, type JobRecord } from './job-records.ts';
import { JobSteps, type JobStep } from './job-steps.ts';
import { jobTreeOf } from './job-tree.ts';
import { isOverdue, isToRunAgain, latestRecordOf, stepVerdictsOf, type StepVerdict } from './step-states.ts';
import type { StoredOutcome } from './stored-outcomes.ts';

export type CeleryJob = ApiObject<'CeleryJob'> & CeleryJobFields;

export interface JobRequest {
  readonly namespace: string;
  /** The id by which the job was found. */
  readonly id: string;
  /** The task history has dropped attempts that ended before this time. 0 if it has dropped none. */
  readonly trimmedUntilMs: number;
  /** Further reasons why the records may be incomplete. */
  readonly gaps: readonly string[];
  /** Whether messages wait that could not be read. */
  readonly hasUnseenMessages: boolean;
  /** Whether a broker of the namespace can drop waiting messages by itself. */
  readonly mayDropWaiting?: boolean;
  /** By task id. */
  readonly stored?: ReadonlyMap<string, StoredOutcome>;
  readonly nowMs: number;
}

type Verdicts = ReadonlyMap<JobStep, StepVerdict>;

/** Undefined for a single task that has no link to another. */
export function showJob(records: readonly JobRecord[], request: JobRequest): CeleryJob | undefined {
  const { namespace, id, trimmedUntilMs, nowMs } = request;
  const steps = new JobSteps(records);
  if (steps.all.length < 2 && !records.some(isLinked)) return undefined;
  const verdicts = stepVerdictsOf(steps, trimmedUntilMs, request.hasUnseenMessages ? 0 : nowMs, request.stored);
  const errorOf = (step: JobStep): string | undefined => verdicts.get(step)?.error;
  const stateOf = (step: JobStep): JobStepState => verdicts.get(step)?.state ?? 'Unknown';
  const states = steps.all.map(stateOf);
  const asked = steps.withId(id).at(-1);
  const { message, cause } = explain(verdicts, asked);
  // No message says how many members a group has, so only a step after the group proves that all have run.
  const isOpenEnded = request.hasUnseenMessages && steps.all.some(endsGroup);
  const isIncomplete = cause === undefined && (isOpenEnded || steps.isTruncated);
  return {
    ...taskObject('CeleryJob', namespace, id),
    state: isIncomplete ? 'Unknown' : jobStateOf(new Set(states)),
    message: isIncomplete ? `${message}, but it may have further tasks` : message,
    ...defined({ causeTaskId: cause?.id }),
    counts: countsOf(states),
    elements: [
      ...jobElementsOf(jobTreeOf(steps.canvases), { stateOf, errorOf, wanted: new Set([asked, cause]), nowMs }),
    ],
    gaps: [...jobGapsOf(steps, verdicts, trimmedUntilMs), ...missingMessageGaps(verdicts, request), ...request.gaps],
  };
}

/** Says where the message of a step may be that should have begun, and was not seen in a queue. */
function missingMessageGaps(verdicts: Verdicts, request: JobRequest): readonly string[] {
  const { mayDropWaiting = false, hasUnseenMessages, nowMs } = request;
  const isUnseen = ([step, { state }]: [JobStep, StepVerdict]): boolean =>
    state === 'Pending' ? mayDropWaiting && !hasUnseenMessages : state !== 'Succeeded' && isOverdue(step, nowMs);
  const [step] = [...verdicts].find(isUnseen) ?? [];
  if (step === undefined) return [];
  const places = [
    hasUnseenMessages && 'it may be among the messages that were not read',
    mayDropWaiting && 'RabbitMQ may have dropped it because of a delivery limit or a TTL',
    'a worker may hold it, or it may have been purged',
  ];
  return [`the message of ${nameOf(step)} was not found: ${places.filter(Boolean).join(', ')}`];
}

function endsGroup({ after, generation, records }: JobStep): boolean {
  return after.size === 0 && generation === 0 && records[0]?.groupIndex !== undefined;
}

function jobStateOf(states: ReadonlySet<JobStepState>): CeleryJob['state'] {
  const isActive = activeStates.some((state) => states.has(state));
  const hasFailed = [...failedStates].some((state) => states.has(state));
  if (isActive) return hasFailed || states.has('Skipped') ? 'Failing' : states.has('Running') ? 'Running' : 'Waiting';
  if (hasFailed) return 'Failed';
  if (states.has('Revoked')) return 'Revoked';
  if (states.has('Skipped')) return 'Stopped';
  return states.has('Unknown') ? 'Unknown' : 'Succeeded';
}

/** The order in which states explain a job, if the step that was asked for does not. */
const explainingStates: readonly JobStepState[] = ['Skipped', ...failedStates, ...activeStates, 'Revoked', 'Unknown'];

function explain(verdicts: Verdicts, asked: JobStep | undefined): { message: string; cause?: JobStep } {
  const byState = Map.groupBy(verdicts, ([, { state }]) => state);
  const isUnsent = ([step, { state }]: [JobStep, StepVerdict]): boolean =>
    step === asked && (state === 'Waiting' || state === 'Skipped');
  const explained =
    [...verdicts].find(isUnsent) ?? explainingStates.map((state) => byState.get(state)?.[0]).find(Boolean);
  if (explained === undefined) return { message: 'every recorded task of the job has ended without a failure' };
  const [step, { state, cause }] = explained;
  const { state: causeState, error }: StepVerdict = verdicts.get(cause) ?? { state, cause };
  const event = error === undefined ? whatHappened(cause, causeState) : `${stateTexts[causeState]}: ${error}`;
  const what = event + othersText((byState.get(causeState) ?? []).length - 1, causeState);
  if (state === 'Skipped')
    return {
      message: `the job ${endTexts[causeState] ?? 'has stopped'}: ${nameOf(step)} cannot run, because ${nameOf(cause)} ${what}`,
      cause,
    };
  if (state === 'Waiting')
    return { message: `${nameOf(step)} has not been sent: it waits for ${nameOf(cause)}, which ${what}`, cause };
  return { message: `${nameOf(cause)} ${what}`, cause };
}

/** After a failure or a revoke, Celery stores an end for the later steps. After a loss or `Ignore`, it stores none. */
const endTexts: Readonly<Partial<Record<JobStepState, string>>> = {
  Failed: 'has failed',
  Lost: 'will never end',
  Ignored: 'will never end',
};

function othersText(count: number, state: JobStepState): string {
  return count < 1 ? '' : ` (${numberText(count)} more ${count === 1 ? 'task is' : 'tasks are'} ${state})`;
}

function nameOf({ task, id }: JobStep): string {
  return `${task || 'the replacement of'} ${id}`;
}

const stateTexts: Readonly<Partial<Record<JobStepState, string>>> = {
  Running: 'is running',
  Queued: 'waits',
  Scheduled: 'waits for its eta',
  Retrying: 'is due for another attempt, after one',
  Pending:
    'is next, but no worker of a pool has started it and it was not found in a TaskQueue; it may be in another ' +
    'queue, or the task before it has cleared request.chain',
  Failed: 'failed',
  Lost: 'was acknowledged early and lost its worker',
  Rejected: 'was rejected',
  Revoked: 'was revoked',
  Ignored: 'raised Ignore',
};

function whatHappened(step: JobStep, state: JobStepState): string {
  const record = latestRecordOf(step);
  const isGone = state === 'Unknown' && record !== undefined && isToRunAgain(record);
  const text = isGone
    ? 'was to run again, but is in no TaskQueue and has no attempt on record after one'
    : stateTexts[state];
  if (text === undefined || record === undefined) return text ?? 'has no recorded outcome';
  const { at, queue, error } = record;
  return `${text} in ${at === undefined ? `queue ${queue}` : `pod ${at.pod}`}${error === undefined ? '' : `: ${error}`}`;
}
