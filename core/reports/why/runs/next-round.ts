// Builds the patch that retries an ended Workflow, so that its failed tasks run again in a new round (one try of the
// run). It raises `spec.retryFailed`, and resets the fields that would end that round immediately.
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { keptSpecOf, type TrimmedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';

/** The changes of `spec`, which must be applied in one patch. */
export interface RetryPatch {
  readonly retryFailed: number;
  readonly cancel?: false;
  readonly cancelHandlers?: false;
  /** The field stays in the spec, so the value of an earlier round would otherwise apply to this one too. */
  readonly retryItems?: boolean;
  readonly retrySetup?: boolean;
  /**
   * Present if the deadline has passed. It counts from the start of the first round, so the next round would end
   * immediately.
   */
  readonly deadline?: null;
}

/** The end states after which a run can be retried. */
export const retryableStates: ReadonlySet<string | undefined> = new Set([
  'Failed',
  'Cancelled',
  'DeadlineExceeded',
  'ReleaseFailed',
]);

/** Whether a run has ended in a state in which raising `retryFailed` starts another round. */
export function mayRunAgain(workflow: Pick<Workflow, 'spec' | 'status'> | TrimmedWorkflow): boolean {
  const { state, failed = 0 } = workflow.status ?? {};
  if (state !== 'Succeeded') return retryableStates.has(state);
  return failed > 0 && keptSpecOf(workflow).retryItems === true;
}

export function retryPatchOf(
  workflow: Pick<Workflow, 'spec' | 'status'>,
  nowMs: number,
  withItems = false,
  withSetup = false,
): RetryPatch {
  const spec = workflow.spec as {
    readonly retryFailed?: number;
    readonly cancel?: boolean;
    readonly cancelHandlers?: boolean;
    readonly retryItems?: boolean;
    readonly retrySetup?: boolean;
  };
  return {
    retryFailed: (spec.retryFailed ?? 0) + 1,
    ...(spec.cancel === true ? { cancel: false } : {}),
    ...(spec.cancelHandlers === true ? { cancelHandlers: false } : {}),
    ...(withItems === (spec.retryItems === true) ? {} : { retryItems: withItems }),
    ...(withSetup === (spec.retrySetup === true) ? {} : { retrySetup: withSetup }),
    ...(isOverdue(workflow, nowMs) ? { deadline: null } : {}),
  };
}

/** Whether the deadline has passed. It has not for a run that never began. */
function isOverdue({ spec, status }: Pick<Workflow, 'spec' | 'status'>, nowMs: number): boolean {
  const { deadline } = spec as { readonly deadline?: string | null };
  const lengthMs = parseDurationMs(deadline ?? '');
  return lengthMs !== undefined && msOf(status?.startedAt ?? '') + lengthMs <= nowMs;
}
