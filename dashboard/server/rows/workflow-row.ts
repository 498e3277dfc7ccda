// Converts a Workflow to the compact row of the dashboard's list. The server streams these rows to browsers, and the
// page builds them for CanvasRuns (runs without a Workflow object).
import { defined } from '#core/base/defined.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { queuesBlocking } from '#core/reports/why/doctor/run-troubles.ts';
import { isRunBlocked } from '#core/reports/why/runs/cause-in-status.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { describeRun } from '#core/resources/workflow/run-title.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import type { WorkflowRow } from '../../messages.ts';
import { rowMetadataOf, rowSentenceOf } from './row-fields.ts';

/** Maximum number of labels in a row. An object can have thousands. */
const maxLabels = 20;

export function workflowRow(workflow: Workflow): WorkflowRow {
  const { metadata, status = {} } = workflow;
  const { state = 'Pending', done = 0, total = 0, running = 0, failed = 0 } = status;
  const { startedAt, finishedAt, expectedEnd } = status;
  const step = status.step === '' ? undefined : status.step;
  const why = state === 'Succeeded' ? undefined : rowSentenceOf(whyWorkflow(workflow).sentence);
  return {
    ...rowMetadataOf(workflow),
    ...describeRun(workflow),
    state,
    ...blockedFieldsOf(status),
    done,
    total,
    running,
    failed,
    ...defined({ why, step, startedAt, finishedAt, expectedEnd }),
    labels: Object.entries(metadata.labels ?? {})
      .slice(0, maxLabels)
      .map(([key, value]) => `${key}=${value}`),
  };
}

function blockedFieldsOf(status: WorkflowStatus): Pick<WorkflowRow, 'isHeldUp' | 'heldIn' | 'causes'> {
  const causes = conditionOf({ status }, 'Succeeded')?.causes?.map(({ detail: _, ...names }) => names);
  return defined({ causes, ...(isRunBlocked(status) && { isHeldUp: true, heldIn: queuesBlocking(status) }) });
}
