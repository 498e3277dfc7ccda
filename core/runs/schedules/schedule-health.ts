// Detects an unhealthy CronWorkflow for its Ready condition: scheduled times are skipped or wait behind an unfinished
// run (`Skipping`, `Stuck`), or its runs keep failing (`Failing`).
import { msOf } from '#core/base/iso-date.ts';
import type { CronWorkflowStatus } from '#core/resources/schedules/cron-workflow-status.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { failingText } from '#core/reports/why/why-schedule.ts';
import { pluralize } from '#core/reports/why/why.ts';
import type { ScheduleDecision, ScheduleFacts, ScheduleState } from './schedule-decision.ts';
import { overlappingRunsOf } from './ended-runs.ts';

/**
 * A run counts as stuck once it has taken this many times as long as earlier runs. Merely outlasting the schedule's
 * interval is normal, and is what `overlap` is for.
 */
const stuckFactor = 2;
const minStuckMs = 30_000;

/** Adds the schedule's health to a decision. */
export function withHealth(decision: ScheduleDecision, facts: ScheduleFacts): ScheduleDecision {
  const { behind: _, ...rest } = decision.status;
  const run = blockingRun(decision.status, facts);
  const skipped = run === undefined ? 0 : skippedBehind(run, decision.status, facts);
  if (run === undefined || (skipped === 0 && rest.waiting?.reason !== 'Overlap'))
    return { ...decision, status: rest, ...failingState(decision) };
  const status = { ...rest, behind: { workflow: run.metadata.name, skipped } };
  return { ...decision, status, ...behindState(decision, { run, skipped }, facts) };
}

function behindState(
  { state, wakeAtMs }: ScheduleDecision,
  { run, skipped }: { readonly run: CachedWorkflow; readonly skipped: number },
  facts: ScheduleFacts,
): Partial<ScheduleDecision> {
  if (state?.reason !== 'Scheduled' && state?.reason !== 'Waiting') return {};
  const stuckAtMs = stuckAt(run, skipped, facts);
  const message = behindText(run, skipped);
  if (facts.nowMs >= stuckAtMs) return { state: { reason: 'Stuck', message } };
  const shown: ScheduleState = state.reason === 'Waiting' ? state : { reason: 'Skipping', message };
  return { state: shown, wakeAtMs: Math.min(wakeAtMs, stuckAtMs) };
}

function blockingRun(
  status: CronWorkflowStatus,
  { schedule: { spec }, runs }: ScheduleFacts,
): CachedWorkflow | undefined {
  if ((spec.overlap ?? 'Allow') === 'Allow' || spec.suspend === true) return undefined;
  return overlappingRunsOf(status, runs.present).toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))[0];
}

function skippedBehind(run: CachedWorkflow, status: CronWorkflowStatus, { schedule }: ScheduleFacts): number {
  const { behind } = status;
  const before = behind?.workflow === run.metadata.name ? behind.skipped : 0;
  return before + overlapsOf(status) - overlapsOf(schedule.status);
}

function overlapsOf({ skips = [] }: CronWorkflowStatus = {}): number {
  return skips.find(({ reason }) => reason === 'Overlap')?.count ?? 0;
}

/**
 * Returns when the run will count as stuck. As long as no time has been skipped, only earlier runs can show that it
 * takes too long.
 */
function stuckAt({ metadata }: CachedWorkflow, skipped: number, { runs, schedule }: ScheduleFacts): number {
  const tookMs = runs.present.flatMap(({ metadata: { creationTimestamp }, status }) =>
    status?.state === 'Succeeded' ? [msOf(status.finishedAt ?? '') - msOf(creationTimestamp) || 0] : [],
  );
  if (skipped === 0 && (tookMs.length === 0 || schedule.spec.overlap === 'Replace')) return Infinity;
  const beganMs = msOf(metadata.creationTimestamp);
  const expectedMs = tookMs.length > 0 ? Math.max(...tookMs) : maxPreviousDurationMs(beganMs, schedule.status);
  return beganMs + Math.max(minStuckMs, expectedMs * stuckFactor);
}

/**
 * An upper bound for the duration of the previous run, for a schedule that retains no successful run. That run had
 * ended when this one began.
 */
function maxPreviousDurationMs(beganMs: number, { lastSuccess, lastOutcome }: CronWorkflowStatus = {}): number {
  return lastSuccess === undefined || lastOutcome === undefined ? 0 : beganMs - msOf(lastOutcome.time);
}

function behindText({ metadata }: CachedWorkflow, skipped: number): string {
  const loss =
    skipped === 0
      ? 'a scheduled run is waiting'
      : `${pluralize(skipped, 'scheduled run')} ${skipped === 1 ? 'was' : 'were'} skipped`;
  return `${loss}, because the run ${metadata.name}, started at ${metadata.creationTimestamp}, has not ended`;
}

function failingState({ state, status }: ScheduleDecision): Pick<ScheduleDecision, 'state'> {
  const message = state?.reason === 'Scheduled' ? failingText(status) : undefined;
  return message === undefined ? {} : { state: { reason: 'Failing', message } };
}
