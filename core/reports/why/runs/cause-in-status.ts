// Writes the reason why the tasks of a run wait into its status, as a suffix and as causes of the condition Succeeded,
// and as fields such as `pausedQueue`. Also reads those causes, for readers that cannot see the queues and pools.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import type { StatusCause } from '#core/resources/condition.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { flattenWhy } from '../combine-explanations.ts';
import { conditionOf, type Cause, type Why } from '../why.ts';

/** Why a task of a run waits, with the TaskQueue of that task. */
export interface QueueCause extends Cause {
  readonly queue: string;
  /** For `PoolBroken`: the reason of the pool's fault, such as `Unschedulable`. */
  readonly poolReason?: string;
}

const maxCauses = 5;

/** Returns what the condition Succeeded stores about a cause and its `others`. */
export function waitCausesOf(cause: Cause): StatusCause[] {
  const all = flattenWhy(cause).map((each) => ({
    reason: each.cause ?? 'Unknown',
    detail: truncateText(each.sentence, 1_000),
  }));
  const more = all.length > maxCauses ? [{ reason: 'More', detail: `${all.length - maxCauses} more` }] : [];
  return [...all.slice(0, maxCauses), ...more];
}

/** Builds the suffix of the message of the condition Succeeded. The command is that of the first cause. */
export function causeText(cause: Cause): string {
  const command = cause.command === undefined ? '' : `. Try: ${cause.command}`;
  return `; waiting for a worker: ${describeWaits(waitCausesOf(cause))}${command}`;
}

function describeWaits(causes: readonly StatusCause[]): string {
  return causes.map(({ detail }) => detail).join('; also: ');
}

function waitsIn(status: WorkflowStatus): readonly StatusCause[] {
  return conditionOf({ status }, 'Succeeded')?.causes?.filter(({ detail }) => detail !== undefined) ?? [];
}

/** Returns the stored causes without the command of the message, which lacks the reader's context. */
export function storedWaitOf(status: WorkflowStatus): Why | undefined {
  const waits = waitsIn(status);
  return waits.length === 0 ? undefined : { sentence: describeWaits(waits) };
}

/** Returns the reasons of the stored causes. Their details have counts and pod names, which change while one persists. */
export function waitReasonsIn(status: WorkflowStatus): readonly string[] {
  return waitsIn(status).map(({ reason }) => reason);
}

const deliberateStops: ReadonlySet<string> = new Set(['QueuePaused', 'PoolPaused', 'PoolScaledToZero', 'NoWorkerPool']);

/** Returns the stored causes that end only when somebody changes a spec. */
export function deliberateStopsIn(status: WorkflowStatus): readonly (string | undefined)[] {
  return waitsIn(status).flatMap(({ reason, detail }) => (deliberateStops.has(reason) ? [detail] : []));
}

/** Returns the status fields that name the objects behind these causes. */
export function causeFields(
  causes: readonly QueueCause[],
): Pick<WorkflowStatus, 'pausedQueue' | 'unservedQueue' | 'stuckPool'> {
  return defined({
    pausedQueue: causes.find(({ cause }) => cause === 'QueuePaused')?.queue,
    unservedQueue: causes.find(({ cause }) => cause === 'NoWorkerPool')?.queue,
    stuckPool: causes.find(({ pool }) => pool !== undefined)?.pool,
  });
}

/** Returns `status.blockedBy`. Any other state than these two already says what the run waits for. */
export function blockedByOf(
  state: string,
  [first]: readonly QueueCause[],
  hasUnresponsiveWorker: boolean,
): string | undefined {
  if (state !== 'Running' && state !== 'Finalizing') return undefined;
  if (hasUnresponsiveWorker) return 'WorkerUnresponsive';
  return first?.poolReason === 'Progressing' ? 'PodsNotReady' : (first?.poolReason ?? first?.cause);
}

/** Whether the operator has found that tasks of a run wait for something that will not resolve itself. */
export function isRunBlocked({ silentWorker, pausedQueue, stuckPool, unservedQueue }: WorkflowStatus): boolean {
  return (silentWorker ?? pausedQueue ?? stuckPool ?? unservedQueue) !== undefined;
}
