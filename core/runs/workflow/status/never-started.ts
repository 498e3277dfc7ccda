// Ends a Workflow that could never start, for example because no TaskQueue takes its first task, or that cannot
// continue without its key, once it is cancelled or its deadline has passed.
import { formatDuration } from '#core/base/format-duration.ts';
import type { WorkflowReason } from '#core/resources/reasons.ts';
import type { Verdict } from './verdict.ts';

/**
 * The reasons for waiting that come from a user's configuration, and so prove that no run exists. An unreachable
 * connection is not among them, because its Redis may already hold the run. Once the connection is back, such a run
 * ends normally, with its handlers.
 */
const configurationReasons: ReadonlySet<WorkflowReason> = new Set([
  'NoQueue',
  'RouteConflict',
  'TemplateNotFound',
  'SealKeyMissing',
  'WaitingForRelease',
]);

/** A Workflow that cannot start yet. */
export interface NeverStarted {
  /** Why it waits. */
  readonly why: { readonly reason: WorkflowReason; readonly message: string };
  readonly cancel: boolean;
  readonly deadlineMs?: number | undefined;
  /** The time since it was created, began to wait for a release, or started. */
  readonly ageMs: number;
  readonly hasStarted?: boolean;
}

/**
 * Returns the final verdict, or undefined while the Workflow keeps waiting. The deadline counts from its creation,
 * but not while it waits for a permit of its limit. No handler runs, because nothing was ever sent, and there
 * may be no queue for handlers either.
 */
export function endNeverStarted({ why, cancel, deadlineMs, ageMs, hasStarted }: NeverStarted): Verdict | undefined {
  const action = hasStarted === true ? 'continue' : 'start';
  const end = (reason: WorkflowReason, when: string): Verdict => ({
    status: 'False',
    reason,
    message: `${when} before it could ${action}, and no handler was called: ${why.reason}: ${why.message}`,
  });
  const isMisconfigured = configurationReasons.has(why.reason);
  if (cancel && (isMisconfigured || why.reason === 'WaitingForLimit'))
    return end('Cancelled', 'the Workflow was cancelled');
  if (!isMisconfigured || deadlineMs === undefined || ageMs < deadlineMs) return undefined;
  return end('DeadlineExceeded', `the Workflow's deadline of ${formatDuration(deadlineMs)} passed`);
}
