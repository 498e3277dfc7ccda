import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { celeryException, encodeException } from '#core/celery/exception.ts';
import { decodeResultMeta, encodeResultMeta, type ResultMeta } from '#core/celery/result-meta.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';

/** The state that Celery clients see while a canvas runs, as tasks commonly name it. */
const inProgress = 'PROGRESS';

/** What a Celery client finds under the id of a canvas that runs. */
export function progressText(
  id: string,
  { status, total }: { readonly status: WorkflowStatus; readonly total: number },
): string {
  return progressOfTasks(id, { done: status.done ?? 0, total: status.total ?? total }, taskIdsIn(status));
}

/** The same from the numbers, and from the ids of the tasks that were sent. */
export function progressOfTasks(
  id: string,
  counts: { done: number; total: number },
  taskIds: readonly string[],
): string {
  const resultText = stringifyJson(counts);
  return encodeResultMeta({ id, status: inProgress, resultText, children: childrenOf(taskIds), dateDone: null });
}

/**
 * What a Celery client finds under the id of a canvas that has ended. `stored` is the result of the run as it stands in the
 * result store, if it does.
 */
export function endText(
  id: string,
  { status, stored }: { readonly status: WorkflowStatus; readonly stored?: string | undefined },
): string {
  const dateDone = status.finishedAt?.replace('Z', '+00:00') ?? null;
  return encodeResultMeta({ id, children: childrenOf(taskIdsIn(status)), dateDone, ...endOf(status, stored) });
}

type End = Pick<ResultMeta, 'status' | 'resultText' | 'traceback'>;

function endOf(status: WorkflowStatus, stored: string | undefined): End {
  if (status.state === 'Cancelled') return exceptionOf('REVOKED', celeryException('TaskRevokedError', 'revoked'));
  if (status.state === 'DeadlineExceeded')
    return exceptionOf('FAILURE', ownException('DeadlineExceeded', 'the canvas ran longer than its deadline'));
  const decoded = decodeResultMeta(stored ?? '');
  if (decoded.ok && decoded.value.status === (status.state === 'Succeeded' ? 'SUCCESS' : 'FAILURE')) {
    const { status: end, resultText, traceback } = decoded.value;
    return { status: end, resultText, traceback };
  }
  if (status.state === 'Succeeded' && 'result' in status)
    return { status: 'SUCCESS', resultText: stringifyJson(status.result) };
  if (status.state === 'Succeeded')
    return exceptionOf(
      'FAILURE',
      ownException('ResultLost', 'the canvas succeeded, and its result is gone from the result store'),
    );
  return exceptionOf('FAILURE', failureOf(status));
}

/** The first failure that status shows; without one, why the Workflow could not run. */
function failureOf({ failures, conditions, state = 'Failed' }: WorkflowStatus): ReturnType<typeof ownException> {
  const [first] = failures ?? [];
  if (first !== undefined) return ownException(first.type, first.message ?? '');
  return ownException(state, conditions?.find(({ type }) => type === 'Succeeded')?.message ?? '');
}

function ownException(type: string, message: string) {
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
