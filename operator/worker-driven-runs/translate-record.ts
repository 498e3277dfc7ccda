// Converts the Redis record of a worker-driven run (a small canvas whose workers send each next step) into the Workflow
// that it would have, with its plan and its state. The operator uses this to move the run to the engine and for the
// history, and the data API to show the run.
import { decodeAttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import {
  stateFromRecord,
  type RecordedState,
  type RecordEvidence,
  type StepObservation,
} from '#core/runs/worker-driven/recorded-state.ts';
import { encodedIdOf, finalSteps, lastClaimAtMs, wireIdOf } from '#core/runs/worker-driven/run-record.ts';
import type { RecordedStep, RunRecord } from '#core/runs/worker-driven/run-record.ts';
import { statusOfStored, type StoredWithPlan } from '#core/runs/worker-driven/stored-status.ts';
import { observeResult } from '#core/runs/workflow/decide/observe-result.ts';
import { isAttemptActive } from '#core/runs/workflow/decide/observe-attempt-event.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { runNumberIn } from '#io/worker-driven-runs/run-names.ts';
import { withName } from '../canvas-intake/canvas-workflow.ts';
import type { ConnectionRef } from '../connections/connection-state.ts';
import { readCanvas } from '../canvas-intake/read-canvas.ts';
import { sentPlanOf } from '../controllers/workflow/workflow-plan.ts';
import { newRunOf } from '../canvas-runs/new-run.ts';
import { wireNameOf } from '../observed/task-queues.ts';

export interface ReadingContext {
  readonly ref: ConnectionRef;
  /** The TaskQueues of the connection. */
  readonly queues: readonly TaskQueue[];
  readonly servesHighestFirst: boolean;
}

export interface TranslatedRun {
  /** Without a status. */
  readonly workflow: StoredCanvasRun;
  readonly plan: Plan;
  /** The offloaded canvas in packed form, if it has hidden arguments. */
  readonly offloadedCanvas: string | undefined;
}

/**
 * The record must include its message. Undefined if that is not a canvas with the recorded steps, which is possible
 * because any client may have written it.
 */
export function translateRecord(record: RunRecord, context: ReadingContext): TranslatedRun | undefined {
  const { ref, queues, servesHighestFirst } = context;
  const { uid, name, message, declared = {}, sentAtMs: nowMs, isOwed } = record;
  const queue = queues.find(({ metadata }) => metadata.name === record.taskQueue) ?? deletedQueue(record, ref);
  // The canvas has begun, so the `expires` of its message no longer counts.
  const reading = readCanvas(message, { queue, queues, declared, nowMs: 0, servesHighestFirst });
  if (reading.is !== 'Workflow' || reading.small === undefined || runNumberIn(name, reading.id) === undefined)
    return undefined;
  const { warnings, offloadedCanvas, small } = reading;
  const wanted = withName(reading.wanted, name);
  const run = { wanted, warnings, offloadedCanvas, bytes: message.length, isWanted: false, isOwed };
  const workflow = newRunOf(run, queue.spec, { uid, nowMs });
  const plan = sentPlanOf(workflow, small.canvas);
  return record.steps.every(({ step }) => plan.steps[step]?.kind === 'Task')
    ? { workflow, plan, offloadedCanvas }
    : undefined;
}

function deletedQueue({ taskQueue: name }: RunRecord, { namespace, name: connection }: ConnectionRef): TaskQueue {
  return { metadata: { name, namespace }, spec: { connection } } as TaskQueue;
}

export interface ResultReading {
  readonly results: Pick<ResultStore, 'read' | 'preview'>;
  /** Longer results are not read. */
  readonly maxBytes: number;
}

/** Enough for a result that a status shows, and for a failure with its traceback. */
export const SHOWN_BYTES = limits.shownResultBytes + 64 * 1024;

/** Reads the results and attempt events of a run's steps. Throws what the result store throws. */
export async function observeSteps(record: RunRecord, reading: ResultReading): Promise<StepObservation[]> {
  return (await observeRuns([record], reading))[0] ?? [];
}

/** Like `observeSteps` for several runs, in two calls of the store. */
export async function observeRuns(
  records: readonly RunRecord[],
  { results, maxBytes }: ResultReading,
): Promise<StepObservation[][]> {
  const resultIds = records.flatMap((record) => record.steps.map((each) => resultIdOf(record, each)));
  if (resultIds.length === 0) return records.map(() => []);
  const glances = await results.preview(resultIds);
  const ids = [
    ...resultIds.filter((_, at) => (glances[at]?.bytes ?? Infinity) <= maxBytes),
    ...records.flatMap((record) => record.steps.map((each) => attemptEventIdOf(record, each))),
  ];
  const texts = new Map((await results.read(ids)).map((text, at) => [ids[at], text]));
  return records.map((record) => observationsOf(record, (id) => texts.get(id) ?? '', maxBytes));
}

/**
 * The id under which a step's result is read. The copies under the encoded ids are deleted when the run has finished.
 * Until then they are preferred, because the client may `forget()` its own.
 */
function resultIdOf({ uid, owner }: RunRecord, step: RecordedStep): string {
  return owner === 'Finished' ? wireIdOf(uid, step) : encodedIdOf(uid, step.step);
}

function attemptEventIdOf({ uid }: RunRecord, { step }: RecordedStep): string {
  return latestAttemptEventIdOf(encodedIdOf(uid, step)) ?? '';
}

function observationsOf(record: RunRecord, textOf: (id: string) => string, maxBytes: number): StepObservation[] {
  const { uid, steps } = record;
  return steps.flatMap((each) => {
    const stored = decodeResultMeta(textOf(resultIdOf(record, each)));
    const result = stored.ok
      ? observeResult(encodedIdOf(uid, each.step), stored.value, { resultBytes: maxBytes })
      : undefined;
    const event = decodeAttemptEvent(textOf(attemptEventIdOf(record, each)));
    const seen = result === undefined ? [] : [{ ...defined({ worker: event?.worker }), ...result.observation }];
    const hasEnded = seen.some((observation) => observation.seen === 'Succeeded' || observation.seen === 'Failed');
    // An end event is ignored: it may be older than the result, and the engine compares the two itself.
    if (hasEnded || event === undefined || !isAttemptActive(event)) return seen;
    return [
      ...seen,
      {
        step: each.step,
        member: 0,
        attempt: 0,
        seen: 'Started' as const,
        worker: event.worker,
        beganAtMs: event.beganAtMs,
      },
    ];
  });
}

export interface StateFacts extends Pick<RecordEvidence, 'openChords' | 'clockOffsetMs'> {
  readonly seen: readonly StepObservation[];
  readonly nowMs: number;
  readonly payloadLimits?: PayloadLimits;
}

export function stateOfRecord(
  record: RunRecord,
  plan: Plan,
  { queues }: ReadingContext,
  facts: StateFacts,
): StoredWithPlan & RecordedState {
  const nameOf = (queue: string): string => queues.find((each) => wireNameOf(each) === queue)?.metadata.name ?? queue;
  const names = new Map(record.steps.map(({ step, queue }) => [step, nameOf(queue)]));
  return { ...stateFromRecord({ record, plan, ...facts }), plan, queues: names };
}

/**
 * The status of a run that has succeeded. It names the id under which the client reads the result, because there is no
 * other copy.
 */
export function finishedStatus(record: RunRecord, state: StoredWithPlan, showResult: boolean): WorkflowStatus {
  const options = { nowMs: lastClaimAtMs(record), showResult, isConcluded: true };
  const { resultTaskId: _, ...status } = statusOfStored(state, options);
  if (record.resultBy !== undefined) return { ...status, resultTaskId: record.id };
  const [last, ...others] = finalSteps({ steps: record.steps.filter(({ isCallback }) => isCallback !== true) });
  return last === undefined || others.length > 0 ? status : { ...status, resultTaskId: wireIdOf(record.uid, last) };
}
