// Builds the result that a Celery client reads under the id of a canvas that it sent, so that its `AsyncResult` works:
// PROGRESS while the run is live, then SUCCESS, FAILURE or REVOKED.
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import { decodeResultMeta, encodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import { exactResultOf } from '#core/resources/workflow/exact-result.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

/** The custom state of a running canvas, under the name that Celery tasks commonly use. */
const inProgress = 'PROGRESS';

/** The result for a running canvas, from the status of its Workflow. */
export function encodeCanvasProgress(
  id: string,
  { status, total }: { readonly status: WorkflowStatus; readonly total: number },
): string {
  return encodeProgressFromCounts(id, { done: status.done ?? 0, total: status.total ?? total }, taskIdsIn(status));
}

/** The same from the task counts and the ids of the published tasks. */
export function encodeProgressFromCounts(
  id: string,
  counts: { done: number; total: number },
  taskIds: readonly string[],
): string {
  const resultText = stringifyJson(counts);
  return encodeResultMeta({ id, status: inProgress, resultText, children: childrenOf(taskIds), dateDone: null });
}

/** The result for a canvas that has ended. `stored` is the run's own result from the result store, if it is there. */
export function encodeCanvasOutcome(
  id: string,
  { status, stored }: { readonly status: WorkflowStatus; readonly stored?: string | undefined },
): string {
  const dateDone = status.finishedAt?.replace('Z', '+00:00') ?? null;
  return encodeResultMeta({ id, children: childrenOf(taskIdsIn(status)), dateDone, ...endOf(status, stored) });
}

type End = Pick<ResultMeta, 'status' | 'resultText' | 'traceback'>;

function endOfStopped(status: WorkflowStatus): End | undefined {
  if (status.state === 'Cancelled') return exceptionOf('REVOKED', celeryException('TaskRevokedError', 'revoked'));
  if (status.state === 'DeadlineExceeded')
    return exceptionOf('FAILURE', arpeggioException('DeadlineExceeded', 'the canvas ran longer than its deadline'));
  return status.state === 'ReleaseFailed' ? exceptionOf('FAILURE', failureOf({ ...status, failures: [] })) : undefined;
}

function endOf(status: WorkflowStatus, stored: string | undefined): End {
  const stopped = endOfStopped(status);
  if (stopped !== undefined) return stopped;
  const decoded = decodeResultMeta(stored ?? '');
  if (decoded.ok && decoded.value.status === (status.state === 'Succeeded' ? 'SUCCESS' : 'FAILURE')) {
    const { status: end, resultText, traceback } = decoded.value;
    return { status: end, resultText, traceback };
  }
  const shown = exactResultOf(status);
  if (status.state === 'Succeeded' && shown !== undefined) return { status: 'SUCCESS', resultText: shown };
  if (status.state === 'Succeeded')
    return exceptionOf(
      'FAILURE',
      arpeggioException('ResultLost', 'the canvas succeeded, but its result is no longer in the result store'),
    );
  return exceptionOf('FAILURE', failureOf(status));
}

/** The first failure that status shows; without one, why the Workflow could not run. */
function failureOf({ failures, conditions, state = 'Failed' }: WorkflowStatus): ReturnType<typeof arpeggioException> {
  const [first] = failures ?? [];
  if (first !== undefined) return arpeggioException(first.type, first.message ?? '');
  return arpeggioException(state, conditions?.find(({ type }) => type === 'Succeeded')?.message ?? '');
}

function arpeggioException(type: string, message: string) {
  return { type, module: 'arpeggio', messageText: stringifyJson([message]) };
}

function exceptionOf(status: string, exception: Parameters<typeof encodeException>[0]): End {
  return { status, resultText: encodeException(exception) };
}

function taskIdsIn({ steps = [] }: WorkflowStatus): readonly string[] {
  return steps.flatMap(({ taskId }) => taskId ?? []);
}

/** Result tuples, so that `result.children` can be followed. */
function childrenOf(taskIds: readonly string[]): readonly JsonText[] {
  return taskIds.map((taskId) => stringifyJson([[taskId, null], null]));
}
