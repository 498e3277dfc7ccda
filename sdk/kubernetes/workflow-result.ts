// Converts the status of a Workflow, and task results from the data API, to the Celery state and result that
// `AsyncResult` shows when the client uses the Kubernetes transport.
import type { JsonText } from '#core/base/json-text.ts';
import { isPythonJson } from '#core/base/python-json.ts';
import { readyStatuses } from '#core/celery/results/result-meta.ts';
import { encodeCanvasOutcome, encodeCanvasProgress } from '#core/runs/from-celery/canvas-state.ts';
import { isFields } from '#core/runs/from-celery/wire-signature.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { hasEnded } from '#core/reports/why/runs/has-ended.ts';
import { whyFinalResultIsGone } from '#core/runs/workflow/retention/final-results.ts';
import { parseStoredResult } from '../parse-stored-result.ts';
import type { ResultSnapshot } from '../transport.ts';

type Step = NonNullable<WorkflowStatus['steps']>[number];

/**
 * Reads a task's Celery result through the data API. Undefined if there is none, or if this account may not read it.
 */
export type ReadTaskResult = (id: string) => Promise<TaskResultFields | undefined>;

/** Returns the state that a client of the broker would see for the same canvas. */
export async function readWorkflow(workflow: Workflow, readStored: ReadTaskResult): Promise<ResultSnapshot> {
  const { metadata, spec, status = {} } = workflow;
  if (hasEnded(workflow)) return readEnded(metadata.name, status, readStored);
  const { total, steps: [step] = [] } = status;
  if (total === undefined) return parseStoredResult(undefined);
  // The caller of a single task expects the task's own states.
  if (step !== undefined && isFields(spec) && 'task' in spec) return readStep(step, readStored);
  return parseStoredResult(encodeCanvasProgress(metadata.name, { status, total }));
}

async function readEnded(id: string, status: WorkflowStatus, readStored: ReadTaskResult): Promise<ResultSnapshot> {
  const fromStatus = parseStoredResult(encodeCanvasOutcome(id, { status }));
  const { state, resultTaskId } = status;
  if ((state !== 'Succeeded' && state !== 'Failed') || resultTaskId === undefined) return fromStatus;
  // Prefer the stored result: status has the value as the API server keeps it, with sorted keys and no traceback.
  const stored = await readStored(resultTaskId);
  const why =
    `it is not in the Workflow's status, and the data API returned no result ${resultTaskId} for this account; ` +
    'allow the account to get taskresults, or read that id through the broker. It may also be gone: ' +
    whyFinalResultIsGone;
  const exact = stored === undefined ? { state: 'SUCCESS', unavailable: why } : readTask(stored);
  const isInStatus = state === 'Failed' || 'result' in status;
  return isInStatus && !isBetter(exact, fromStatus) ? fromStatus : { ...exact, children: fromStatus.children };
}

function isBetter(exact: Pick<ResultSnapshot, 'state' | 'unavailable'>, fromStatus: ResultSnapshot): boolean {
  return exact.state === fromStatus.state && exact.unavailable === undefined;
}

async function readStep({ taskId, state }: Step, readStored: ReadTaskResult): Promise<ResultSnapshot> {
  const stored = taskId === undefined ? undefined : await readStored(taskId);
  if (stored === undefined) return { state: state === 'Running' ? 'STARTED' : 'PENDING', children: [] };
  const taskState = readTask(stored);
  // Only the Workflow's status says when it has ended, because it may still retry a task that has failed.
  return readyStatuses.has(taskState.state) || taskState.unavailable !== undefined
    ? { state: 'STARTED', children: [] }
    : taskState;
}

export function readTask({ state, result, error, traceback, bytes }: TaskResultFields): ResultSnapshot {
  if (error !== undefined) {
    const [type = '', ...message] = error.split(': ');
    return { state, failure: { type, message: message.join(': '), traceback }, children: [] };
  }
  // The data API truncates a long result, which is then not valid JSON.
  if (result !== undefined && isPythonJson(result)) return { state, valueText: result as JsonText, children: [] };
  const unavailable = `it is ${bytes} bytes, which is too large for the Kubernetes API; read it through the broker`;
  return { state, unavailable, children: [] };
}
