import { limits } from '#core/base/limits.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { mayRetryHeader, stepIdOf } from '#core/celery/headers/step-id-header.ts';
import { onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { canvasHeader } from '#core/runs/worker-driven/step-claim.ts';
import type { EndOutcome } from './outcome.ts';

/**
 * For a task whose id a Celery client chose, stores the result twice: under the client id and under the engine's
 * encoded id, because the client may `forget()` its result before the operator has read it. A large value is inlined
 * under the client id, up to `limits.listBytes`, because the client could not resolve a reference.
 */
export function resultsUnderBothIds(
  message: TaskMessage,
  outcome: EndOutcome,
  results: readonly ResultMeta[],
): readonly ResultMeta[] {
  const id = stepIdOf(message);
  if (id === message.id) return results;
  const value = outcome.kind === 'Succeeded' ? outcome.valueText : undefined;
  return results.flatMap((meta) => {
    if (meta.id !== message.id) return meta;
    // RETRY comes first, because the operator may replace it as soon as it has the failure. The operator stores an end
    // only once, and for a deleted run it may already have done so.
    if (meta.status === 'FAILURE' && mayBeRepeated(message, outcome))
      return [
        { ...meta, status: 'RETRY', dateDone: null, keepsEnd: true },
        { ...meta, id },
      ];
    const canInline = meta.isReference === true && value !== undefined && !isLongerThan(value, limits.listBytes);
    return [{ ...meta, id }, canInline ? { ...meta, resultText: value, isReference: false, isCopy: true } : meta];
  });
}

/** Whether the engine decides if this failure is final. In a worker-driven run, that depends on the step's claim. */
function mayBeRepeated({ headers }: TaskMessage, { kind }: EndOutcome): boolean {
  return headers.has(mayRetryHeader) || (kind === 'Lost' && !headers.has(onLostHeader) && !headers.has(canvasHeader));
}
