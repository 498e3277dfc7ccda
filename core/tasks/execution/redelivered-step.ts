// Recognizes a redelivered step. Before a worker runs one, it asks Redis whether the step has ended meanwhile
// (`io/worker-driven-runs/redis/has-ended.lua`). `admission/ended_steps.py` of the launcher has the same rule.
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import { keyHeader, resentHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { canvasHeader } from '#core/runs/worker-driven/step-claim.ts';

export interface RedeliveredStep {
  /** The encoded id, which no other call has, even if a client reuses its own id. */
  readonly stepId: string;
  /** The index of the step, if its run began as a worker-driven run. */
  readonly workerDrivenIndex: number | undefined;
  readonly isChordMember: boolean;
}

/** Undefined for a first delivery, a plain task, and a resent dead letter, whose earlier failure is still stored. */
export function redeliveredStepOf(message: TaskMessage): RedeliveredStep | undefined {
  const { redelivered, headers, embed } = message;
  if (!redelivered || !headers.has(keyHeader) || headers.has(resentHeader)) return undefined;
  const stepId = stepIdOf(message);
  const fields = decodeTaskId(stepId);
  if (fields?.kind !== 'Message') return undefined;
  const workerDrivenIndex = headers.has(canvasHeader) ? fields.step : undefined;
  return { stepId, workerDrivenIndex, isChordMember: embed.chord !== undefined };
}
