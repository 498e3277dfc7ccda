// Records in the status of a CronWorkflow how its runs ended. Also determines which of its Workflows still count as
// running for `overlap`, and which exceed the history limits and are to be deleted.
import { truncateText } from '#core/base/truncate.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { ActiveRun, CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import { scheduleDefaults, scheduleLimits } from '#core/resources/schedules/schedule-limits.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { scheduledRunOf, type ScheduledRunIdentity } from './scheduled-run.ts';

/** The Workflows of one schedule. */
export interface OwnedRuns {
  /** The existing Workflows. A run in `status.active` that is not among them has been deleted. */
  readonly present: readonly CachedWorkflow[];
  /** Deleted Workflows, as they were last seen. */
  readonly deleted: readonly CachedWorkflow[];
}

/** The state in which a Workflow ended. Undefined while it runs. */
function outcomeOf({ metadata, status }: CachedWorkflow): string | undefined {
  if (status?.finishedAt !== undefined) return status.state;
  return metadata.deletionTimestamp === undefined ? undefined : 'Deleted';
}

/** Removes the runs that have ended from `active`, and records their outcomes. */
export function withEndedRuns(status: CronWorkflowStatus, runs: OwnedRuns): CronWorkflowStatus {
  let next = status;
  for (const run of status.active ?? []) {
    const state = endOf(run, runs);
    if (state === undefined) continue;
    const withoutRun = { ...next, active: (next.active ?? []).filter((each) => each !== run) };
    next =
      run.backfill === undefined
        ? withOutcome(withFailure(withoutRun, run, state, runs), run, state)
        : withBackfillOutcome(withoutRun, run, state);
  }
  return withRetriedOutcome(next, runs.present);
}

function endOf({ uid }: ActiveRun, { present, deleted }: OwnedRuns): string | undefined {
  const [workflow, last] = [present, deleted].map((list) => list.find(({ metadata }) => metadata.uid === uid));
  return workflow === undefined ? ((last && outcomeOf(last)) ?? 'Deleted') : outcomeOf(workflow);
}

/**
 * Copies the error into the status, because the history limit may delete the run. Nothing is known about a run that was
 * deleted before it ended.
 */
function withFailure(status: CronWorkflowStatus, run: ActiveRun, state: string, runs: OwnedRuns): CronWorkflowStatus {
  if (['Succeeded', 'Skipped', 'Deleted'].includes(state) || run.time < (status.lastSuccess ?? '')) return status;
  const ended = [...runs.present, ...runs.deleted].find(({ metadata }) => metadata.uid === run.uid);
  const reported = conditionOf(ended ?? {}, 'Succeeded')?.message ?? state;
  const { runs: before } = status.failing ?? { runs: 0 };
  const message = truncateText(reported, scheduleLimits.failureCharacters);
  return { ...status, failing: { runs: before + 1, workflow: run.workflow, message } };
}

/** `retryFailed` can give an ended run another outcome. */
function withRetriedOutcome(status: CronWorkflowStatus, present: readonly CachedWorkflow[]): CronWorkflowStatus {
  const { lastOutcome } = status;
  if (lastOutcome === undefined) return status;
  const { finishedAt, state } = present.find(({ metadata }) => metadata.name === lastOutcome.workflow)?.status ?? {};
  return finishedAt === undefined || state === undefined ? status : withOutcome(status, lastOutcome, state);
}

function withOutcome(status: CronWorkflowStatus, run: Omit<ActiveRun, 'uid'>, state: string): CronWorkflowStatus {
  const { time, workflow } = run;
  const { lastOutcome, lastSuccess = '' } = status;
  const { failing: _, ...mended } = status;
  return {
    ...(state === 'Succeeded' && time > lastSuccess ? mended : status),
    ...(time >= (lastOutcome?.time ?? '') && { lastOutcome: { time, workflow, state } }),
    ...(state === 'Succeeded' && time > lastSuccess && { lastSuccess: time }),
  };
}

function withBackfillOutcome(status: CronWorkflowStatus, run: ActiveRun, state: string): CronWorkflowStatus {
  const { backfill } = status;
  if (state === 'Succeeded' || backfill === undefined || backfill.generation !== run.backfill) return status;
  return { ...status, backfill: { ...backfill, failed: backfill.failed + 1 } };
}

/**
 * Returns the runs with which a new one would overlap: those in `active`, and ended ones that are being retried.
 * Backfill runs do not count.
 */
export function overlappingRunsOf(
  { active = [] }: CronWorkflowStatus,
  present: readonly CachedWorkflow[],
): readonly CachedWorkflow[] {
  const listed = new Set(active.map(({ uid }) => uid));
  return present.filter(
    (workflow) =>
      (listed.has(workflow.metadata.uid) || workflow.status !== undefined) &&
      outcomeOf(workflow) === undefined &&
      scheduledRunOf(workflow)?.backfill === undefined,
  );
}

/**
 * Returns the Workflows to delete: ended ones beyond the history limits, and those that never began because the cursor
 * has passed their time. The status of `schedule` must be one that the API server has stored.
 */
export function surplusRuns(
  { spec, status = {} }: CronWorkflow,
  present: readonly CachedWorkflow[],
): readonly CachedWorkflow[] {
  const listed = new Set(status.active?.map(({ uid }) => uid));
  const others = present.filter(
    ({ metadata }) => !listed.has(metadata.uid) && metadata.deletionTimestamp === undefined,
  );
  const sortKeyOf = ({ metadata, status: runStatus }: CachedWorkflow): string =>
    `${runStatus?.finishedAt ?? ''} ${metadata.name}`;
  const ended = others
    .filter((workflow) => outcomeOf(workflow) !== undefined)
    .toSorted((one, other) => (sortKeyOf(one) < sortKeyOf(other) ? 1 : -1));
  const { succeeded = scheduleDefaults.succeeded, failed = scheduleDefaults.failed } = spec.history ?? {};
  return [
    ...others.filter((workflow) => workflow.status === undefined && isBehindCursor(scheduledRunOf(workflow), status)),
    ...ended.filter((workflow) => outcomeOf(workflow) === 'Succeeded').slice(succeeded),
    ...ended.filter((workflow) => outcomeOf(workflow) !== 'Succeeded').slice(failed),
  ];
}

/**
 * Whether the cursor has passed a run's time. Once true this stays true, and no operator can start that run any more.
 */
function isBehindCursor(run: ScheduledRunIdentity | undefined, status: CronWorkflowStatus): boolean {
  const { cursor = '', backfill, observedGeneration = 0 } = status;
  if (run === undefined) return false;
  if (run.backfill === undefined) return run.time <= cursor;
  return run.backfill === backfill?.generation ? run.time <= backfill.cursor : run.backfill <= observedGeneration;
}
