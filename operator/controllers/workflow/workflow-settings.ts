// Accessors for the run settings in a Workflow's spec, such as `cancel`, `retryFailed` and `ttlAfterFinished`, and for
// whether its run is still live.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { plainNumber } from '#core/base/json-text.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { scheduleLabel } from '#core/runs/schedules/scheduled-run.ts';
import { traceHeadersOf } from '#core/reports/telemetry/trace.ts';
import { mayRunAgain } from '#core/reports/why/runs/next-round.ts';
import { sentCanvasOf } from '../../canvas-intake/canvas-workflow.ts';
import type { RunSettings } from '../../engine/ports/run-settings.ts';
import { runSettingsOf } from '../../engine/ports/run-settings-of.ts';

/**
 * The label that assigns a Workflow to a team. Teams get equal fractions of a queue, however many Workflows each has.
 */
export const teamLabel = 'arpeggio.dev/team';

/** The run settings of a Workflow. They need no validation, because the API server has checked these fields. */
export function settingsOf(workflow: Workflow): RunSettings {
  const { labels = {}, annotations = {} } = workflow.metadata;
  const spec = workflow.spec as WorkflowSpec;
  const trace = traceHeadersOf((_header, annotation) => annotations[annotation]);
  const origin = { schedule: labels[scheduleLabel], template: spec.template?.name };
  const metadata = { ...workflow.metadata, uid: runUidOf(workflow) };
  const optional = defined({ team: labels[teamLabel], callId: sentCanvasOf(workflow)?.taskId });
  return { ...runSettingsOf({ metadata }, spec), ...optional, trace, origin };
}

/** Those of `settingsOf` that a trimmed Workflow has too. */
export function keptSettingsOf(workflow: CachedWorkflow): Pick<RunSettings, 'cancel' | 'retryFailed' | 'deadlineMs'> {
  const { cancel, retryFailed, deadline } = keptSpecOf(workflow);
  return { cancel: cancel ?? false, retryFailed: plainNumber(retryFailed ?? 0), deadlineMs: durationOf(deadline) };
}

export function showsResult(workflow: CachedWorkflow): boolean {
  return keptSpecOf(workflow).showResult !== false;
}

/** The time from a Workflow's end to its deletion, in milliseconds. Undefined if it stays. */
export function ttlMsOf(workflow: CachedWorkflow): number | undefined {
  return durationOf(keptSpecOf(workflow).ttlAfterFinished);
}

/** Whether the user has requested that an ended Workflow reruns its failed tasks, or starts if it never could. */
function isRetryRequested(workflow: CachedWorkflow): boolean {
  return isRetryable(workflow) && keptSettingsOf(workflow).retryFailed > (workflow.status?.retried ?? 0);
}

/** Whether raising `retryFailed` starts another round of an ended Workflow. */
export function isRetryable(workflow: CachedWorkflow): boolean {
  const { state, home } = workflow.status ?? {};
  // A canvas without tasks has no home either, and would fail again.
  const hasRun = home !== undefined || state !== 'Failed';
  return hasRun && mayRunAgain(workflow);
}

/** Whether `retryFailed` was raised while `cancel` is still set. No round starts then. */
export function isRetryBlockedByCancel(workflow: CachedWorkflow): boolean {
  return isRetryRequested(workflow) && keptSettingsOf(workflow).cancel;
}

/** Whether the run of a Workflow still has work to do. */
export function isLive(workflow: CachedWorkflow): boolean {
  if (workflow.status?.finishedAt === undefined) return true;
  return isRetryRequested(workflow) && !keptSettingsOf(workflow).cancel;
}

function durationOf(value: unknown): number | undefined {
  return typeof value === 'string' ? parseDurationMs(value) : undefined;
}
