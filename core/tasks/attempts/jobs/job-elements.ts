// Flattens the tree of a job into the elements of a CeleryJob. Of a long chain or a large group it lists the members that
// matter most, and counts all.
import { defined } from '#core/base/defined.ts';
import type { JobCounts, JobElement, JobStepState } from '#core/resources/queue-contents/celery-job.ts';
import { attemptName } from '../aggregate/recorded-attempt.ts';
import { secondsOf, timeOf } from '../show/task-object.ts';
import type { JobStep } from './job-steps.ts';
import type { JobTree } from './job-tree.ts';
import { latestRecordOf, stoppingStates } from './step-states.ts';

export interface ListingContext {
  readonly stateOf: (step: JobStep) => JobStepState;
  /** The error of a step's stored result, if its state is that result's. */
  readonly errorOf: (step: JobStep) => string | undefined;
  /** These steps are listed in any case. */
  readonly wanted: ReadonlySet<JobStep | undefined>;
  readonly nowMs: number;
}

const maxMembers = 60;
const maxElements = 1_000;

export const failedStates: ReadonlySet<JobStepState> = new Set(['Failed', 'Lost', 'Rejected']);
/** The states of a step that was sent and has not ended. */
export const activeStates: readonly JobStepState[] = ['Running', 'Queued', 'Scheduled', 'Retrying', 'Pending'];

export function jobElementsOf(root: JobTree, context: ListingContext): readonly JobElement[] {
  const elements: JobElement[] = [];
  const add = (tree: JobTree, parent: number | undefined): void => {
    const { kind, role, step, children } = tree;
    const own = step === undefined ? compositeFields(tree, context) : taskFields(step, context);
    const index = elements.push({ kind, role, ...defined({ parent }), ...own }) - 1;
    const room = Math.min(maxMembers, Math.max(1, maxElements - elements.length));
    for (const child of step === undefined ? mostUrgent(children, room, context) : children) add(child, index);
  };
  add(root, undefined);
  return elements;
}

function mostUrgent(members: readonly JobTree[], room: number, context: ListingContext): readonly JobTree[] {
  if (members.length <= room) return members;
  const rankOf = ({ step, children }: JobTree): number =>
    children.reduce((rank, child) => Math.max(rank, rankOf(child)), step === undefined ? 0 : urgencyOf(step, context));
  const ranks = new Map(members.map((member) => [member, rankOf(member)]));
  const ranked = members.toSorted((one, other) => (ranks.get(other) ?? 0) - (ranks.get(one) ?? 0));
  const listed = new Set(ranked.slice(0, room));
  return members.filter((member) => listed.has(member));
}

function urgencyOf(step: JobStep, { stateOf, wanted }: ListingContext): number {
  const state = stateOf(step);
  if (wanted.has(step)) return 4;
  if (state !== 'Skipped' && stoppingStates.has(state)) return 3;
  return state === 'Running' ? 2 : Number(activeStates.includes(state));
}

function taskFields(step: JobStep, { stateOf, errorOf, nowMs }: ListingContext): Omit<JobElement, 'kind' | 'role'> {
  const latest = latestRecordOf(step);
  const attempt = step.records.findLast(({ at }) => at !== undefined);
  const fields = { state: stateOf(step), task: step.task, taskId: step.id };
  const queued = defined({ queue: latest?.queue, retries: latest?.retries || undefined });
  const { error: recorded } = { ...attempt, ...latest };
  const error = errorOf(step) ?? recorded;
  if (attempt === undefined) return { ...fields, ...queued, ...defined({ error }) };
  const { at, state, beganAtMs, endedAtMs = nowMs } = attempt;
  const runSeconds = ['Lost', 'Unknown', 'Merged'].includes(state) ? undefined : secondsOf(endedAtMs - beganAtMs);
  const ran = defined({ pod: at?.pod, runSeconds, error });
  return { ...fields, ...queued, attempt: attemptName(attempt), startTime: timeOf(beganAtMs), ...ran };
}

function compositeFields(tree: JobTree, { stateOf }: ListingContext): Omit<JobElement, 'kind' | 'role'> {
  const stepsIn = ({ step, children }: JobTree): readonly JobStep[] => [
    ...(step === undefined ? [] : [step]),
    ...children.filter(({ role }) => role !== 'sent').flatMap(stepsIn),
  ];
  const states = stepsIn(tree).map(stateOf);
  return { state: combinedState(new Set(states)), members: tree.children.length, counts: countsOf(states) };
}

function combinedState(states: ReadonlySet<JobStepState>): JobStepState {
  if ([...failedStates].some((state) => states.has(state))) return 'Failed';
  const precedence = [...activeStates, 'Revoked', 'Unknown', 'Waiting', 'Skipped'] as const;
  return precedence.find((state) => states.has(state)) ?? 'Succeeded';
}

/** A task that has replaced itself counts as the tasks of its replacement. */
export function countsOf(all: readonly JobStepState[]): JobCounts {
  const states = all.filter((state) => state !== 'Replaced');
  const count = (isCounted: (state: JobStepState) => boolean): number => states.filter(isCounted).length;
  return {
    total: states.length,
    done: count((state) => state === 'Succeeded' || (state !== 'Skipped' && stoppingStates.has(state))),
    running: count((state) => activeStates.includes(state)),
    failed: count((state) => failedStates.has(state)),
  };
}
